package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
)

// Process contains the settings in which a migration, worker or job differs from the workload. The process inherits all
// other container and pod settings from the workload, except for args, ports, healthCheck, preStop and sidecars.
type Process struct {
	// image is the container image of this process, such as ghcr.io/org/app:v1.0.0. Defaults to the workload's image.
	// If you set it, the process does not inherit the workload's command.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^\S+$`
	Image string `json:"image,omitempty"`
	// command replaces the entrypoint of the image. Defaults to the workload's command, unless this process sets its
	// own image.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=32768
	// +listType=atomic
	Command []string `json:"command,omitempty"`
	// args are the arguments of the command. They are not inherited from the workload.
	// +optional
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=32768
	// +listType=atomic
	Args []string `json:"args,omitempty"`
	// env lists environment variables in addition to those inherited from the workload. A variable with the same name
	// overrides the inherited one.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=256
	Env []corev1.EnvVar `json:"env,omitempty"`
	// resources sets the requests and limits of this process. If it is set, it completely replaces the workload's
	// resources.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!has(self.limits) || !('memory' in self.limits) || [type(self.limits['memory']) == int ? double(self.limits['memory']) : quantity(self.limits['memory']).asApproximateFloat()].all(n, n == 0.0 || n >= 1e6)",message="limits.memory must be a size such as 512Mi. Check the unit: 512m means about half a byte, and a number without a unit means bytes"
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`
	// podLabels are added to the pod labels inherited from the workload. A label with the same key overrides the
	// inherited one.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule="!('app.kubernetes.io/instance' in self || 'app.kubernetes.io/managed-by' in self || 'platform.steward.sh/application' in self || 'platform.steward.sh/process-of' in self || 'platform.steward.sh/volume' in self)",message="podLabels contains a key that is reserved for the operator. Do not set instance or managed-by under app.kubernetes.io/, or application, process-of or volume under platform.steward.sh/"
	PodLabels map[string]string `json:"podLabels,omitempty"`
	// podAnnotations are added to the pod annotations inherited from the workload. An annotation with the same key
	// overrides the inherited one.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule="!('platform.steward.sh/defaults' in self || 'platform.steward.sh/secrets-hash' in self || 'platform.steward.sh/files-hash' in self)",message="podAnnotations contains a key that is reserved for the operator. Do not set defaults, secrets-hash or files-hash under platform.steward.sh/"
	PodAnnotations map[string]string `json:"podAnnotations,omitempty"`
	// sidecars are additional containers in the pods of this process. The workload's sidecars are not inherited.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=8
	Sidecars []Sidecar `json:"sidecars,omitempty"`
	// runAsUser is the user ID that this process runs as. Defaults to the workload's runAsUser.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	RunAsUser int64 `json:"runAsUser,omitempty"`
	// readOnlyRootFilesystem makes the root filesystem of this process read-only. Defaults to the workload's setting.
	// +optional
	ReadOnlyRootFilesystem *bool `json:"readOnlyRootFilesystem,omitempty"`
	// nodeSelector lists the labels that a node must have to run this process. If it is set, it completely replaces the
	// workload's nodeSelector.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	NodeSelector map[string]string `json:"nodeSelector,omitempty"`
	// tolerations are the tolerations of this process's pods. If any are set, they completely replace the workload's
	// tolerations.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`
	// priorityClassName is the PriorityClass of this process's pods, such as low-priority. Defaults to the workload's
	// class.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$`
	PriorityClassName string `json:"priorityClassName,omitempty"`
	// runAsGroup is the primary group ID that this process runs as. Defaults to the workload's runAsGroup.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	RunAsGroup int64 `json:"runAsGroup,omitempty"`
}

// ProcessName is the name of a worker or job. The objects of that process are named <application>-<name>.
//
// +kubebuilder:validation:MaxLength=22
// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
// +kubebuilder:validation:XValidation:rule="!(self in ['db', 'db-r', 'db-ro', 'db-rw', 'cache', 'queue', 'queue-nodes', 'files', 'data', 'migration'])",message="this name is reserved for another part of the Application. Choose a different name"
type ProcessName string

// Timeout is a duration such as 30m or 1h30m.
//
// +kubebuilder:validation:MaxLength=20
// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self) > duration('0s')",message="timeout must be a duration such as 30m or 2h"
type Timeout string

// Schedule is a cron schedule with five fields, or one of @hourly, @daily, @weekly, @monthly and @yearly.
//
// +kubebuilder:validation:MaxLength=64
// +kubebuilder:validation:XValidation:rule="self.matches('(?i)^((([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,)*([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,? +(([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,)*([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,? +(([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,? +(([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,? +(([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,?|@(hourly|daily|midnight|weekly|monthly|yearly|annually))$') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="schedule must be a cron expression with the fields minute (0-59), hour (0-23), day, month and weekday, such as \"30 2 * * *\" for every day at 02:30, or a macro like @daily"
type Schedule = string

