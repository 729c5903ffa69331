// Command etcd builds the etcd server from its Go module. It is equivalent to the upstream main package.
package main

import (
	"os"

	"go.etcd.io/etcd/server/v3/etcdmain"
)

func main() {
	etcdmain.Main(os.Args)
}
