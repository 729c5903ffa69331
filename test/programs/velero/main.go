// Command velero runs the server of Velero and its built-in plugins. The tests create Backups and Restores as objects, and need
// none of Velero's other commands.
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
