package terminal

import (
	"io"
	"slices"
	"strings"
	"text/tabwriter"
)

// Table formats rows in aligned columns below an optional header. It returns "" if there are no rows.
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
		// Writing to a strings.Builder cannot fail.
		_, _ = io.WriteString(w, strings.Join(row, "\t")+"\n")
	}
	_ = w.Flush()
	return out.String()
}
