// Package programs locates the external programs that tests run, such as kube-apiserver. The script install.sh in this
// directory installs them. Each subdirectory is a separate Go module that pins the source version of a program, so that
// the program's dependencies stay out of the operator's go.mod.
package programs

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
)

// Path returns the path of an installed program. For Kubernetes, Helm and CloudNativePG, the environment variables
// KUBERNETES_VERSION, HELM_VERSION and CNPG_VERSION select the version.
func Path(name string) (string, error) {
	group, directory := locate(name)
	return find(name, group, directory)
}

// Helm3 returns the path of the Helm 3 binary that Argo CD uses, regardless of HELM_VERSION.
func Helm3() (string, error) { return find("helm", "argocd", "helm-3") }

// KEDA returns the path of one of KEDA's binaries: its operator or its adapter. [Path] cannot be used for these,
// because the Prometheus operator's binary is also named "operator".
func KEDA(name string) (string, error) { return find(name, "keda", "keda") }

// CloudNativePG returns the subdirectory of test/programs that pins the CloudNativePG version selected by CNPG_VERSION.
func CloudNativePG() string {
	if os.Getenv("CNPG_VERSION") == "1.30" {
		return "cnpg-1.30"
	}
	return "node"
}

func find(name, group, directory string) (string, error) {
	cache := os.Getenv("XDG_CACHE_HOME")
	if cache == "" {
		home, err := os.UserHomeDir()
		if err != nil {
			return "", fmt.Errorf("find %s: %w", name, err)
		}
		cache = filepath.Join(home, ".cache")
	}
	path := filepath.Join(cache, "terdut-operator", "programs", directory, "bin", name)
	if _, err := os.Stat(path); err != nil {
		return "", fmt.Errorf("find %s: run test/programs/install.sh %s first: %w", name, group, err)
	}
	return path, nil
}

// locate returns the argument with which install.sh installs a program, and the cache subdirectory into which the
// program is installed.
func locate(name string) (group, directory string) {
	kubernetes := "kubernetes-" + cmp.Or(os.Getenv("KUBERNETES_VERSION"), "default")
	switch name {
	case "etcd", "kube-apiserver", "kube-controller-manager", "kubectl":
		return "kubernetes", kubernetes
	case "kube-proxy", "kube-scheduler", "kubelet":
		return "node", kubernetes
	case "helm":
		return "helm", "helm-" + cmp.Or(os.Getenv("HELM_VERSION"), "default")
	case "manager":
		return "node", CloudNativePG()
	}
	if location, ok := locations[name]; ok {
		return location.group, location.directory
	}
	return "node", "node"
}

// locations maps the name of a program to its install.sh argument and its cache subdirectory. It omits the programs
// that are installed with the node, and those whose version an environment variable selects.
var locations = map[string]struct{ group, directory string }{
	"actionlint":                 {"actionlint", "actionlint"},
	"cert-manager":               {"cert-manager", "node"},
	"gitea":                      {"gitea", "gitea"},
	"plugin-barman-cloud":        {"backups", "barman"},
	"weed":                       {"backups", "seaweedfs"},
	"velero":                     {"velero", "velero"},
	"velero-plugin-for-aws":      {"velero", "velero"},
	"secrets-store-csi-driver":   {"secret-store", "secret-store"},
	"secret-store":               {"secret-store", "secret-store"},
	"restic":                     {"restic", "restic"},
	"rabbitmq-server":            {"rabbitmq", "rabbitmq"},
	"kube-state-metrics":         {"monitoring", "node"},
	"operator":                   {"monitoring", "node"},
	"prometheus-config-reloader": {"monitoring", "node"},
	"prometheus":                 {"monitoring", "prometheus-3"},
	"promtool":                   {"monitoring", "prometheus-3"},
	"kube-router":                {"kube-router", "node"},
	"metrics-server":             {"metrics-server", "node"},
	"ntfy":                       {"ntfy", "ntfy"},
	"traefik":                    {"traefik", "traefik"},
	"miniflux.app":               {"miniflux", "node"},
	"valkey-server":              {"valkey", "valkey"},
	"argocd":                     {"argocd", "argocd"},
	"kustomize":                  {"argocd", "kustomize"},
	"kustomize-controller":       {"flux", "flux"},
	"source-controller":          {"flux", "flux"},
	"controller":                 {"tekton", "tekton"},
	"entrypoint":                 {"tekton", "tekton"},
	"resolvers":                  {"tekton", "tekton"},
	"webhook":                    {"tekton", "tekton"},
	"django-admin":               {"django", "django"},
}
