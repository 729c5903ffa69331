# Prepares the namespaces of an added node, and holds them: unshare --mount --net --uts --ipc sh -c SCRIPT NAME PIDFILE
#
# The node has its own copy of the directories in which its programs keep state, so all paths and sockets are the defaults.
# It shares the processes, /var/lib/volumes and all other files with the first node.
set -eu
for directory in /run/containerd /run/netns /run/cni /run/nri /var/lib/containerd /var/lib/kubelet /var/lib/cni /var/log; do
	# These are copies of the first node's mounts. One may vanish meanwhile, with its pod.
	findmnt --raw --noheadings --output TARGET | grep "^$directory/" | sort --reverse | xargs -r umount --lazy || true
	mkdir -p "$directory"
	mount -t tmpfs tmpfs "$directory"
done
mount --make-shared /var/lib/kubelet # see enter.sh
mkdir /var/log/pods
hostname "$0"
echo 1 >/proc/sys/net/ipv4/ip_forward
echo $$ >"$1"
exec sleep infinity
