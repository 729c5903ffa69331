package restore

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	. "github.com/onsi/gomega"
)

// The files that "Compare the rows" writes.
const (
	missingRows   = "missing.txt"
	differentRows = "different.txt"
)

var (
	// listedRow matches a line of those files. It captures the table, and the first column of the key if that is a number.
	listedRow = regexp.MustCompile(`(?m)^(.+)\t\((-?\d*)`)
	// remainingRows captures the count with which "Undo an UPDATE" ends. It does not match if no row remains.
	remainingRows = regexp.MustCompile(`remaining \|.*\n.*\n +(\d+) \|`)
)

// rowCounts is a number of rows by table.
type rowCounts map[string]int

// compareRows runs "Compare the rows", and returns its output.
func (in *incident) compareRows(from string) string {
	in.t.Helper()
	return in.run("from=" + from + "\n" + in.block("Compare the rows", "rows.sql"))
}

// unexplained runs "Compare the rows", and counts the rows in one of its files that the service has not updated or deleted.
func (in *incident) unexplained(from, file string) rowCounts {
	in.t.Helper()
	in.compareRows(from)
	list, err := os.ReadFile(filepath.Join(in.directory, file))
	in.Expect(err).NotTo(HaveOccurred())
	counts := rowCounts{}
	for _, match := range listedRow.FindAllStringSubmatch(string(list), -1) {
		key := rowKey{table: match[1]}
		key.id, _ = strconv.Atoi(match[2]) // 0 is the ID of no row
		if key.table == "events_december" || key.table == "support.old_events" {
			key.table = "events"
		}
		if !in.changed.Has(key) {
			counts[key.table]++
		}
	}
	return counts
}

// schemaDifferences runs "Compare the schemas", and returns its output. The check must fail if and only if it has any.
func (in *incident) schemaDifferences() string {
	in.t.Helper()
	output, err := in.try("from=" + copyName + "\n" + in.block("Compare the schemas", "diff"))
	in.Expect(err != nil).To(Equal(output != ""), "%v\n%s", err, output)
	return output
}

// remaining returns the number of rows that still differ from the copy, according to the output of "Undo an UPDATE".
func (in *incident) remaining(output string) int {
	in.t.Helper()
	if strings.Contains(output, "(0 rows)") {
		return 0
	}
	match := remainingRows.FindStringSubmatch(output)
	in.Expect(match).NotTo(BeNil(), output)
	count, err := strconv.Atoi(match[1])
	in.Expect(err).NotTo(HaveOccurred())
	return count
}
