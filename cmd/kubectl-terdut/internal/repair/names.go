package repair

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
)

var plainName = regexp.MustCompile(`^[a-z_][a-z0-9_]*$`)

// name is an identifier as the catalog stores it. It is formatted with quotes, so it is safe in a statement.
type name string

func (n name) String() string { return pgx.Identifier{string(n)}.Sanitize() }

// display returns the name for a message, with quotes only if it has unusual characters.
func (n name) display() string {
	if plainName.MatchString(string(n)) {
		return string(n)
	}
	return n.String()
}

// names is a list of columns. Its methods return pieces of SQL.
type names []name

func (all names) String() string { return all.each("%s", ", ") }

// each formats every name, and joins the results.
func (all names) each(format, separator string) string {
	parts := make([]string, len(all))
	for i, n := range all {
		parts[i] = fmt.Sprintf(format, n)
	}
	return strings.Join(parts, separator)
}

// of lists the columns of the table with the given alias.
func (all names) of(alias string) string { return all.each(alias+".%s", ", ") }

// text returns the columns as one string. Unlike the values themselves, such strings can be compared for every type,
// and also if a value is NULL.
func (all names) text(alias string) string { return "ROW(" + all.of(alias) + ")::text" }

// differ is the condition that the live row l and the staged row s have different values.
func (all names) differ() string { return all.text("l") + " <> " + all.text("s") }

func (all names) display() string {
	parts := make([]string, len(all))
	for i, n := range all {
		parts[i] = n.display()
	}
	return strings.Join(parts, ", ")
}

func (all names) without(others names) names {
	return slices.DeleteFunc(slices.Clone(all), func(n name) bool { return slices.Contains(others, n) })
}

func (all names) within(others names) bool { return len(all.without(others)) == 0 }

func literal(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" }
