package refserver

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// today returns the current date in UTC.
func today() string { return now().Format(time.DateOnly) }

func checkDate(date string) error {
	if _, err := time.Parse(time.DateOnly, date); err != nil {
		return reject(http.StatusBadRequest, "%q is no date such as 2027-03-31", date)
	}
	return nil
}

// shift returns the on-call schedule entry for a date. It returns nil if nobody is on call on that date. All teams
// share one schedule, which has at most one user per date.
func (d *state) shift(date string) *terdutapi.ScheduleEntry {
	return d.Schedule.find(func(e *terdutapi.ScheduleEntry) bool { return e.Date == date })
}

func getSchedule(c *call) (any, error) {
	query := c.request.URL.Query()
	from, to := cmp.Or(query.Get("from"), today()), cmp.Or(query.Get("to"), "9999-12-31")
	if err := cmp.Or(checkDate(from), checkDate(to)); err != nil {
		return nil, err
	}
	entries := c.Schedule.list(func(e *terdutapi.ScheduleEntry) bool { return from <= e.Date && e.Date <= to })
	slices.SortFunc(entries, func(a, b terdutapi.ScheduleEntry) int { return cmp.Compare(a.Date, b.Date) })
	return entries, nil
}

func getCurrentOnCall(c *call) (any, error) {
	shift := c.shift(today())
	if shift == nil {
		return nil, reject(http.StatusNotFound, "nobody is on call today")
	}
	return shift, nil
}

// assignSchedule puts a user on call for all dates in the request. If any date is rejected, it assigns none of them.
func assignSchedule(c *call, r terdutapi.AssignScheduleRequest) (any, error) {
	user := c.Users.Rows[r.UserID]
	if user == nil {
		return nil, reject(http.StatusUnprocessableEntity, "user_id %d is no user", r.UserID)
	}
	dates := slices.Compact(slices.Sorted(slices.Values(r.Dates)))
	for _, date := range dates {
		if err := checkDate(date); err != nil {
			return nil, err
		}
		if c.shift(date) != nil && !r.Replace {
			return nil, reject(http.StatusConflict, "date already assigned: %s", date)
		}
	}
	c.Schedule.drop(func(e *terdutapi.ScheduleEntry) bool { return slices.Contains(dates, e.Date) })
	entries := make([]terdutapi.ScheduleEntry, len(dates))
	for i, date := range dates {
		entries[i] = terdutapi.ScheduleEntry{ID: c.Schedule.next(), Date: date, UserID: user.ID, Username: user.Username, CreatedAt: now()}
		c.Schedule.put(entries[i].ID, entries[i])
	}
	return entries, nil
}

func deleteSchedule(c *call) (any, error) {
	delete(c.Schedule.Rows, c.id("entryID"))
	return nil, nil
}
