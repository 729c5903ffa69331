package node

import (
	"os"
	"path/filepath"
	"regexp"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
)

// These patterns match lines of /proc/PID/mountinfo. The fourth field of each line is the path of the mount's source
// within its file system.
var (
	// hostsMount matches a container's /etc/hosts mount, and captures the UID of the container's pod.
	hostsMount = regexp.MustCompile(`/pods/([-0-9a-f]+)/etc-hosts /etc/hosts `)
	// volumeMount matches the mount of a persistent volume, and captures the UID of its PersistentVolumeClaim. The
	// provision function names each volume's directory after that UID.
	volumeMount = regexp.MustCompile(`\d+:\d+ /volumes/([-0-9a-f]+)`)
)

// ClaimsInUse maps the UID of each mounted PersistentVolumeClaim to the nodes on which a running container mounts it.
// It reads the kernel's mount tables instead of the pod statuses, which lag behind and are not updated for a
// disconnected node.
func ClaimsInUse() map[types.UID]sets.Set[string] {
	inUse := map[types.UID]sets.Set[string]{}
	nodes := Names()
	for _, table := range mountTables() {
		pod := hostsMount.FindStringSubmatch(table)
		if pod == nil {
			continue
		}
		for _, name := range nodes {
			if _, err := os.Stat(root(name) + "/var/lib/kubelet/pods/" + pod[1]); err != nil {
				continue
			}
			for _, volume := range volumeMount.FindAllStringSubmatch(table, -1) {
				claim := types.UID(volume[1])
				inUse[claim] = inUse[claim].Union(sets.New(name))
			}
		}
	}
	return inUse
}

// mountTables returns the contents of mountinfo for each mount namespace that contains a running process.
func mountTables() map[string]string {
	tables := map[string]string{}
	// Glob fails only for an invalid pattern.
	processes, _ := filepath.Glob("/proc/[0-9]*")
	for _, process := range processes {
		namespace, err := os.Readlink(process + "/ns/mnt")
		if err != nil || tables[namespace] != "" {
			continue
		}
		// If the process has exited in the meantime, the table stays empty.
		table, _ := os.ReadFile(process + "/mountinfo")
		tables[namespace] = string(table)
	}
	return tables
}
