//go:build e2e

package e2e

import (
	"context"
	"errors"
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/wait"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

// rollOutUnderLoad triggers three rollouts while clients send requests to the Service, and expects no request to fail.
// Two of the rollouts rename the port.
func rollOutUnderLoad(ctx context.Context) {
	underLoad(ctx, "rollout", func() {
		for _, workload := range []string{
			`{"env":[{"name":"ROLLOUT","value":"1"}]}`, `{"ports":[{"name":"web","containerPort":8080}]}`, `{"env":null,"ports":[{"name":"http","containerPort":8080}]}`,
		} {
			old := kubectl(ctx, "get pods -l platform.steward.sh/application=payments-api -o name -n", payments)
			kubectl(ctx, "patch", application, `--type=merge -p {"spec":{"workload":`+workload+"}}")
			kubectl(ctx, "wait --for=delete --timeout=3m -n", payments, old)
			serves(ctx)
			shortenRollouts(ctx)
		}
	})
}

// underLoad calls change while clients send requests to the Application's Service, and expects no request to fail. The
// names of its figures begin with the given name.
func underLoad(ctx context.Context, name string, change func()) {
	GinkgoHelper()
	load, stopLoad := context.WithCancel(ctx)
	defer stopLoad()
	var clients sync.WaitGroup
	var sent, failed atomic.Int64
	address := "http://" + kubectl(ctx, "get service payments-api -o jsonpath={.spec.clusterIP} -n", payments) + ":8080/metrics"
	for range 4 {
		clients.Go(func() {
			wait.UntilWithContext(load, func(context.Context) {
				sent.Add(1)
				if err := fetch(address); err != nil {
					failed.Add(1)
					say("      %v", err)
				}
			}, 50*time.Millisecond)
		})
	}
	change()
	stopLoad()
	clients.Wait()
	Expect(figures.Value("e2e", name+"-requests", sent.Load(), "")).To(Succeed())
	Expect(figures.Value("e2e", name+"-failed-requests", failed.Load(), "")).To(Succeed())
	Expect(sent.Load()).To(BeNumerically(">", 100))
	Expect(failed.Load()).To(BeZero())
}

// shortenRollouts lowers minReadySeconds so that later rollouts do not wait ten seconds for each pod. The operator does
// not overwrite this field if another client has set it.
func shortenRollouts(ctx context.Context) {
	kubectl(ctx, "patch deployment payments-api -n", payments, `--type=merge -p {"spec":{"minReadySeconds":1}}`)
}

// fetch sends a GET request and returns an error unless it can read a complete response with status 200.
func fetch(address string) error {
	response, err := inside.Get(address)
	if err != nil {
		return err
	}
	if _, err = io.Copy(io.Discard, response.Body); response.StatusCode != http.StatusOK {
		err = errors.New(response.Status)
	}
	return errors.Join(err, response.Body.Close())
}
