package manifest

import (
	"time"
	// Embed the time zone database, which Windows and minimal CI images lack.
	_ "time/tzdata"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// timeZoneNotes returns a warning for each scheduled job whose time zone Kubernetes would reject in a CronJob.
func timeZoneNotes(jobs []steward.Job) (notes []warning.Warning) {
	for i := range jobs {
		job := &jobs[i]
		if _, err := time.LoadLocation(job.TimeZone); err != nil || job.TimeZone == "Local" {
			notes = append(notes, warning.Mistake(
				"spec.jobs[%s].timeZone %q is not a known time zone, so Kubernetes will reject the CronJob. Use a "+
					"name such as Europe/Stockholm",
				job.Name, job.TimeZone))
		}
	}
	return notes
}
