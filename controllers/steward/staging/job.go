package staging

import (
	"cmp"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// testScript creates a throwaway database with the locale, libraries and extensions of the real one. An image that
// lacks an extension's library would otherwise start and become ready, while the queries that need it fail.
const testScript = `set -e
initdb --pgdata=/tmp/test --username=postgres --no-sync --encoding=UTF8 --lc-collate="$COLLATE" --lc-ctype="$CTYPE"
for name in $EXTENSIONS; do echo "CREATE EXTENSION IF NOT EXISTS \"$name\" CASCADE"; done |
  postgres --single -D /tmp/test -c exit_on_error=on -c shared_buffers=16MB -c shared_preload_libraries="$LIBRARIES" postgres
`

// subject is everything that the result of a test depends on.
type subject struct{ image, collate, ctype, libraries, extensions string }

func subjectOf(app *v1alpha1.Application, cluster *cnpg.Cluster, image string) subject {
	var locale string
	var extensions []string
	if spec.Database(app).Managed {
		locale = app.Spec.Database.Locale
		for _, name := range app.Spec.Database.Extensions {
			extensions = append(extensions, string(name))
		}
	}
	// The Cluster of a restored database does not state its locale.
	created := cluster.Spec.Bootstrap.InitDB
	s := subject{image: image, collate: cmp.Or(created.Collate, locale, "C"), ctype: cmp.Or(created.CType, locale, "C")}
	// The test cannot load the extensions that CloudNativePG mounts from images of their own.
	if len(cluster.Spec.PostgreSQL.Extensions) == 0 {
		s.libraries = strings.Join(cluster.Spec.PreloadedLibraries(), ",")
		s.extensions = strings.Join(slices.Sorted(slices.Values(extensions)), " ")
	}
	return s
}

func (s subject) digest() string {
	return spec.Digest([]byte(strings.Join([]string{s.image, s.collate, s.ctype, s.libraries, s.extensions}, "\n")))
}

// TestJob returns a Job that tests whether an image can run a database. The Job uses the ServiceAccount and the nodes
// of the database's pods, so that it pulls the image as they would.
func TestJob(
	app *v1alpha1.Application, cluster *cnpg.Cluster, name, image string, limitRanges []corev1.LimitRangeItem,
) *batchv1ac.JobApplyConfiguration {
	s := subjectOf(app, cluster, image)
	size := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("250m"), corev1.ResourceMemory: resource.MustParse("256Mi")}
	resources := corev1.ResourceRequirements{Requests: size, Limits: size.DeepCopy()}
	child.FitLimitRanges(resources, limitRanges, 1)
	container := corev1ac.Container().WithName("postgres").WithImage(image).
		WithCommand("sh", "-c", testScript).
		WithEnv(
			child.LiteralEnv("COLLATE", s.collate),
			child.LiteralEnv("CTYPE", s.ctype),
			child.LiteralEnv("LIBRARIES", s.libraries),
			child.LiteralEnv("EXTENSIONS", s.extensions),
		).
		WithResources(corev1ac.ResourceRequirements().WithRequests(resources.Requests).WithLimits(resources.Limits))
	template := HelperPod(app, cluster, container)
	child.SetReadOnlyRoot(template.Spec, &template.Spec.Containers[0], new(true))
	return batchv1ac.Job(name, app.Namespace).
		WithLabels(child.LabelsOf(app, template.Labels[v1alpha1.LabelApplication])).
		WithAnnotations(map[string]string{spec.AnnotationMadeFor: s.digest()}).
		WithSpec(batchv1ac.JobSpec().WithBackoffLimit(2).WithPodFailurePolicy(child.IgnoreEvictions()).WithTemplate(template))
}

// HelperPod returns the template for a Job's pod that runs as the same user, with the same ServiceAccount and on the
// same nodes as the instances of a database.
func HelperPod(
	app *v1alpha1.Application, cluster *cnpg.Cluster, container *corev1ac.ContainerApplyConfiguration,
) *child.PodTemplate {
	template := child.Pod(app, &live.Snapshot{}, app.Name+".db", container, child.ProfileRestricted)
	template.Spec.WithRestartPolicy(corev1.RestartPolicyNever).
		WithServiceAccountName(cmp.Or(cluster.Spec.ServiceAccountName, cluster.Name)).
		SecurityContext.WithRunAsUser(cnpg.PostgresUser)
	child.SetPlacement(template.Spec, cluster.Spec.Affinity.Placement)
	return template
}

// Tests reports whether a Job, which may be nil, is what [TestJob] currently returns for an image.
func Tests(job *batchv1.Job, app *v1alpha1.Application, cluster *cnpg.Cluster, image string) bool {
	return job != nil && job.Annotations[spec.AnnotationMadeFor] == subjectOf(app, cluster, image).digest()
}

// testRef identifies the Job that tests a pending image. It belongs to the Cluster, because a retained database has no
// Application.
func testRef(cluster *cnpg.Cluster) kinds.Ref { return kinds.Job.Named(cluster.Name + ".image") }
