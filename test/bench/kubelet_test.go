//go:build bench

package bench

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/remotecommand"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
)

// execOutput is what every program in a pod prints.
const execOutput = "170000"

// kubelet answers the requests that need a node, and passes the others on to the API server. Its pods start immediately,
// so the figures of a command show only the plugin's own share.
type kubelet struct {
	*cluster
	api http.Handler
	// postgres is the target of every port-forward.
	postgres atomic.Pointer[postgres.Postgres]
}

func (k *kubelet) handler() http.Handler {
	const pods = "/api/v1/namespaces/" + namespace + "/pods"
	mux := http.NewServeMux()
	mux.Handle("/", k.api)
	mux.HandleFunc("GET "+pods, k.listPods)
	mux.HandleFunc(pods+"/{name}/log", serveLog)
	mux.HandleFunc(pods+"/{name}/exec", serveExec)
	mux.HandleFunc(pods+"/{name}/portforward", k.forwardPort)
	return mux
}

// listPods starts the pod of a Job when a command first looks for it. The pod of `run` has already succeeded.
func (k *kubelet) listPods(w http.ResponseWriter, r *http.Request) {
	if name, isOfJob := strings.CutPrefix(r.FormValue("labelSelector"), batchv1.JobNameLabel+"="); isOfJob {
		job := &batchv1.Job{}
		err := k.Admin.Get(r.Context(), client.ObjectKey{Namespace: namespace, Name: name}, job)
		if err == nil {
			pod := &corev1.Pod{ObjectMeta: job.Spec.Template.ObjectMeta, Spec: job.Spec.Template.Spec}
			pod.Namespace, pod.Name = namespace, name
			err = k.startPod(pod, pod.Spec.Containers[0].Name != "postgres")
		}
		if client.IgnoreAlreadyExists(err) != nil {
			k.t.Errorf("start the pod of Job %s: %v", name, err)
		}
	}
	k.api.ServeHTTP(w, r)
}

func (c *cluster) startPod(pod *corev1.Pod, hasEnded bool) error {
	if err := c.Admin.Create(c.t.Context(), pod); err != nil {
		return err
	}
	pod.Status = workload.Healthy(&pod.Spec, time.Now())
	pod.Status.ContainerStatuses[0].ContainerID = "fake://" + pod.Name
	if hasEnded {
		pod.Status.Phase = corev1.PodSucceeded
		pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}}
	}
	return c.Admin.Status().Update(c.t.Context(), pod)
}

func serveLog(w http.ResponseWriter, _ *http.Request) {
	for i := range 100 {
		// A client that has disconnected fails its own check.
		_, _ = fmt.Fprintf(w, "2027-01-01T00:00:00.%03dZ line %[1]d\n", i)
	}
}

// upgrade accepts an SPDY connection, and returns it with its first n streams by their type. It returns nil if the
// request cannot be upgraded, as with WebSocket.
func upgrade(w http.ResponseWriter, r *http.Request, protocol string, n int) (httpstream.Connection, map[string]httpstream.Stream) {
	if _, err := httpstream.Handshake(r, w, []string{protocol}); err != nil {
		return nil, nil
	}
	opened := make(chan httpstream.Stream, n)
	connection := spdy.NewResponseUpgrader().UpgradeResponse(w, r, func(s httpstream.Stream, replySent <-chan struct{}) error {
		go func() {
			<-replySent
			opened <- s
		}()
		return nil
	})
	streams := map[string]httpstream.Stream{}
	for connection != nil && len(streams) < n {
		s := <-opened
		streams[s.Headers().Get(corev1.StreamType)] = s
	}
	return connection, streams
}

// serveExec imitates a program that succeeds, including the mark with which the plugin's wrapper ends the output.
func serveExec(w http.ResponseWriter, r *http.Request) {
	// There is one stream for the result, and one for each standard stream that the client asks for.
	connection, streams := upgrade(w, r, remotecommand.StreamProtocolV4Name, 1+strings.Count(r.URL.RawQuery, "=true"))
	if connection == nil {
		return
	}
	// A client that has disconnected fails its own check.
	_, _ = io.WriteString(streams[corev1.StreamTypeStdout], execOutput+"\n\x1e[complete]\x1e")
	if input := streams[corev1.StreamTypeStdin]; input != nil {
		_, _ = io.Copy(io.Discard, input)
	}
	_, _ = io.WriteString(streams[corev1.StreamTypeError], `{"status": "Success"}`)
	for _, s := range streams {
		_ = s.Close()
	}
	<-connection.CloseChan()
}

func (k *kubelet) forwardPort(w http.ResponseWriter, r *http.Request) {
	connection, streams := upgrade(w, r, portforward.PortForwardProtocolV1Name, 2)
	if connection == nil {
		return
	}
	// A broken connection fails the command.
	defer func() { _ = connection.Close() }()
	database, err := net.Dial("tcp", k.postgres.Load().Address)
	if err != nil {
		k.t.Errorf("connect to PostgreSQL: %v", err)
		return
	}
	go func() {
		_, _ = io.Copy(database, streams[corev1.StreamTypeData])
		_ = database.Close()
	}()
	_, _ = io.Copy(streams[corev1.StreamTypeData], database)
}
