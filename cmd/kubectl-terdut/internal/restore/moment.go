package restore

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/prometheus/common/model"
)

const timeAdvice = "specify a duration before now, such as 10m, 36h or 2d, or a timestamp with a time zone, such as " +
	"2026-12-20T14:01:00Z"

// moment is the target time of a point-in-time restore.
type moment struct {
	time.Time
	// isRelative is true if the user gave a duration such as 10m. Repeating the command then selects a different target
	// time.
	isRelative bool
}

// parseMoment parses the value of the --time flag. It accepts a duration before now, an RFC 3339 time, and the time
// formats that PostgreSQL prints and logs.
func parseMoment(text string, now time.Time) (moment, error) {
	if text == "" {
		return moment{}, errors.New("--time is missing: " + timeAdvice)
	}
	// Both -15m and 15min mean the same as 15m.
	duration := strings.Replace(strings.TrimPrefix(text, "-"), "min", "m", 1)
	if ago, err := model.ParseDuration(duration); err == nil {
		return moment{Time: now.Add(-time.Duration(ago)).Truncate(time.Second), isRelative: true}, nil
	}
	normalized := strings.Replace(strings.Replace(text, " UTC", "Z", 1), " ", "T", 1)
	for _, layout := range []string{"2006-01-02T15:04:05", "2006-01-02T15:04"} {
		for _, zone := range []string{"Z07:00", "Z0700", "Z07"} {
			if parsed, err := time.Parse(layout+zone, normalized); err == nil {
				// PostgreSQL timestamps have microsecond precision.
				return moment{Time: parsed.Truncate(time.Microsecond)}, nil
			}
		}
		if _, err := time.Parse(layout, normalized); err == nil {
			return moment{}, fmt.Errorf("--time %q has no time zone: add Z for UTC, or an offset such as +01:00", text)
		}
	}
	return moment{}, fmt.Errorf("--time %q is invalid: %s", text, timeAdvice)
}

// String formats the time in UTC, in the format that the --time flag and spec.database.restore.time accept.
func (m moment) String() string { return m.UTC().Format(time.RFC3339Nano) }
