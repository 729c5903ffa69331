package gitea

import (
	"context"
	"fmt"
	"net/http"
	"path"

	"k8s.io/apimachinery/pkg/util/sets"
)

// entry is an entry of a Git tree.
type entry struct{ Path, Mode, Type, SHA string }

// subtree returns the SHA of a directory, or "" for anything else.
func (e entry) subtree() string {
	if e.Type == "tree" {
		return e.SHA
	}
	return ""
}

// isFile reports whether the entry is a file, a link or a submodule.
func (e entry) isFile() bool { return e.SHA != e.subtree() }

// compareTrees returns the files that differ between two trees or commits. It reads only directories that differ.
func (r repository) compareTrees(ctx context.Context, directory, from, to string) (paths []string, err error) {
	if from == to {
		return nil, nil
	}
	before, err := r.tree(ctx, from)
	if err != nil {
		return nil, err
	}
	after, err := r.tree(ctx, to)
	if err != nil {
		return nil, err
	}
	for _, name := range sets.List(sets.KeySet(before).Union(sets.KeySet(after))) {
		a, b := before[name], after[name]
		if a != b && (a.isFile() || b.isFile()) {
			paths = append(paths, path.Join(directory, name))
		}
		below, err := r.compareTrees(ctx, path.Join(directory, name), a.subtree(), b.subtree())
		if err != nil {
			return nil, err
		}
		paths = append(paths, below...)
	}
	return paths, nil
}

// tree returns the entries of a tree by name. Without a SHA, there are none.
func (r repository) tree(ctx context.Context, sha string) (map[string]entry, error) {
	entries := map[string]entry{}
	for page, more := 1, sha != ""; more; page++ {
		var answer struct {
			Tree      []entry
			Truncated bool
		}
		if err := r.call(ctx, http.MethodGet, fmt.Sprintf("git/trees/%s?page=%d", escape(sha), page), nil, &answer); err != nil {
			return nil, err
		}
		for _, e := range answer.Tree {
			entries[e.Path] = e
		}
		more = answer.Truncated && len(answer.Tree) > 0 // 1.24 also calls the last page truncated
	}
	return entries, nil
}
