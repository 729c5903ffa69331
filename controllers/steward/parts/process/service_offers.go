package process

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
)

// A port with a servicePort appears in the Service under two numbers, and only one of them can have the port's name.
// Monitors and Ingresses that refer to the name work with either. Renaming a Service port interrupts its traffic, so
// this file chooses the names that fit the existing Service.

// secondNameInfix is part of the name of the Service port that does not have the name from the spec. It makes that name
// longer than the names in the spec may be, so that the two cannot collide.
const secondNameInfix = "-also-on-port-"

// offer is a number under which a Service offers a port of a process.
type offer struct {
	port   v1alpha1.Port
	number int32
	// name is the name of the Service port once no rollout is in progress.
	name string
}

// offersOf returns the numbers that the Service for the given ports offers. The existing Service may be nil.
func offersOf(ports []v1alpha1.Port, existing *corev1.Service) (offers []offer) {
	if existing == nil {
		existing = &corev1.Service{}
	}
	for _, port := range ports {
		numbers := []int32{port.ContainerPort}
		// A servicePort that is already taken by a sidecar's port is reported by CheckSidecars.
		if n := port.ServicePort; n != 0 && !spec.HasPortNumber(ports, n) && !isOffered(offers, n) {
			numbers = append(numbers, n)
		}
		named := namedNumber(port.Name, numbers, existing)
		for _, number := range numbers {
			name := port.Name
			if number != named {
				name = secondName(ports, port, number, existing)
			}
			offers = append(offers, offer{port: port, number: number, name: name})
		}
	}
	return offers
}

// namedNumber returns which of a port's numbers gets its name. The containerPort is the first of the numbers. The
// servicePort is preferred, because it has the name in a Service that is written without the operator.
//
// The result is 0 if a former servicePort keeps the name, because it also belongs to another field manager.
func namedNumber(name string, numbers []int32, existing *corev1.Service) int32 {
	direct := portWithNumber(existing.Spec.Ports, numbers[0])
	hasSecondName := direct != nil && strings.Contains(direct.Name, secondNameInfix)
	for _, port := range existing.Spec.Ports {
		switch {
		case port.Name != name:
			continue
		case slices.Contains(numbers, port.Port):
			return port.Port
		case hasSecondName && traffic.IsKeptByOthers(existing, port.Port):
			return 0
		}
	}
	if direct != nil && !hasSecondName {
		return numbers[0]
	}
	return numbers[len(numbers)-1]
}

// secondName returns the name for the number of a port that does not get the port's name. It is the existing name,
// unless one of the ports needs that name.
func secondName(ports []v1alpha1.Port, port v1alpha1.Port, number int32, existing *corev1.Service) string {
	if old := portWithNumber(existing.Spec.Ports, number); old != nil && old.Name != "" && !spec.HasPort(ports, old.Name) {
		return old.Name
	}
	return fmt.Sprint(port.Name, secondNameInfix, number)
}

func isOffered(offers []offer, number int32) bool {
	return slices.ContainsFunc(offers, func(o offer) bool { return o.number == number })
}
