// Command velero runs the Velero server and its built-in plugins. It omits Velero's other commands, because the tests
// create Backup and Restore objects directly.
package main

import (
	"os"

	"github.com/spf13/cobra"
	"github.com/vmware-tanzu/velero/pkg/client"
	"github.com/vmware-tanzu/velero/pkg/cmd/server"
	"github.com/vmware-tanzu/velero/pkg/cmd/server/plugin"
)

func main() {
	factory := client.NewFactory("velero", nil)
	root := &cobra.Command{Use: "velero", SilenceUsage: true}
	root.AddCommand(server.NewCommand(factory), plugin.NewCommand(factory))
	if root.Execute() != nil {
		os.Exit(1)
	}
}
