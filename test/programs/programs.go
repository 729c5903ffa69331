// Package programs finds the programs that tests run, such as kube-apiserver. install.sh installs them. Each directory here
// is a module that pins the source of a program, apart from the dependencies of the operator.
package programs

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
)

// Path returns the path of a program, in the version that KUBERNETES_VERSION or HELM_VERSION chooses.
func Path(name string) (string, error) {
	group, directory := locate(name)
	return find(name, group, directory)
}

// Helm3 returns the path of the Helm that Argo CD runs, whatever HELM_VERSION is.
func Helm3() (string, error) { return find("helm", "gitops", "helm-3") }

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
	}
	if location, ok := locations[name]; ok {
		return location.group, location.directory
	}
	return "node", "node"
}

// locations has the programs with one version that are not part of the node.
var locations = map[string]struct{ group, directory string }{
	"actionlint":                 {"registry", "actionlint"},
	"gitea":                      {"gitea", "gitea"},
	"plugin-barman-cloud":        {"backups", "barman"},
	"weed":                       {"backups", "seaweedfs"},
	"velero":                     {"velero", "velero"},
	"velero-plugin-for-aws":      {"velero", "velero"},
	"restic":                     {"restic", "restic"},
	"rabbitmq-server":            {"queue", "rabbitmq"},
	"kube-state-metrics":         {"monitoring", "node"},
	"operator":                   {"monitoring", "node"},
	"prometheus-config-reloader": {"monitoring", "node"},
	"prometheus":                 {"monitoring", "prometheus-3"},
	"promtool":                   {"monitoring", "prometheus-3"},
	"kube-router":                {"isolation", "node"},
	"metrics-server":             {"scaling", "node"},
	"ntfy":                       {"ntfy", "ntfy"},
	"traefik":                    {"routing", "traefik"},
	"miniflux.app":               {"services", "node"},
	"valkey-server":              {"valkey", "valkey"},
	"argocd":                     {"gitops", "argocd"},
	"kustomize":                  {"gitops", "kustomize"},
	"kustomize-controller":       {"flux", "flux"},
	"source-controller":          {"flux", "flux"},
	"controller":                 {"tekton", "tekton"},
	"entrypoint":                 {"tekton", "tekton"},
	"resolvers":                  {"tekton", "tekton"},
	"webhook":                    {"tekton", "tekton"},
	"django-admin":               {"services", "django"},
}
