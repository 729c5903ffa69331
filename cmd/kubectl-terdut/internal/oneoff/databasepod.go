package oneoff

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"
)

const (
	// postgresContainer is the name of the main container in a CloudNativePG instance pod. postgresUser is the user ID
	// that the CloudNativePG images run as.
	postgresContainer = "postgres"
	postgresUser      = 26
)

// databasePod returns the template of a pod that provides the PostgreSQL client tools, with credentials from the given
// Secret. The pod only sleeps. Commands are run in it with exec, so that their input and output never appear in a
// container log.
//
// The instance argument is the spec of one of the database's pods, or an empty spec. Its user ID, image pull secrets
// and node placement are copied.
func databasePod(image, secret string, instance *corev1.PodSpec, limit time.Duration) *corev1.PodTemplateSpec {
	credential := func(name, key string, optional bool) corev1.EnvVar {
		selector := &corev1.SecretKeySelector{Key: key, Optional: &optional}
		selector.Name = secret
		return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{SecretKeyRef: selector}}
	}
	resources := func(cpu, memory string) corev1.ResourceList {
		return corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpu), corev1.ResourceMemory: resource.MustParse(memory)}
	}
	user := ptr.To[int64](postgresUser)
	if security := instance.SecurityContext; security != nil {
		user = security.RunAsUser
	}
	return &corev1.PodTemplateSpec{Spec: corev1.PodSpec{
		AutomountServiceAccountToken: ptr.To(false),
		EnableServiceLinks:           ptr.To(false),
		ImagePullSecrets:             instance.ImagePullSecrets,
		NodeSelector:                 instance.NodeSelector,
		Tolerations:                  instance.Tolerations,
		SecurityContext: &corev1.PodSecurityContext{
			RunAsNonRoot:   ptr.To(true),
			RunAsUser:      user,
			SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
		},
		Volumes: []corev1.Volume{{Name: "home", VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}}},
		Containers: []corev1.Container{{
			Name:    postgresContainer,
			Image:   image,
			Command: []string{"sh", "-c", fmt.Sprintf("trap exit TERM; sleep %d & wait", seconds(limit))},
			Env: []corev1.EnvVar{
				credential("PGHOST", "host", false),
				credential("PGPORT", "port", true),
				credential("PGUSER", "username", false),
				credential("PGPASSWORD", "password", false),
				credential("PGDATABASE", "dbname", false),
				credential("DATABASE_URL", "uri", true),
				{Name: "PGCONNECT_TIMEOUT", Value: "5"},
				{Name: "HOME", Value: "/tmp"},
				{Name: "LANG", Value: "C.UTF-8"},
			},
			VolumeMounts: []corev1.VolumeMount{{Name: "home", MountPath: "/tmp"}},
			Resources:    corev1.ResourceRequirements{Requests: resources("50m", "64Mi"), Limits: resources("500m", "512Mi")},
			SecurityContext: &corev1.SecurityContext{
				AllowPrivilegeEscalation: ptr.To(false),
				ReadOnlyRootFilesystem:   ptr.To(true),
				Capabilities:             &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
			},
		}},
	}}
}
