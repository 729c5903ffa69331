package restore

import (
	"regexp"
	"slices"
	"strconv"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/repair"
)

// firstNumber captures the first column of a key if that is a number.
var firstNumber = regexp.MustCompile(`^\((-?\d*)`)

// rowCounts is a number of rows by table.
type rowCounts map[string]int

func missingRows(d repair.Difference) []repair.Rows { return []repair.Rows{d.Missing} }

func differentRows(d repair.Difference) []repair.Rows { return []repair.Rows{d.Missing, d.Changed} }

// unexplained compares the rows with a copy, and counts the selected differences that the service has not caused.
func (in *incident) unexplained(from string, selected func(repair.Difference) []repair.Rows) rowCounts {
	in.t.Helper()
	databases := in.withCopy(from)
	all, err := databases.Compare(in.t.Context(), "")
	in.Expect(err).NotTo(HaveOccurred())
	in.Expect(all.Notes).To(BeEmpty())
	counts := rowCounts{}
	for _, table := range all.Tables {
		listed, listErr := databases.Compare(in.t.Context(), table.Table)
		in.Expect(listErr).NotTo(HaveOccurred())
		for _, rows := range selected(listed.Tables[0]) {
			explained := slices.DeleteFunc(rows.Keys, func(key string) bool {
				id, _ := strconv.Atoi(firstNumber.FindStringSubmatch(key)[1]) // 0 is the ID of no row
				return !in.changed.Has(rowKey{table.Table, id})
			})
			if count := int(rows.Count) - len(explained); count > 0 {
				counts[table.Table] += count
			}
		}
	}
	return counts
}

// schemaDifferences runs "Compare the schemas", and returns its output. The check must fail if and only if it has any.
func (in *incident) schemaDifferences() string {
	in.t.Helper()
	output, err := in.try(in.block("Compare the schemas", "diff"))
	in.Expect(err != nil).To(Equal(output != ""), "%v\n%s", err, output)
	return output
}
