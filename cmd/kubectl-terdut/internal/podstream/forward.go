package podstream

import (
	"io"
	"net"
	"net/http"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
)

// Dial connects to a port of a pod through a port-forward of its own. Unlike kubectl port-forward, it opens no local
// port that other programs could use.
func Dial(config *rest.Config, pod *corev1.Pod, port int) (net.Conn, error) {
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	address := core.RESTClient().Post().Namespace(pod.Namespace).Resource("pods").Name(pod.Name).SubResource("portforward").URL()
	transport, upgrader, err := spdy.RoundTripperFor(config)
	if err != nil {
		return nil, err
	}
	websocket, err := portforward.NewSPDYOverWebsocketDialerForStreaming(address, config)
	if err != nil {
		return nil, err
	}
	// Prefer SPDY for the same reason as Exec does: one side may not read for minutes.
	direct := spdy.NewDialerForStreaming(upgrader, &http.Client{Transport: transport}, http.MethodPost, address)
	dialer := portforward.NewFallbackDialerForStreaming(direct, websocket, isNotUpgraded)
	tunnel, _, err := dialer.Dial(portforward.PortForwardProtocolV1Name)
	if err != nil {
		return nil, err
	}
	// The kubelet connects to the port once it has received both streams.
	var streams []io.ReadWriter
	for _, kind := range []string{corev1.StreamTypeError, corev1.StreamTypeData} {
		headers := http.Header{}
		headers.Set(corev1.StreamType, kind)
		headers.Set(corev1.PortHeader, strconv.Itoa(port))
		headers.Set(corev1.PortForwardRequestIDHeader, "0")
		created, createErr := tunnel.CreateStream(headers)
		if createErr != nil {
			_ = tunnel.Close()
			return nil, createErr
		}
		streams = append(streams, created)
	}
	// The pipe adds the deadlines that a stream lacks. Any failure closes it, and the caller sees a closed connection.
	near, far := net.Pipe()
	relay := func(to io.Writer, from io.Reader) {
		_, _ = io.Copy(to, from)
		_ = far.Close()
		_ = tunnel.Close()
	}
	go func() {
		// The error stream has content only if forwarding has failed.
		if count, _ := io.Copy(io.Discard, streams[0]); count > 0 {
			_ = far.Close()
		}
	}()
	go relay(streams[1], far)
	go relay(far, streams[1])
	return near, nil
}
