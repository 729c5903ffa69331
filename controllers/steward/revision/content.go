package revision

import (
	"encoding/json"
	"errors"
	"fmt"

	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
)

// Content is the data of a ControllerRevision: the Deployments and CronJobs of one revision, as the operator rendered
// them. It never contains the value of a Secret or a hash of such a value.
type Content struct {
	// Processes lists the Deployments and CronJobs of the revision, starting with the main workload.
	Processes []Process `json:"processes"`
	// Digests is empty if the revision was inferred from existing objects, or recorded by operator version 0.11 or
	// earlier.
	Digests Digests `json:"digests,omitempty"`
}

// Process is the stored definition of one Deployment or CronJob in a revision.
type Process struct {
	Name string `json:"name"`
	// Deployment contains the pod template and the update strategy. Its replica count is used only if the process has
	// since been removed from the Application's spec.
	Deployment *appsv1ac.DeploymentSpecApplyConfiguration `json:"deployment,omitempty"`
	CronJob    *batchv1ac.CronJobSpecApplyConfiguration   `json:"cronJob,omitempty"`
	// Path is the URL path that the route forwards to the process. It is set only for workers.
	Path string `json:"path,omitempty"`
	// Hashed lists the Secret and ConfigMap values that the hash annotation of the pod template covers. A rollback
	// hashes the same values again. If they are unchanged, the template is identical, and Kubernetes reuses the old
	// ReplicaSet and its pods.
	Hashed []Value `json:"hashed,omitempty"`
}

// Value identifies a key in a Secret or ConfigMap. If Key is empty, it refers to all keys.
type Value struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
	Key  string `json:"key,omitempty"`
}

// Template returns the pod template of the stored Deployment or CronJob. It returns nil if there is no template.
func (p *Process) Template() *corev1ac.PodTemplateSpecApplyConfiguration {
	switch {
	case p.Deployment != nil:
		return p.Deployment.Template
	case p.CronJob != nil && p.CronJob.JobTemplate != nil && p.CronJob.JobTemplate.Spec != nil:
		return p.CronJob.JobTemplate.Spec.Template
	}
	return nil
}

// IsComplete reports whether the process has a pod template with metadata and at least one container.
func (p *Process) IsComplete() bool {
	template := p.Template()
	return template != nil && template.ObjectMetaApplyConfiguration != nil &&
		template.Spec != nil && len(template.Spec.Containers) > 0
}

// Decode parses the data of a ControllerRevision that belongs to the Application named app. It returns an error unless
// the first process is the Application's workload and every process has a complete pod template.
func Decode(app string, data []byte) (*Content, error) {
	content := &Content{}
	if err := json.Unmarshal(data, content); err != nil {
		return nil, fmt.Errorf("decode the revision: %w", err)
	}
	if len(content.Processes) == 0 || content.Processes[0].Name != app || content.Processes[0].Deployment == nil {
		return nil, errors.New("the revision has no workload")
	}
	for i := range content.Processes {
		if p := &content.Processes[i]; !p.IsComplete() {
			return nil, fmt.Errorf("the revision has no pod template for %s", p.Name)
		}
	}
	return content, nil
}
