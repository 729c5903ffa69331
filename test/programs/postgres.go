package programs

import "strconv"

// Postgres returns the path of the postgres binary for a major version. These builds come from conda-forge, and include
// pgvector.
func Postgres(major int) (string, error) {
	group := "postgresql-" + strconv.Itoa(major)
	return find("postgres", group, group)
}
