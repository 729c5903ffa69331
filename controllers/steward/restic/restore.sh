
# data/.restore says whose files the volume has. No process sees it, because each mounts only directories of the volume.
case $(ls data/.restore 2>/dev/null) in
done) [ "$(cat data/.restore/done)" = "$SOURCE" ] && exit 0 || exit 23 ;;
begun) chmod -R u+rwX data/* 2>/dev/null ;; # an earlier attempt may have restored a directory without write permission
*) [ -z "$(find data -path data/lost+found -prune -o ! -type d -print)" ] || exit 23 ;;
esac

reach
list
snapshot=$(awk 'ENVIRON["UNTIL"] == "" || $2 <= ENVIRON["UNTIL"] { id = $1 } END { print id }' "$TMPDIR/list")
cat "$TMPDIR/table"
[ "$snapshot" ] || exit 22

mkdir -p data/.restore && echo "$SOURCE" >data/.restore/begun && sync || exit 1
# Without a lock, it writes nothing into the repository, which may be that of a running original.
run restic --no-lock restore "$snapshot:/data" --target data --sparse --delete --json --quiet \
	--exclude /lost+found --exclude /.restore --include-xattr 'user.*' 2>"$TMPDIR/errors"
result=$?
# EFS and NFS with root_squash refuse chown. restic goes on after each error, and counts them when it has reached the end.
refusal='"message":"lchown .*: (operation not (permitted|supported)|permission denied|invalid argument)"[}]'
refused=$(grep -cE "$refusal" "$TMPDIR/errors")
if [ $result = 1 ] && tail -n 1 "$TMPDIR/errors" | grep -q "There were $refused errors"; then
	echo "the storage has refused the owners of $refused files"
	printf owners-refused >"$REPORT"
elif [ $result != 0 ]; then
	grep -vE "$refusal" "$TMPDIR/errors" >&2
	grep -q -e 'no space left on device' -e 'quota exceeded' "$TMPDIR/errors" && exit 24
	exit $result
fi
sync && mv data/.restore/begun data/.restore/done && sync
