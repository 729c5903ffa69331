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
func (all names) differ() string {
	parts := []string{"false"}
	for _, n := range all {
		parts = append(parts, differs("l."+n.String(), "s."+n.String()))
	}
	return "(" + strings.Join(parts, " OR ") + ")"
}

// differs compares two values of any type as text, byte by byte.
func differs(a, b string) string {
	return fmt.Sprintf(`(%s::text COLLATE "C" IS DISTINCT FROM %s::text)`, a, b)
}

// match is the condition that each operator is true of a column of one row and the corresponding column of another.
// A plain = would find the wrong operator for a type whose extension is outside the search path.
func (all names) match(alias string, operators []string, others names, otherAlias string) string {
	parts := make([]string, len(all))
	for i, n := range all {
		parts[i] = fmt.Sprintf("%s.%s %s %s.%s", alias, n, operators[i], otherAlias, others[i])
	}
	return strings.Join(parts, " AND ")
}

// numbered returns names for columns of a temporary table, which cannot collide with ordinary names.
func numbered(prefix string, count int) (all names) {
	for i := range count {
		all = append(all, name(fmt.Sprint("repair:", prefix, i)))
	}
	return all
}

func (all names) display() string {
	parts := make([]string, len(all))
	for i, n := range all {
		parts[i] = n.display()
	}
	return strings.Join(parts, ", ")
}

func (all names) where(keep func(name) bool) names {
	return slices.DeleteFunc(slices.Clone(all), func(n name) bool { return !keep(n) })
}

func (all names) without(others names) names {
	return all.where(func(n name) bool { return !slices.Contains(others, n) })
}

// with appends the names that the list does not contain yet.
func (all names) with(others names) names { return slices.Concat(all, others.without(all)) }

func (all names) overlap(others names) bool { return len(all.without(others)) < len(all) }

func (all names) within(others names) bool { return len(all.without(others)) == 0 }

func literal(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" }
