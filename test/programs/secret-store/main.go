// Command secret-store runs next to the Secrets Store CSI driver. It serves the driver's mock provider, which returns a
// single file named token. It also registers the driver with the kubelet, in place of node-driver-registrar.
package main

import (
	"context"
	"log"
	"net"

	"google.golang.org/grpc"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"
	"sigs.k8s.io/secrets-store-csi-driver/provider/fake"
	"sigs.k8s.io/secrets-store-csi-driver/provider/v1alpha1"
)

const driver = "secrets-store.csi.k8s.io"

func main() {
	provider, err := fake.NewMocKCSIProviderServer("/providers/mock.sock")
	if err != nil {
		log.Fatal(err)
	}
	provider.SetObjects(map[string]string{"token": "1"})
	provider.SetFiles([]*v1alpha1.File{{Path: "token", Mode: 0o644, Contents: []byte("from-the-store")}})
	if err = provider.Start(); err != nil {
		log.Fatal(err)
	}

	listener, err := net.Listen("unix", "/registration/"+driver+"-reg.sock")
	if err != nil {
		log.Fatal(err)
	}
	server := grpc.NewServer()
	registration.RegisterRegistrationServer(server, registrar{})
	log.Fatal(server.Serve(listener))
}

// registrar tells the kubelet where the driver listens.
type registrar struct{}

func (registrar) GetInfo(context.Context, *registration.InfoRequest) (*registration.PluginInfo, error) {
	return &registration.PluginInfo{
		Type:              registration.CSIPlugin,
		Name:              driver,
		Endpoint:          "/var/lib/kubelet/plugins/csi-secrets-store/csi.sock",
		SupportedVersions: []string{"1.0.0"},
	}, nil
}

func (registrar) NotifyRegistrationStatus(
	_ context.Context, status *registration.RegistrationStatus,
) (*registration.RegistrationStatusResponse, error) {
	log.Printf("registered: %t %s", status.PluginRegistered, status.Error)
	return &registration.RegistrationStatusResponse{}, nil
}