// Migration is a command that prepares the database for a new image.
//
// +kubebuilder:validation:XValidation:rule="has(self.command) || has(self.args) || has(self.image) || has(self.env)",message="the migration would run the same program as the workload. Set command or args"
type Migration struct {
	// Process contains the container settings that differ from the workload.
	Process `json:",inline"`
	// timeout is how long the migration may run before it is stopped and counts as failed. Defaults to 1h.
	// +optional
	Timeout Timeout `json:"timeout,omitempty"`
}

// Worker is a long-running process that runs as its own Deployment, in addition to the workload.
//
// +kubebuilder:validation:XValidation:rule="has(self.ports) && size(self.ports) > 0 || has(self.sidecars) && self.sidecars.exists(s, has(s.ports) && size(s.ports) > 0) || !has(self.path) && (!has(self.healthCheck) || has(self.healthCheck.port) || has(self.healthCheck.command))",message="path and healthCheck use the first port of the worker, but the worker has no ports. Add ports"
// +kubebuilder:validation:XValidation:rule="!has(self.scaling) || self.?replicas.orValue(1) != 0 || oldSelf.hasValue() && has(oldSelf.value().scaling) && oldSelf.value().?replicas.orValue(1) == 0",message="replicas: 0 does not stop the worker while its scaling is set. To stop it, remove scaling too. Otherwise remove replicas",optionalOldSelf=true
type Worker struct {
	// name is the name of the worker, such as mail. Its Deployment is named <application>-<name>.
	Name ProcessName `json:"name"`
	// Process contains the container settings that differ from the workload.
	Process `json:",inline"`
	// replicas is the desired number of worker pods. If scaling is set, it is only the initial count. If the worker has
	// one pod and no autoscaler, a rollout stops the old pod before it starts the new one. Defaults to 1.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	Replicas *int32 `json:"replicas,omitempty"`
	// scaling adjusts the number of worker pods to the load, using a HorizontalPodAutoscaler.
	// +optional
	Scaling *Scaling `json:"scaling,omitempty"`
	// ports lists the ports that the worker listens on. A worker with ports gets its own Service.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(p, self.exists_one(q, q.containerPort == p.containerPort))",message="two ports have the same containerPort: remove one"
	// +kubebuilder:validation:XValidation:rule="self.all(p, !has(p.servicePort) || self.exists_one(q, q.containerPort == p.servicePort || has(q.servicePort) && q.servicePort == p.servicePort))",message="a servicePort is also the containerPort or servicePort of another port. The Service offers both numbers of each port, so choose another number"
	Ports []Port `json:"ports,omitempty"`
	// path is a URL prefix, such as /stream. The Application's route sends requests with this prefix to the first port
	// of the worker.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:Pattern=`^(/[-A-Za-z0-9._~]+)+/?$`
	Path string `json:"path,omitempty"`
	// healthCheck determines when a worker pod is ready. It is not inherited from the workload. By default, a pod is
	// ready when its first port accepts connections, or as soon as it starts if it has no ports.
	// +optional
	HealthCheck *HealthCheck `json:"healthCheck,omitempty"`
	// terminationGracePeriodSeconds is how long the worker has to finish its work after it receives SIGTERM. Defaults
	// to the workload's value.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=86400
	TerminationGracePeriodSeconds int64 `json:"terminationGracePeriodSeconds,omitempty"`
	// preStop is a command that runs in the container before it receives SIGTERM, such as [/app/drain, --wait]. It is
	// not run in a shell, and its time counts toward terminationGracePeriodSeconds. For this worker, it replaces the
	// sleep of drainSeconds. It is not inherited from the workload.
	// +optional
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=4096
	// +listType=atomic
	PreStop []string `json:"preStop,omitempty"`
}

// Job is a command that runs on a schedule. Scheduled runs never overlap.
type Job struct {
	// name is the name of the job, such as clean-up. Its CronJob is named <application>-<name>.
	Name ProcessName `json:"name"`
	// Process contains the container settings that differ from the workload.
	Process `json:",inline"`
	// schedule determines when the job runs, as a cron expression with five fields or a macro such as @daily.
	Schedule Schedule `json:"schedule"`
	// timeZone is the time zone of the schedule, such as Europe/Stockholm. Defaults to UTC.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[A-Z][-+A-Za-z0-9_/]*$`
	TimeZone string `json:"timeZone,omitempty"`
	// timeout is how long a run may take before it is stopped and counts as failed. Defaults to 1h.
	// +optional
	Timeout Timeout `json:"timeout,omitempty"`
	// suspend prevents further runs of the job. A run that has already started is allowed to finish. Changing it takes
	// effect immediately, even while an earlier revision is still running. Defaults to false.
	// +optional
	Suspend bool `json:"suspend,omitempty"`
}
