package alerts

import (
	"math"
	"strings"
	"time"

	"github.com/robfig/cron/v3"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// dailyBackupHours is the age limit for a backup that is taken at least daily.
	dailyBackupHours = 26
	// unscheduledBackupHours is the age limit if the schedule never matches a date, such as February 30.
	unscheduledBackupHours = 367 * 24
	// calendarYears is the number of years after which dates, leap days and weekdays repeat.
	calendarYears = 28
)

// calendarStart is the day from which schedules are evaluated. It is fixed, so that the rules do not change over time.
var calendarStart = time.Date(2001, time.January, 1, 0, 0, 0, 0, time.UTC)

// backupHours returns the age in hours at which the last backup counts as too old. Unless the five-field cron schedule
// runs every day, this is its longest gap plus a day. An invalid schedule gets the limit of a daily one.
func backupHours(schedule string, parse func(string) (cron.Schedule, error)) int {
	fields := strings.Fields(spec.SundayAsZero(schedule))
	if len(fields) != 5 {
		return dailyBackupHours
	}
	// Evaluate the dates and the times of day separately, because a schedule can run 1,440 times on each date.
	times, timesErr := cron.ParseStandard(strings.Join(fields[:2], " ") + " * * *")
	dates, datesErr := parse("0 0 " + strings.Join(fields[2:], " "))
	if timesErr != nil || datesErr != nil {
		return dailyBackupHours
	}
	end := calendarStart.AddDate(calendarYears, 0, 0)
	// This runs in every reconcile, so stop early for the usual schedules, which repeat every week.
	if dayAndMonth := fields[2] + fields[3]; dayAndMonth == "**" || dayAndMonth == "?*" {
		end = calendarStart.AddDate(0, 0, 7)
	}
	gap := longestGap(dates, end)
	if gap == 0 {
		return unscheduledBackupHours
	}
	if gap == 24*time.Hour {
		return dailyBackupHours
	}
	return int(math.Ceil((gap - dailySpan(times)).Hours())) + 24
}

// parseLikeCloudNativePG parses a five-field schedule as version 1 of the cron library does, which CloudNativePG uses.
// If a day field has a star, both day fields must match. Version 3 accepts either field once the star has a step.
func parseLikeCloudNativePG(schedule string) (cron.Schedule, error) {
	// starBit is the bit with which the library marks a field as a star.
	const starBit = 1 << 63
	parsed, err := cron.ParseStandard(schedule)
	fields := strings.Fields(schedule)
	if days, ok := parsed.(*cron.SpecSchedule); ok && strings.ContainsAny(fields[2]+fields[4], "*?") {
		days.Dom |= starBit
	}
	return parsed, err
}

// longestGap returns the longest interval between two dates of a schedule that runs at midnight. It considers the
// intervals that begin before end, and returns 0 if the schedule never runs.
func longestGap(dates cron.Schedule, end time.Time) (longest time.Duration) {
	for date := dates.Next(calendarStart.Add(-time.Second)); !date.IsZero() && date.Before(end); {
		// Start at the end of the day, so that the library does not step through its hours.
		next := dates.Next(date.Add(24*time.Hour - time.Second))
		longest = max(longest, next.Sub(date))
		date = next
	}
	return longest
}

// dailySpan returns the time between the first and the last run on one day of a schedule that runs every day.
func dailySpan(times cron.Schedule) time.Duration {
	first := times.Next(calendarStart.Add(-time.Second))
	last := first
	for run := first; run.Day() == first.Day() && !run.IsZero(); run = times.Next(run) {
		last = run
	}
	return last.Sub(first)
}
