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

// Prober is the blackbox exporter that checks routes from outside. The zero value checks none.
type Prober struct {
	// Address is its host and port.
	Address string
	// Module is the entry of its configuration that makes the request.
	Module string
	// Domains may be probed, with all names below them.
	Domains Domains

	// anyDomain is true for [AssumedProber].
	anyDomain bool
}

// AssumedProber returns a prober for a site that has one, and whose settings are not known.
func AssumedProber() Prober {
	return Prober{Address: "unknown:9115", Module: "unknown", anyDomain: true}
}

var moduleName = regexp.MustCompile(`^[\w.-]+$`)

// Check returns an error that begins with the flag whose value cannot be used.
func (p *Prober) Check() error {
	if p.Address == "" && p.Module == "" && len(p.Domains) == 0 {
		return nil
	}
	if !isHostAndPort(p.Address) {
		return fmt.Errorf("--steward-prober-address is %q: write host:port, such as blackbox.monitoring.svc:9115", p.Address)
	}
	if !moduleName.MatchString(p.Module) {
		return fmt.Errorf("--steward-prober-module is %q: name a module of the blackbox exporter, see docs/operate/monitoring.md",
			p.Module)
	}
	if len(p.Domains) == 0 {
		return errors.New("--steward-prober-domains is empty: name the domains that may be probed, such as example.com")
	}
	for _, domain := range p.Domains {
		if !IsOutsideName(domain) {
			return fmt.Errorf("--steward-prober-domains is refused for %q: write a domain such as example.com, "+
				"and no wildcard, address or name inside the cluster", domain)
		}
	}
	return nil
}

// MayProbe reports whether a host is one of the domains, or below one.
func (p *Prober) MayProbe(host string) bool {
	return p.anyDomain || slices.ContainsFunc(p.Domains, func(domain string) bool { return strings.HasSuffix("."+host, "."+domain) })
}

func isHostAndPort(address string) bool {
	host, port, err := net.SplitHostPort(address)
	number, _ := strconv.Atoi(port) // 0 is no port
	isHost := net.ParseIP(host) != nil || len(validation.IsDNS1123Subdomain(host)) == 0
	return err == nil && isHost && len(validation.IsValidPortNum(number)) == 0
}

// IsOutsideName reports whether a text is a DNS name with a domain, and no wildcard, address or name inside a cluster.
func IsOutsideName(name string) bool {
	labels := strings.Split(name, ".")
	if len(labels) < 2 || len(validation.IsDNS1123Subdomain(name)) > 0 {
		return false
	}
	top := labels[len(labels)-1]
	if top[0] <= '9' { // resolvers also take 127.1 and 0x7f.0x1 for addresses
		return false
	}
	// The domain of a cluster can be any, so its names are known by their form: name.namespace.svc.
	isInCluster := slices.Contains(labels[2:], "svc") || slices.Contains(labels[2:], "pod")
	return !isInCluster && !slices.Contains([]string{"svc", "pod", "local", "localhost"}, top)
}

// Domains is a list of DNS names. A pointer to it is the value of a flag.
type Domains []string

// Set adds names that are separated by commas.
func (d *Domains) Set(value string) error {
	*d = append(*d, strings.FieldsFunc(value, func(r rune) bool { return r == ',' })...)
	return nil
}

// String returns the names, separated by commas.
func (d *Domains) String() string { return strings.Join(*d, ",") }

// Type names the value in the help of the plugin.
func (*Domains) Type() string { return "domains" }
