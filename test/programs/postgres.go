package programs

import "strconv"

// Postgres returns the path of postgres in a major version from conda-forge, which has pgvector.
func Postgres(major int) (string, error) {
	group := "postgresql-" + strconv.Itoa(major)
	return find("postgres", group, group)
}
