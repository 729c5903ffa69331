package restore

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// guide is the documentation page that explains how to recover individual rows or tables from a restored copy. The
// steps depend on the kind of data loss and on the schema, so the command refers to this page instead of printing them.
const guide = "docs/services/restore.md"

// skipIDs is an SQL statement that the user runs in the restored copy before a cutover, so that IDs issued after the
// target time are not reused. It advances each sequence in the direction of its increment, by at most half of its
// remaining values.
const skipIDs = `
    SELECT name, skipped, setval(name, nextval(name) + skipped * increment_by)
    FROM pg_sequences, format('%I.%I', schemaname, sequencename) name, coalesce(last_value::numeric, start_value) latest,
      div(CASE WHEN increment_by > 0 THEN max_value ELSE min_value END - latest, increment_by) unused,
      CAST(least(1000000, div(unused, 2)) AS bigint) skipped
    WHERE sequenceowner = current_user AND unused > 0`

// command returns the command line with which the user can continue the restore into an existing copy. It always
// contains an absolute time, because a duration would select a later time when the command is run again.
func (p *Plan) command(name, at string, production bool) string {
	command := fmt.Sprintf("kubectl terdut restore -n %s %s --time %s --name %s", p.Original.Namespace, p.Original.Name, at, name)
	if production {
		command += " --production"
	}
	return command
}

// subject describes the restored database and the target time, for use in messages.
func (p *Plan) subject() string {
	return fmt.Sprintf("the database of %s as of %s", p.Original.Name, p.moment)
}

// DryRunNote returns the text that accompanies the manifest in a dry run. It explains what the manifest restores and
// what to do after applying it.
func (p *Plan) DryRunNote() string {
	note := fmt.Sprintf("This manifest restores %s. Volume files are not restored.\n", p.subject())
	if p.source.note != "" {
		note += p.source.note + "\n"
	}
	if p.needsBackup() {
		note += "The data for the requested time may not be archived yet. If the restore fails, the command below " +
			"takes a backup and tries again.\n"
	}
	return note + "After you apply the YAML, run this command to wait for the restored copy:\n  " +
		p.command(p.Copy.Name, p.moment.String(), p.Production)
}

// adviceAfter returns advice on how to continue after the restore has failed with err.
func (p *Plan) adviceAfter(err error) string {
	same := p.command(p.Copy.Name, p.moment.String(), p.Production)
	if !errors.Is(err, errRejected) {
		return "To continue the restore with the same target time, run:\n  " + same
	}
	advice := "Nothing was created. Save the copy's manifest with this command, correct the settings that were " +
		"rejected, and apply it:\n" +
		fmt.Sprintf("  %s --dry-run >%s.yaml", same, p.Copy.Name)
	if !p.Production {
		advice += fmt.Sprintf("\nAlternatively, create the copy with the tier and settings of %s. The copy's data is "+
			"then retained after you delete the copy:\n  %s",
			p.Original.Name, p.command(p.Copy.Name, p.moment.String(), true))
	}
	return advice
}

// NextSteps returns instructions on what the user can do with the restored copy once it is ready.
func (p *Plan) NextSteps() string {
	theCopy := fmt.Sprintf("-n %s %s", p.Copy.Namespace, p.Copy.Name)
	laterRows := fmt.Sprintf("Rows and changes after %s are not in the copy.", p.moment)
	if p.Production {
		ready := p.Copy.Name + " is ready for production. Store its manifest together with your other manifests."
		if p.patchWarning != "" {
			ready += "\n" + p.patchWarning
		}
		return strings.Join([]string{
			ready,
			laterRows + " They remain in the old database. To fetch them, see " + guide + "#fetch-the-later-rows",
			"Before the cutover, advance the sequences in the copy. Otherwise the IDs of those later rows will be " +
				"used again.",
			"This command advances each sequence by 1000000. Use a larger number if the old database can advance " +
				"further than that between the restored time and the cutover:",
			"  kubectl terdut psql " + theCopy + ` -- -c "` + skipIDs + `"`,
			fmt.Sprintf("To cut over, replace spec.database in the manifest of %s with this line, and apply it:",
				cmp.Or(strings.Join(p.users, " and "), "each service")),
			fmt.Sprintf("  database: {secretRef: {name: %s}}", spec.Database(p.Copy).Secret),
		}, "\n")
	}
	return strings.Join([]string{
		p.Copy.Name + " is ready. " + laterRows,
		"Check that the copy contains the data from just before the damage:",
		"  kubectl terdut psql " + theCopy,
		"See which rows are missing or changed:",
		fmt.Sprintf("  kubectl terdut repair -n %s %s --from %s", p.Copy.Namespace, p.Original.Name, p.Copy.Name),
		"To recover individual rows or tables, see " + guide + "#choose-the-recipe",
		"Or prepare the copy to replace the whole database:",
		"  " + p.command(p.Copy.Name, p.moment.String(), true),
		"When you are done, delete the copy, unless a service now uses it as its database:",
		"  kubectl delete sapp " + theCopy,
	}, "\n")
}
