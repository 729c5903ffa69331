// Package programs finds the programs that tests run, such as kube-apiserver. install.sh installs them. Each directory here
// is a module that pins the source of a program, apart from the dependencies of the operator.
package programs

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
)

// Path returns the path of a program, in the version that KUBERNETES_VERSION, HELM_VERSION or CNPG_VERSION chooses.
func Path(name string) (string, error) {
	group, directory := locate(name)
	return find(name, group, directory)
}

// Helm3 returns the path of the Helm that Argo CD runs, whatever HELM_VERSION is.
func Helm3() (string, error) { return find("helm", "argocd", "helm-3") }

// KEDA returns the path of KEDA's operator or adapter. The Prometheus operator has a program named operator too.
func KEDA(name string) (string, error) { return find(name, "keda", "keda") }

// CloudNativePG returns the directory here that pins the version in CNPG_VERSION.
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

// locate returns the argument of install.sh that installs a program, and the directory that it installs to.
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

// locations has the programs with one version that are not part of the node.
var locations = map[string]struct{ group, directory string }{
	"actionlint":                 {"actionlint", "actionlint"},
	"cert-manager":               {"cert-manager", "node"},
	"gitea":                      {"gitea", "gitea"},
	"plugin-barman-cloud":        {"backups", "barman"},
	"weed":                       {"backups", "seaweedfs"},
	"velero":                     {"velero", "velero"},
	"velero-plugin-for-aws":      {"velero", "velero"},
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
