# The volume is ./data. Exit codes from 20 on are ours, and the others are those of restic.
set -u
export TZ=UTC RESTIC_CACHE_DIR="$TMPDIR/cache"
trap 'kill $! 2>/dev/null; wait; exit 143' TERM # restic then removes its lock

# run passes signals on to a command.
run() {
	"$@" &
	wait $!
}

# reach ends the script unless the repository opens. By itself, restic would try for 15 minutes.
reach() {
	run timeout "$PATIENCE" restic --no-lock cat config >/dev/null
	code=$?
	case $code in 0) ;; 10 | 12) exit $code ;; *) exit 21 ;; esac
}

# list writes the ID and the time of each complete snapshot into $TMPDIR/list, the oldest first.
list() {
	run restic --no-lock snapshots --compact --tag complete >"$TMPDIR/table" || exit
	awk '$2 ~ /^[0-9]+-[0-9]+-[0-9]+$/ { print $1, $2 "T" $3 "Z" }' "$TMPDIR/table" >"$TMPDIR/list"
}
