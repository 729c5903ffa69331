package site

import (
	"errors"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

// Prober configures the Prometheus blackbox exporter that probes routes from outside. The zero value disables probing.
type Prober struct {
	// Address is the host and port of the blackbox exporter.
	Address string
	// Module is the name of the blackbox exporter module that performs the probes.
	Module string
	// Domains lists the domains that may be probed, including their subdomains.
	Domains Domains

	// anyDomain allows every hostname to be probed, regardless of Domains. Only [AssumedProber] sets it.
	anyDomain bool
}

// AssumedProber returns a placeholder Prober that may probe any hostname. A plan uses it when the cluster is known to
// have a prober, but the real site settings are unknown.
func AssumedProber() Prober {
	return Prober{Address: "unknown:9115", Module: "unknown", anyDomain: true}
}

var moduleName = regexp.MustCompile(`^[\w.-]+$`)

// Check returns an error if the prober settings are incomplete or invalid. The error message begins with the name of
// the flag to correct.
func (p *Prober) Check() error {
	if p.Address == "" && p.Module == "" && len(p.Domains) == 0 {
		return nil
	}
	if !isHostAndPort(p.Address) {
		return fmt.Errorf("--steward-prober-address is %q, but must have the form host:port, such as "+
			"blackbox.monitoring.svc:9115", p.Address)
	}
	if !moduleName.MatchString(p.Module) {
		return fmt.Errorf("--steward-prober-module is %q, but must be the name of a blackbox exporter module. See "+
			"docs/operate/monitoring.md",
			p.Module)
	}
	if len(p.Domains) == 0 {
		return errors.New("--steward-prober-domains is empty: list the domains that may be probed, such as example.com")
	}
	for _, domain := range p.Domains {
		if !IsOutsideName(domain) {
			return fmt.Errorf("--steward-prober-domains is invalid: %q is not an external domain such as "+
				"example.com. Wildcards, IP addresses and cluster-internal names are not allowed", domain)
		}
	}
	return nil
}

// MayProbe reports whether a hostname is one of the allowed domains or a subdomain of one.
func (p *Prober) MayProbe(host string) bool {
	return p.anyDomain || slices.ContainsFunc(p.Domains, func(domain string) bool { return strings.HasSuffix("."+host, "."+domain) })
}

func isHostAndPort(address string) bool {
	host, port, err := net.SplitHostPort(address)
	// If parsing fails, the number is 0, which is rejected below as an invalid port.
	number, _ := strconv.Atoi(port)
	isHost := net.ParseIP(host) != nil || len(validation.IsDNS1123Subdomain(host)) == 0
	return err == nil && isHost && len(validation.IsValidPortNum(number)) == 0
}

// IsOutsideName reports whether a string is an external DNS name with at least two labels. It returns false for
// wildcards, IP addresses and cluster-internal names.
func IsOutsideName(name string) bool {
	labels := strings.Split(name, ".")
	if len(labels) < 2 || len(validation.IsDNS1123Subdomain(name)) > 0 {
		return false
	}
	top := labels[len(labels)-1]
	// Reject any name whose last label starts with a digit. Resolvers also interpret forms such as 127.1 and 0x7f.0x1
	// as IP addresses.
	if top[0] <= '9' {
		return false
	}
	// The cluster domain is configurable, so cluster-internal names are recognized by their form, such as
	// name.namespace.svc.
	isInCluster := slices.Contains(labels[2:], "svc") || slices.Contains(labels[2:], "pod")
	return !isInCluster && !slices.Contains([]string{"svc", "pod", "local", "localhost"}, top)
}

// Domains is a list of DNS names. A pointer to it implements [flag.Value].
type Domains []string

// Set appends the names of a comma-separated list.
func (d *Domains) Set(value string) error {
	*d = append(*d, strings.FieldsFunc(value, func(r rune) bool { return r == ',' })...)
	return nil
}

// String returns the names, separated by commas.
func (d *Domains) String() string { return strings.Join(*d, ",") }

// Type returns the placeholder that the kubectl plugin's help shows for the flag's value.
func (*Domains) Type() string { return "domains" }
