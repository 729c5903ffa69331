
# locking runs restic, and outwaits the lock of a pod that was killed: that is stale after 30 minutes.
locking() {
	run restic "$@"
	code=$? tries=0
	while [ $code = 11 ] && [ $tries -lt 35 ]; do
		run restic unlock
		run restic --retry-lock 1m "$@"
		code=$? tries=$((tries + 1))
	done
	return $code
}

[ "$POD_NAMESPACE" = "$CLAIM_NAMESPACE" ] || exit 20 # a copy of this Job must not touch the repository of the original
run timeout "$PATIENCE" restic init >/dev/null 2>&1  # it fails for a repository that exists
reach

# A snapshot reuses data without reading it, so the check comes first. Failed runs then displace no intact snapshot either.
run restic --no-lock check --quiet --with-cache 2>"$TMPDIR/errors"
result=$?
cat "$TMPDIR/errors" >&2
if [ $result != 0 ]; then
	grep -q 'repository contains errors' "$TMPDIR/errors" && exit 25
	exit $result
fi

locking backup --host volume --exclude "${PWD%/}/data/lost+found" --exclude "${PWD%/}/data/.restore" data >"$TMPDIR/log"
result=$?
cat "$TMPDIR/log"
case $result in
0) locking tag --add "${TAGS:-complete}" "$(awk '$1 == "snapshot" && $3 == "saved" { print $2 }' "$TMPDIR/log")" || exit ;;
3) ;; # a snapshot with unread files has no tag: it is never restored, and displaces no complete one
*) exit $result ;;
esac
locking forget --quiet --group-by tags --keep-last "$KEEP" --prune || exit
list
awk 'NR == 1 { first = $2 } END { print NR, first }' "$TMPDIR/list" >"$REPORT"
exit $result
