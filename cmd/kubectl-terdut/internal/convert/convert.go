// Package convert turns Deployments, StatefulSets and CronJobs into Applications, for `kubectl terdut convert`.
//
// Start reading at [All]. The translation carries over what an Application can express, and silently omits the rest. The
// result is then read back from its YAML and rendered with the operator's own code, and package compare reports how it
// differs from the original. The translation itself notes only what a person must do with the other objects. It never
// reads the data of a Secret.
package convert

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

// Options holds what the original objects cannot tell.
type Options struct {
	Team, Owner string
	// Namespace is assumed for objects that have none.
	Namespace string
	// Live names the only Deployment to convert, if the objects were read from a cluster.
	Live string
}

// Conversion is the Application for one workload.
type Conversion struct {
	// Workload is the kind and name of the original, and With lists the objects that the Application also replaces.
	Workload    string    `json:"workload"`
	With        []string  `json:"with,omitempty"`
	Application *Manifest `json:"application"`
	compare.Notes
	// YAML is the Application as a YAML document.
	YAML string `json:"-"`
}

// Result describes what became of each object.
type Result struct {
	Conversions []*Conversion `json:"conversions"`
	// Skipped has a sentence for each workload that an Application cannot replace.
	Skipped []string `json:"skipped,omitempty"`
	// Kept lists the objects of a manifest that no Application replaces.
	Kept []string `json:"kept,omitempty"`
}

// LosesFunction reports whether any Application lacks a function of its original.
func (r *Result) LosesFunction() bool {
	return slices.ContainsFunc(r.Conversions, func(c *Conversion) bool { return len(c.Lost) > 0 })
}

// All converts the workloads among the objects, in their order. It calls progress after each one, concurrently.
func All(
	ctx context.Context, objects []*unstructured.Unstructured, options Options, progress func(total int),
) (*Result, error) {
	in, err := newIndex(objects, options.Namespace)
	if err != nil {
		return nil, err
	}
	sources := in.sources
	result := &Result{Skipped: in.skipped}
	if options.Live != "" {
		sources = slices.DeleteFunc(sources, func(s *source) bool { return s.GetName() != options.Live })
	}
	in.renameConfigMaps(sources)
	result.Conversions = make([]*Conversion, len(sources))
	group, ctx := errgroup.WithContext(ctx)
	workers := min(runtime.GOMAXPROCS(0), len(sources))
	for first := range workers {
		group.Go(func() (failure error) {
			emptyCluster := plan.NewCluster(nil, nil)
			for i := first; i < len(sources) && failure == nil; i += workers {
				result.Conversions[i], failure = best(ctx, emptyCluster, sources[i], options)
				progress(len(sources))
			}
			return failure
		})
	}
	if err = group.Wait(); err != nil {
		return nil, err
	}
	if options.Live == "" {
		result.Kept = in.kept(sources, result.Conversions)
	}
	return result, nil
}

// helperName matches the names and images of containers that usually accompany the main container.
var helperName = regexp.MustCompile(`proxy|exporter|nginx|envoy|caddy|httpd|fluent|filebeat|sidecar|agent|statsd`)

// best converts a workload with the container that is most likely the main one. A sidecar has fewer settings than the
// main container, so it tries the other containers too if that conversion loses a function.
func best(ctx context.Context, cluster *preview.Cluster, s *source, options Options) (chosen *Conversion, _ error) {
	containers := slices.Clone(s.workload.Template.Spec.Containers)
	isHelper := func(c corev1.Container) int {
		return min(len(helperName.FindString(c.Name+" "+c.Image[strings.LastIndex(c.Image, "/")+1:])), 1)
	}
	slices.SortStableFunc(containers, func(a, b corev1.Container) int { return cmp.Compare(isHelper(a), isHelper(b)) })
	// An Application has at most eight sidecars, so a larger pod is not worth more attempts.
	for _, main := range containers[:min(len(containers), 9)] {
		d, err := newDraft(s, main.Name, options)
		if err == nil {
			err = d.translate()
		}
		if err == nil {
			err = d.verify(ctx, cluster)
		}
		switch {
		case err != nil:
			return nil, fmt.Errorf("%s: %w", nameOf(s.Unstructured), err)
		case len(d.Lost) == 0:
			return d.Conversion, nil
		case chosen == nil:
			chosen = d.Conversion
		}
	}
	return chosen, nil
}

// nameOf returns the kind and name of an object, such as "Deployment shop".
func nameOf(o *unstructured.Unstructured) string {
	return o.GetKind() + " " + cmp.Or(o.GetName(), o.GetGenerateName())
}
