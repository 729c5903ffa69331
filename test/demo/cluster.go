package main

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/controlplane"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

const (
	// logs is the directory that contains the binaries that the demo builds, and the logs of all components.
	logs = ".demo"
	// operatorUser is the user name of the operator's ServiceAccount, to which config/rbac grants permissions.
	operatorUser = "system:serviceaccount:terdut-system:terdut-operator"
	// resync is the operator's resync interval. The default of 10 minutes is too long to wait for in a demo.
	resync = 3 * time.Second
)

// demo contains the running components and the state that the steps share.
type demo struct {
	plane *controlplane.ControlPlane
	// network is the URL of a forward proxy through which the cluster's Services can be reached.
	network *url.URL
	api     *terdutapi.Client
	// pages receives each notification that is sent to the fake ntfy server, in the form "topic: message".
	pages chan string
	// manifest is the path of the Application manifest that the promotion has added to the production repository.
	manifest string
	// stops contains the functions that shut down the components. They are called in reverse order.
	stops []func() error
}

func (d *demo) stop() (err error) {
	for _, stop := range slices.Backward(d.stops) {
		err = errors.Join(err, stop())
	}
	return err
}

func (d *demo) start(ctx context.Context) error {
	if err := errors.Join(os.RemoveAll(logs), os.MkdirAll(logs, 0o755)); err != nil {
		return fmt.Errorf("create the directory for logs: %w", err)
	}
	log, err := os.Create(filepath.Join(logs, "terdut-operator.log"))
	if err != nil {
		return fmt.Errorf("create the operator's log: %w", err)
	}
	ctrl.SetLogger(logging.New(zap.Options{DestWriter: log}))
	klog.SetLogger(ctrl.Log)
	// Build the binaries in the background while Kubernetes starts.
	built := make(chan error, 1)
	go func() {
		build := exec.CommandContext(ctx, "go", "build", "-o", logs, "./test/fake/refserver/cmd/refserver", "./cmd/kubectl-terdut")
		_, buildErr := output(build)
		built <- buildErr
	}()
	err = errors.Join(
		during("start etcd, the API server and the controller manager", func() error { return d.startPlane(ctx) }),
		during("build the kubectl plugin and the reference server", func() error { return <-built }),
	)
	if err != nil {
		return err
	}
	if err = d.startNode(filepath.Join(logs, "refserver")); err != nil {
		return err
	}
	if err = during("register three nodes and a backup store", func() error { return d.createSite(ctx) }); err != nil {
		return err
	}
	err = d.play(ctx, "grant permissions to the operator and to Bob",
		"apply --server-side -f config/default/namespace.yaml",
		"apply --server-side -k config/rbac",
		"apply --server-side -f config/rbac/steward/role.yaml -f config/rbac/tend/role.yaml",
		// Create the roles and bindings that the Helm chart would add, limited to what the demo needs.
		"create clusterrolebinding steward --clusterrole=terdut-operator-steward --user="+operatorUser,
		"create clusterrolebinding tend --clusterrole=terdut-operator-tend --user="+operatorUser,
		"create clusterrole tend-sandbox-owner --verb=* --resource=applications.platform.steward.sh",
		"create clusterrole tend-user --verb=* --resource=apps.tendtech.io",
		"create clusterrolebinding tend-user --clusterrole=tend-user --user=bob",
	)
	if err != nil {
		return err
	}
	return during("start the operator with only these permissions", d.startOperator)
}

func (d *demo) startPlane(ctx context.Context) (err error) {
	d.plane, err = controlplane.Start(ctx, controlplane.Options{
		Controllers: append(controlplane.WorkloadControllers(), "resourcequota-controller"),
		CRDPaths: []string{
			"config/crd",
			"test/integration/crds/tekton.dev_pipelineruns.yaml",
			"test/integration/crds/postgresql.cnpg.io_clusters.yaml",
			"test/integration/crds/postgresql.cnpg.io_backups.yaml",
			"test/integration/crds/postgresql.cnpg.io_scheduledbackups.yaml",
			"test/integration/crds/barmancloud.cnpg.io_objectstores.yaml",
			"test/integration/crds/monitoring.coreos.com_alertmanagerconfigs.yaml",
			"test/integration/crds/monitoring.coreos.com_prometheusrules.yaml",
			"test/integration/crds/monitoring.coreos.com_servicemonitors.yaml",
			"test/integration/crds/monitoring.coreos.com_podmonitors.yaml",
		},
		LogDir: logs,
	})
	if err != nil {
		return err
	}
	d.stops = append(d.stops, d.plane.Stop)
	// Link the kubeconfig and kubectl into the demo's directory, for users who explore the cluster and may not have
	// kubectl installed.
	kubectl, err := programs.Path("kubectl")
	return errors.Join(err, os.Symlink(d.plane.AdminKubeconfig(), logs+"/kubeconfig"), os.Symlink(kubectl, logs+"/kubectl"))
}

func (d *demo) startOperator() error {
	user, err := d.plane.AddUser(operatorUser)
	if err != nil {
		return err
	}
	options := controllers.ManagerOptions()
	options.Metrics = metricsserver.Options{BindAddress: "0"}
	mgr, err := ctrl.NewManager(user.Config(), options)
	if err != nil {
		return fmt.Errorf("set up the operator: %w", err)
	}
	err = controllers.Register(context.Background(), mgr, controllers.Options{
		Modules: []string{"terdut", "steward", "tend"}, Resync: resync, Proxy: d.network,
		Site: site.Settings{BackupStore: backupStore},
	})
	if err != nil {
		return err
	}
	return d.manage(mgr)
}

// manage starts a manager and waits until its cache has synced. The manager runs until the demo stops.
func (d *demo) manage(mgr ctrl.Manager) error {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	d.stops = append(d.stops, func() error {
		cancel()
		return <-ended
	})
	if !mgr.GetCache().WaitForCacheSync(ctx) {
		return errors.New("the manager's cache did not sync")
	}
	return nil
}
