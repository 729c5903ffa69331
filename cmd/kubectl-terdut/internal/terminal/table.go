package terminal

import (
	"io"
	"slices"
	"strings"
	"text/tabwriter"
)

// Table returns aligned rows below their header, which may be nil. Without rows, it returns "".
func Table(header []string, rows [][]string) string {
	if len(rows) == 0 {
		return ""
	}
	if header != nil {
		rows = slices.Concat([][]string{header}, rows)
	}
	var out strings.Builder
	w := tabwriter.NewWriter(&out, 0, 0, 3, ' ', 0)
	for _, row := range rows {
		_, _ = io.WriteString(w, strings.Join(row, "\t")+"\n") // a Builder does not fail
	}
	_ = w.Flush()
	return out.String()
}
