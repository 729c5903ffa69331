#!/bin/sh
# Runs a test on a machine of its own, in which package node can start a Kubernetes node:
#
#   go test -tags e2e -exec "$PWD/test/framework/node/enter.sh" ./test/e2e
#
# The test is in new namespaces, with a network that leads nowhere and its own /run, /var/lib and /var/log in memory. When it
# ends, the kernel ends all that it has started. This needs root on Linux.
#
# With NODE set to the process ID of a running enter.sh, the command joins that node: NODE=1234 test/framework/node/enter.sh kubectl get pods
set -eu
export KUBECONFIG=/run/kubeconfig

if [ -n "${NODE:-}" ]; then
	if ! grep -qs enter.sh "/proc/$NODE/cmdline"; then
		echo "enter.sh: NODE=$NODE is no running node: unset it, or start one with make interop KEEP=1" >&2
		exit 2
	fi
	PATH=$PATH:${XDG_CACHE_HOME:-$HOME/.cache}/terdut-operator/programs/kubernetes-${KUBERNETES_VERSION:-default}/bin
	exec nsenter --target "$NODE" --mount --net --ipc --uts --pid="/proc/$NODE/ns/pid_for_children" env --chdir="$PWD" "$@"
fi

if [ "$1" != --inside ]; then
	# Cgroups have no namespace that removes them. These are those of the last run.
	find /sys/fs/cgroup -depth -type d -path '*/k8s.io/*' -exec rmdir {} + 2>/dev/null || true
	export NODE_PID=$$
	exec unshare --mount --pid --fork --kill-child --mount-proc --net --ipc --uts "$0" --inside "$@"
fi
shift

for directory in /run /var/lib /var/log; do
	mount -t tmpfs tmpfs "$directory"
done
# Otherwise the kubelet mounts this itself while it creates a socket there, and now and then fails to start.
mkdir /var/lib/kubelet
mount --bind --make-shared /var/lib/kubelet /var/lib/kubelet
# The kubelet sets these for the whole machine. It finds what it wants in copies.
while read -r name value; do
	if [ -e "/proc/sys/$name" ]; then
		copy=/run/$(basename "$name")
		echo "$value" >"$copy"
		mount --bind "$copy" "/proc/sys/$name"
	fi
done <<END
kernel/panic 10
kernel/panic_on_oops 1
kernel/keys/root_maxkeys 1000000
kernel/keys/root_maxbytes 25000000
vm/overcommit_memory 1
vm/panic_on_oom 0
END

# Names are those of the cluster.
resolv=$(readlink -m /etc/resolv.conf)
mkdir -p "$(dirname "$resolv")" && touch "$resolv"
printf 'nameserver 10.96.0.10\nsearch cluster.local\noptions ndots:5\n' >/run/resolv.conf
mount --bind /run/resolv.conf "$resolv"

hostname node
ip link set lo up
ip link add node0 type bridge
ip address add 192.0.2.1/24 dev node0
ip link set node0 up
# The addresses of Services are on no device. With a route, packets get as far as the rules of kube-proxy.
ip route add 10.96.0.0/16 dev node0
echo 1 >/proc/sys/net/ipv4/ip_forward

"$@"
