# Sends $SQL to PostgreSQL, and reports the answer as the termination message of the container: "unreachable",
# "error" with an SQLSTATE, or else the rows. With VERDICT set, it says only whether they are a single true.
report() {
	echo "$1"
	printf %s "$1" >"${REPORT:-/dev/termination-log}"
	exit 0
}

# A NetworkPolicy may admit a new pod late, and a new copy gets its passwords after its start.
attempts=1
until psql -X -c ''; do
	[ "$attempts" -lt "${ATTEMPTS:-30}" ] || report unreachable
	attempts=$((attempts + 1))
	sleep 4
done

# The space keeps psql from taking the text for a command of its own. Messages of errors may quote rows.
output=$(psql -X -qAt -v SHOW_ALL_RESULTS=off -c " $SQL" -c '\echo :SQLSTATE' 2>/dev/null) || exit 1
newline='
'
state=${output##*"$newline"}
[ "$state" = 00000 ] || report "error $state"
[ -n "$VERDICT" ] || report "${output%"$newline"*}"
[ "$output" = "t$newline$state" ] || report untrue
report true
