package revision

import (
	"encoding/json"
	"errors"
	"fmt"

	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
)

// Content is the data of a ControllerRevision: the processes as they were rendered. It has no value of a Secret, nor a hash of one.
type Content struct {
	// Processes has the workload first.
	Processes []Process `json:"processes"`
}

// Process is a Deployment or a CronJob.
type Process struct {
	Name string `json:"name"`
	// Deployment has the template and the strategy. Its replicas count only if the spec no longer has the process.
	Deployment *appsv1ac.DeploymentSpecApplyConfiguration `json:"deployment,omitempty"`
	CronJob    *batchv1ac.CronJobSpecApplyConfiguration   `json:"cronJob,omitempty"`
	// Path is that of the route to a worker.
	Path string `json:"path,omitempty"`
	// Hashed are the values whose hash is in the template. The same hash brings back the same ReplicaSet, with its pods.
	Hashed []Value `json:"hashed,omitempty"`
}

// Value names a key of a Secret or ConfigMap, or all its keys.
type Value struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
	Key  string `json:"key,omitempty"`
}

// Template returns the template of the pods, or nil if the process is not complete.
func (p *Process) Template() *corev1ac.PodTemplateSpecApplyConfiguration {
	switch {
	case p.Deployment != nil:
		return p.Deployment.Template
	case p.CronJob != nil && p.CronJob.JobTemplate != nil && p.CronJob.JobTemplate.Spec != nil:
		return p.CronJob.JobTemplate.Spec.Template
	}
	return nil
}

// IsComplete reports whether the process has a template with metadata and a container.
func (p *Process) IsComplete() bool {
	template := p.Template()
	return template != nil && template.ObjectMetaApplyConfiguration != nil && template.Spec != nil && len(template.Spec.Containers) > 0
}

// Decode returns the content in the data of a ControllerRevision of an Application.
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
			return nil, fmt.Errorf("the revision has no pods for %s", p.Name)
		}
	}
	return content, nil
}
