package node

import (
	"os"
	"path/filepath"
	"regexp"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
)

// These match lines of /proc/PID/mountinfo, whose fourth field is the source within its file system.
var (
	// hostsMount has the UID of a container's pod.
	hostsMount = regexp.MustCompile(`/pods/([-0-9a-f]+)/etc-hosts /etc/hosts `)
	// volumeMount has the UID of a claim: see provision.
	volumeMount = regexp.MustCompile(`\d+:\d+ /volumes/([-0-9a-f]+)`)
)

// ClaimsInUse returns the nodes on which a running container has a claim mounted, by the claim's UID. It asks the kernel,
// because the status of pods lags, and is missing for a node that is cut off.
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

// mountTables returns the mount table of each mount namespace that has a process.
func mountTables() map[string]string {
	tables := map[string]string{}
	processes, _ := filepath.Glob("/proc/[0-9]*") // the pattern is valid
	for _, process := range processes {
		namespace, err := os.Readlink(process + "/ns/mnt")
		if err != nil || tables[namespace] != "" {
			continue
		}
		table, _ := os.ReadFile(process + "/mountinfo") // empty if the process has ended
		tables[namespace] = string(table)
	}
	return tables
}
