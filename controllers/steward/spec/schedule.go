package spec

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

var macros = map[string]string{
	"@hourly": "0 * * * *", "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@weekly": "0 0 * * 0",
	"@monthly": "0 0 1 * *", "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *",
}

// untilSunday matches a day-of-week item of a cron schedule that ends with 7 (Sunday), such as 7, 5-7 or 1-7/2.
var untilSunday = regexp.MustCompile(`^(?:0?([0-6])-)?0?7(?:/([1-9]))?$`)

// ExpandSchedule normalizes a cron schedule to five fields that are separated by single spaces. It expands macros such
// as @daily.
func ExpandSchedule(schedule string) string {
	return cmp.Or(macros[strings.ToLower(schedule)], strings.Join(strings.Fields(schedule), " "))
}

// SundayAsZero rewrites a cron schedule so that Sunday is written as 0 instead of 7, because Kubernetes and
// CloudNativePG reject 7 as a day of the week.
func SundayAsZero(schedule string) string {
	last := strings.LastIndex(schedule, " ") + 1
	var days []string
	for item := range strings.SplitSeq(schedule[last:], ",") {
		match := untilSunday.FindStringSubmatch(item)
		if match == nil {
			days = append(days, item)
			continue
		}
		first, _ := strconv.Atoi(cmp.Or(match[1], "7"))
		step, _ := strconv.Atoi(cmp.Or(match[2], "1"))
		for day := first; day <= 7; day += step {
			days = append(days, strconv.Itoa(day%7))
		}
	}
	return schedule[:last] + strings.Join(days, ",")
}
