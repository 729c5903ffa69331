package main

import (
	"context"
	"fmt"
	"slices"
	"text/tabwriter"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func (p *plugin) status() *cobra.Command {
	return &cobra.Command{
		Use: "status [kind/name]", Args: orKindAndName(cobra.MaximumNArgs(1)), ValidArgsFunction: p.complete,
		Short: "Show what is ready, what is not, and why",
		Long: "Show the resources of the operator as a tree, with the reason and the way out for each that is not ready.\n" +
			"With a name, show all parts of one resource. What you may not read is left out. Exit code 2: something is not ready.",
		RunE: func(cmd *cobra.Command, args []string) error {
			p.all = p.all && len(args) == 0 // a name is in one namespace
			c, namespace, err := p.connect()
			if err != nil {
				return err
			}
			var roots []*resource
			if len(args) == 0 {
				roots, err = list(cmd.Context(), c, namespace)
				roots = tree(roots)
			} else {
				roots, err = one(cmd.Context(), c, namespace, args)
			}
			switch {
			case err != nil:
				return err
			case len(roots) == 0 && namespace != "":
				return fmt.Errorf("namespace %s has no resources of the operator: use --namespace or --all-namespaces", namespace)
			}
			broken := unready(roots)
			return p.print(roots, len(broken) > 0, func() { p.show(roots, broken, len(args) > 0) })
		},
	}
}

// one returns a resource with what belongs to it.
func one(ctx context.Context, c client.Client, namespace string, args []string) ([]*resource, error) {
	k, name, err := find(args)
	if err != nil {
		return nil, err
	}
	o := object(k.GroupVersion().String(), k.Kind, namespace, name)
	if err = c.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
		return nil, err
	}
	for _, in := range []string{"", namespace} { // teams may be in other namespaces than their server, if you may look there
		all, err := list(ctx, c, in)
		if err != nil && !apierrors.IsForbidden(err) {
			return nil, err
		}
		tree(all)
		if i := slices.IndexFunc(all, func(r *resource) bool { return r.object.GetUID() == o.GetUID() }); i >= 0 {
			return all[i : i+1], nil
		}
	}
	return []*resource{newResource(o)}, nil
}

// unready returns the resources of a tree that are not ready, parents first.
func unready(roots []*resource) []*resource {
	var out []*resource
	for _, r := range roots {
		if r.ready().Status != metav1.ConditionTrue {
			out = append(out, r)
		}
		out = append(out, unready(r.Children)...)
	}
	return out
}

// show prints the tree, and then what is wrong, which is at the end of a terminal. A message of several resources is there once.
func (p *plugin) show(roots, broken []*resource, parts bool) {
	w := tabwriter.NewWriter(p.out, 0, 0, 3, ' ', 0)
	_, _ = fmt.Fprintln(w, "RESOURCE\tREADY\tREASON")
	for _, r := range roots {
		r.row(w, "", parts)
	}
	_ = w.Flush() // as say
	for len(broken) > 0 {
		name, problem, before := broken[0].key(), broken[0].ready(), len(broken)
		broken = slices.DeleteFunc(broken, func(r *resource) bool { return r.ready().Message == problem.Message })
		if others := before - len(broken) - 1; others > 0 {
			problem.Reason += fmt.Sprintf(" (and %d others)", others)
		}
		p.say("\n%s\n  %s", p.red(name+" is not ready: "+problem.Reason), problem.Message)
	}
}

func (r *resource) row(w *tabwriter.Writer, indent string, parts bool) {
	reason := r.ready().Reason
	if isPaused(r.object) {
		reason += " (paused)"
	}
	_, _ = fmt.Fprintf(w, "%s%s\t%s\t%s\n", indent, r.key(), r.ready().Status, reason)
	for _, c := range r.Conditions {
		if parts && c.Type != "Ready" {
			_, _ = fmt.Fprintf(w, "%s  %s\t%s\t%s\n", indent, c.Type, c.Status, c.Reason)
		}
	}
	for _, child := range r.Children {
		child.row(w, indent+"  ", false)
	}
}
