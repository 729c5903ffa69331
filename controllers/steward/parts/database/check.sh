# Checks that the database $PGDATABASE belongs to $OWNER and holds the service's data. Writes what it has found to
# $RESULT, as one "key=value" per line. Exits with 3 if another attempt would find the same.
export PGOPTIONS='-c default_transaction_read_only=on' PGCONNECT_TIMEOUT=5

ask() { echo "$1" | psql -X -qAt -v ON_ERROR_STOP=1 -v owner="$OWNER" -v declared="$DECLARED"; }
record() { [ -z "$2" ] || printf '%s=%s\n' "$1" "$2" >>"$RESULT"; }
# The result is limited to 4096 bytes, so each list ends after ten entries.
list() { ask "SELECT string_agg(CASE WHEN n > 10 THEN '...' ELSE translate(entry, E'\\n', '?') END, ', ' ORDER BY n)
  FROM (SELECT entry, row_number() OVER (ORDER BY entry) AS n FROM ($1) AS t(entry)) AS t WHERE n <= 11"; }
fail() {
	record problem "$1"
	exit "$2"
}

databases="FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres'"
others="$databases AND datname <> current_database()"
found="SELECT format('%s (owner %s)', datname, pg_get_userbyid(datdba)) $databases"
# The tables of extensions do not count, because an extension can be installed in an empty database.
tables="FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE relkind IN ('r', 'p')
  AND nspname !~ '^(pg_|information_schema$)'
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')"

# A NetworkPolicy may admit a new pod late, and CloudNativePG sets the password after the database has started.
attempts=1
until psql -X -c ''; do
	if pg_isready; then attempts=$((attempts + 1)); fi
	if [ "$attempts" -gt "${ATTEMPTS:-15}" ]; then
		record databases "$(PGDATABASE=postgres list "$found")"
		fail denied 1
	fi
	sleep 1
done

set -e
record databases "$(list "$found")"
owns=$(ask "SELECT EXISTS (SELECT FROM pg_database, pg_roles r
  WHERE datname = current_database() AND rolname = :'owner' AND pg_has_role(r.oid, datdba, 'USAGE'))")
[ "$owns" = t ] || fail owner 3
isEmpty=$(ask "SELECT NOT EXISTS (SELECT $tables)
  AND (${FOREIGN:-false} OR EXISTS (SELECT $others AND datname <> ALL (string_to_array(:'declared', ' '))))")
[ "$isEmpty" = f ] || fail empty 3

slots=$(list "SELECT slot_name::text FROM pg_replication_slots WHERE slot_name !~ '^_cnpg_' AND NOT temporary")
record slots "$slots"
record others "$(list "SELECT datname::text $others")"
unlogged="SELECT format(E'unlogged=%s\\t%I.%I', current_database(), nspname, relname) $tables AND relpersistence = 'u'
  AND current_database() || nspname || relname !~ '[[:cntrl:]]' ORDER BY c.oid LIMIT 11"
ask "$unlogged" >>"$RESULT"
# The other databases are searched with the same login, as far as it may connect to them.
ask "SELECT datname $others ORDER BY 1" | while read -r other; do
	PGDATABASE=$other ask "$unlogged" >>"$RESULT" || record closed "$other"
done
