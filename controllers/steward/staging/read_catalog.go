package staging

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// Catalog is the content of a CloudNativePG ClusterImageCatalog.
type Catalog struct {
	// Images maps a PostgreSQL major version to its image. It is empty if the catalog is missing or hidden.
	Images map[int]string
	// Hidden is true if permission to read the catalog was denied.
	Hidden bool
}

type catalogSpec struct {
	Images []struct {
		Major int    `json:"major"`
		Image string `json:"image"`
	} `json:"images"`
}

// ReadCatalog reads a ClusterImageCatalog. Catalogs are not cached, so the reader must query the API server.
func ReadCatalog(ctx context.Context, api client.Reader, name string) (Catalog, error) {
	object := live.NewObject(kinds.ImageCatalog)
	switch err := api.Get(ctx, client.ObjectKey{Name: name}, object); {
	case apierrors.IsForbidden(err):
		return Catalog{Hidden: true}, nil
	case apierrors.IsNotFound(err), apply.NotServed(err):
		return Catalog{}, nil
	case err != nil:
		return Catalog{}, fmt.Errorf("read %s: %w", kinds.ImageCatalog.Named(name), err)
	}
	var decoded *kinds.Object[catalogSpec, struct{}]
	if err := live.Decode(object, &decoded); err != nil {
		return Catalog{}, err
	}
	catalog := Catalog{Images: map[int]string{}}
	for _, entry := range decoded.Spec.Images {
		catalog.Images[entry.Major] = entry.Image
	}
	return catalog, nil
}

// Pinnable returns the catalog's image for a major version, or the reason why it cannot be a pin. CloudNativePG takes
// the version of a pin from its tag, so it would reject "stable", and start a major upgrade for "2027.01-pg15".
func (c Catalog) Pinnable(major int) (string, State) {
	switch image := c.Images[major]; {
	case image == "":
		return "", UnreadableCatalog
	case cnpg.MajorOf(image) != major:
		return "", UnsupportedTag
	default:
		return image, ""
	}
}

// StartingImage returns the pin for a database that is created, restored or upgraded to a major version, given the
// catalog's image for that version. That image is used once another database runs it, unless its rollout is halted.
// Until then, the result is the image that most databases of that version run, so that a faulty image cannot prevent a
// restore.
func StartingImage(ctx context.Context, reader *live.Reader, offered string) (string, error) {
	clusters, err := listClusters(ctx, reader)
	if err != nil {
		return "", err
	}
	var turns rollout
	users := map[string]int{}
	// The Clusters are not decoded, because this runs in every reconcile of a new database.
	for i := range clusters {
		cluster := &clusters[i]
		if !usesCatalog(cluster) || field(cluster, "status", "currentPrimary") == "" {
			continue
		}
		turn := parseTurn(annotation(cluster, AnnotationUpdate))
		turns.add(cluster.GetNamespace(), turn, reader.Now())
		users[runningImage(turn, field(cluster, "spec", "imageName"), field(cluster, "status", "image"))]++
	}
	if turns.hold("", offered) == Halted {
		delete(users, offered)
	}
	maps.DeleteFunc(users, func(image string, _ int) bool { return cnpg.MajorOf(image) != cnpg.MajorOf(offered) })
	if len(users) == 0 || users[offered] > 0 {
		return offered, nil
	}
	return slices.MaxFunc(slices.Collect(maps.Keys(users)), func(a, b string) int {
		return cmp.Or(cmp.Compare(users[a], users[b]), cmp.Compare(a, b))
	}), nil
}

// listClusters returns the cached Clusters of all watched namespaces. They are shared with the cache, and must not be
// modified.
func listClusters(ctx context.Context, reader *live.Reader) ([]unstructured.Unstructured, error) {
	if !reader.Watches.Has(kinds.Cluster) {
		return nil, nil
	}
	list := live.NewList(kinds.Cluster).(*unstructured.UnstructuredList)
	if err := reader.Cached.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the Clusters: %w", err)
	}
	return list.Items, nil
}

// usesCatalog reports whether a Cluster is the database of an Application, and refers to or follows a catalog. The
// temporary Cluster of a restore drill has no owner annotation.
func usesCatalog(cluster *unstructured.Unstructured) bool {
	return annotation(cluster, apply.OwnerAnnotation) != "" && cmp.Or(
		annotation(cluster, AnnotationCatalog),
		annotation(cluster, AnnotationInitialCatalog),
		field(cluster, "spec", "imageCatalogRef", "name"),
	) != ""
}

func annotation(cluster *unstructured.Unstructured, name string) string {
	return field(cluster, "metadata", "annotations", name)
}

func field(cluster *unstructured.Unstructured, path ...string) string {
	value, _, _ := unstructured.NestedString(cluster.Object, path...)
	return value
}
