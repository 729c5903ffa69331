// Package localnode is a fake kubelet and cluster network. It runs each pod as a process on the local machine, and
// proxies requests for Services to these processes. It does not pull images or mount volumes.
package localnode

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/neighbours"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
)

const (
	// pollInterval is how often the node checks the process of each pod.
	pollInterval = 200 * time.Millisecond
	// podGrace is how long the node waits for the process of a deleted pod to exit before killing it.
	podGrace = 2 * time.Second
	// processID is the prefix of the container IDs in a pod's status. The rest of the ID is the address on which the
	// pod's process listens.
	processID = "process://"
)

// Node is a controller that runs pods as local processes. All exported fields except Backoff are required.
type Node struct {
	client.Client
	// Command returns the command to run for a pod. The pod is reported as ready while the process listens on the given
	// address.
	Command func(ctx context.Context, pod *corev1.Pod, address string) (*exec.Cmd, error)
	// Logs is the directory in which the output of each pod is written to the file <pod>.log.
	Logs string
	// Backoff is how long a crashing pod stays in CrashLoopBackOff between restarts. As with a real kubelet, the first
	// restart happens without a delay.
	Backoff time.Duration

	// processes maps each pod to its process. It needs no lock, because Reconcile handles one pod at a time, and Stop
	// runs only after the last reconcile.
	processes map[client.ObjectKey]*podProcess
}

type podProcess struct {
	*process.Process
	address  string
	started  time.Time
	restarts int32
}

// SetupWithManager registers the node as a pod controller with a manager.
func (n *Node) SetupWithManager(mgr ctrl.Manager) error {
	n.processes = map[client.ObjectKey]*podProcess{}
	return ctrl.NewControllerManagedBy(mgr).For(&corev1.Pod{}).Complete(n)
}

// Reconcile keeps the process of a pod running, and reports the pod as ready while the process accepts connections.
func (n *Node) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	pod, running := &corev1.Pod{}, n.processes[request.NamespacedName]
	err := n.Get(ctx, request.NamespacedName, pod)
	if running != nil && (err != nil || pod.DeletionTimestamp != nil) {
		running.Stop(podGrace)
		delete(n.processes, request.NamespacedName)
	}
	if err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	switch {
	case pod.DeletionTimestamp != nil:
		err = neighbours.Remove(ctx, n, pod)
	case pod.Spec.NodeName == "":
		err = neighbours.Schedule(ctx, n, pod)
	default:
		return n.run(ctx, pod, running)
	}
	return ctrl.Result{}, client.IgnoreNotFound(err)
}

// run starts or restarts the process of a pod if necessary, and updates the pod's status. The running parameter is nil
// if the process has not been started yet.
func (n *Node) run(ctx context.Context, pod *corev1.Pod, running *podProcess) (ctrl.Result, error) {
	restarts := pod.Spec.RestartPolicy != corev1.RestartPolicyNever
	crashLoops := restarts && running != nil && running.ended() && running.restarts > 0 && time.Since(running.started) < n.Backoff
	if running == nil || (restarts && running.ended() && !crashLoops) {
		next, err := n.start(ctx, pod)
		if err != nil {
			return ctrl.Result{}, err
		}
		if running != nil {
			next.restarts = running.restarts + 1
		}
		running = next
		n.processes[client.ObjectKeyFromObject(pod)] = running
	}
	container := workload.Running(running.listens())
	switch {
	case crashLoops:
		container = workload.CrashLooping(int32(running.ExitCode()), running.restarts)
	case !restarts && running.ended():
		container = workload.Exited(int32(running.ExitCode()))
	}
	container.ContainerID = processID + running.address
	status := workload.PodStatus(&pod.Spec, time.Now(), container)
	if equality.Semantic.DeepEqual(status.ContainerStatuses, pod.Status.ContainerStatuses) {
		return ctrl.Result{RequeueAfter: pollInterval}, nil
	}
	pod.Status = status
	return ctrl.Result{RequeueAfter: pollInterval}, client.IgnoreNotFound(n.Status().Update(ctx, pod))
}

// Stop terminates the processes of all pods. Reconcile must not be called afterwards.
func (n *Node) Stop() error {
	for _, running := range n.processes {
		running.Stop(podGrace)
	}
	return nil
}

func (p *podProcess) listens() bool {
	connection, err := net.Dial("tcp", p.address)
	if err == nil {
		// Nothing was written to the connection, so a close error does not matter.
		_ = connection.Close()
	}
	return err == nil
}

func (p *podProcess) ended() bool {
	select {
	case <-p.Done():
		return true
	default:
		return false
	}
}

// start starts the process of a pod on a free port.
func (n *Node) start(ctx context.Context, pod *corev1.Pod) (*podProcess, error) {
	address := process.FreeAddress("127.0.0.1")
	log, err := os.OpenFile(filepath.Join(n.Logs, pod.Name+".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the log of a pod: %w", err)
	}
	// The child process has its own file descriptor for the log, so this one can be closed.
	defer func() { _ = log.Close() }()
	command, err := n.Command(ctx, pod, address)
	if err != nil {
		return nil, err
	}
	command.Stdout, command.Stderr = log, log
	started, err := process.Start(command)
	return &podProcess{Process: started, address: address, started: time.Now()}, err
}

// ServeHTTP implements a forward proxy that routes requests for http://<service>.<namespace>.svc to a ready pod of that
// Service.
func (n *Node) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	address, err := n.address(r.Context(), r.URL.Hostname())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	proxy := httputil.ReverseProxy{
		Rewrite: func(p *httputil.ProxyRequest) { p.Out.URL.Host = address },
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, err error) {
			http.Error(w, err.Error(), http.StatusBadGateway)
		},
	}
	proxy.ServeHTTP(w, r)
}

// address returns the local address of a ready pod of the Service with the given DNS name.
func (n *Node) address(ctx context.Context, host string) (string, error) {
	name, rest, _ := strings.Cut(host, ".")
	namespace, _, _ := strings.Cut(rest, ".")
	service, pods := &corev1.Service{}, &corev1.PodList{}
	if err := n.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, service); err != nil {
		return "", err
	}
	if err := n.List(ctx, pods, client.InNamespace(namespace), client.MatchingLabels(service.Spec.Selector)); err != nil {
		return "", err
	}
	for i := range pods.Items {
		if status := &pods.Items[i].Status; status.Phase == corev1.PodRunning && status.ContainerStatuses[0].Ready {
			return strings.TrimPrefix(status.ContainerStatuses[0].ContainerID, processID), nil
		}
	}
	return "", fmt.Errorf("no pod of Service %s/%s is ready", namespace, name)
}

// ReferenceServer returns the command that runs test/fake/refserver/cmd/refserver in place of a pod's image, without a
// database. It passes on the pod's environment variables but does not resolve valueFrom references, because the
// reference server does not read any variable that is set that way.
func ReferenceServer(program string, pod *corev1.Pod, address string) *exec.Cmd {
	command := exec.Command(program)
	for _, variable := range pod.Spec.Containers[0].Env {
		command.Env = append(command.Env, variable.Name+"="+variable.Value)
	}
	// These variables come last, so that they override the pod's variables of the same name.
	command.Env = append(command.Env, "REFSERVER_IGNORE_DATABASE=true", wire.EnvListenAddr+"="+address)
	return command
}
