package client

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

const (
	// ProbeInterval is how often the operator checks that a server responds, if no other request for the list of teams
	// has done so.
	ProbeInterval = time.Minute
	// capabilitiesInterval is how long a server's capabilities are cached. It can be long, because the capabilities are
	// also read again after each restart of the server.
	capabilitiesInterval = time.Hour
)

// Probe checks that the server responds and accepts the operator's API key, by listing the teams. It skips the request
// if the teams were listed successfully within the last ProbeInterval. It always sends the request if fresh is true,
// and after a failure.
func (s *Server) Probe(ctx context.Context, fresh bool) error {
	suspect := s.limits.suspect.Load()
	_, err := s.Teams(ctx, suspect || fresh || s.NextProbe() <= 0)
	// Clear the suspect flag only after a successful probe. If it were cleared before the request, every rejected probe
	// would set it again and trigger another reconcile of the TerdutServer.
	if suspect && err == nil {
		s.limits.suspect.Store(false)
	}
	return err
}

// Ping checks that the server responds, without using an API key. An error response other than a 5xx status also counts
// as success, because a proxy in front of the server may not expose /healthz.
func (c *Clients) Ping(ctx context.Context, server *v1alpha1.TerdutServer) error {
	api, err := c.With(ctx, server, "")
	if err != nil {
		return err
	}
	err = api.Health(ctx)
	if _, responded := errors.AsType[*terdutapi.Error](err); responded && !errors.Is(err, terdutapi.ErrUnavailable) {
		return nil
	}
	return explain(err, "check the server's health")
}

// NextProbe returns the time until the next probe is due, which is ProbeInterval after the teams were last listed.
func (s *Server) NextProbe() time.Duration { return ProbeInterval - s.teams.age() }

// Capabilities returns the optional API features and whether the server supports each of them, sorted by name.
func (s *Server) Capabilities(ctx context.Context) ([]v1alpha1.ServerCapability, error) {
	all, err := s.capabilities.get(ctx, false)
	return slices.Clone(all), explain(err, "read the capabilities")
}

// readCapabilities determines which optional API features the server supports. If the version endpoint returns a list
// of capabilities, it uses that list. Otherwise it calls each optional endpoint that the operator uses, to see whether
// the endpoint exists.
func readCapabilities(ctx context.Context, api *terdutapi.Client) ([]v1alpha1.ServerCapability, error) {
	var all []v1alpha1.ServerCapability
	add := func(name, source string, present bool) {
		state := v1alpha1.CapabilityAbsent
		if present {
			state = v1alpha1.CapabilityPresent
		}
		all = append(all, v1alpha1.ServerCapability{Name: name, State: state, Source: source})
	}
	version, versionErr := api.Version(ctx)
	if versionErr == nil && version.Capabilities != nil {
		for _, name := range []string{
			v1alpha1.CapabilityChosenKeys, v1alpha1.CapabilityListKeys,
			v1alpha1.CapabilityMe, v1alpha1.CapabilityServiceAccounts,
		} {
			add(name, "version", slices.Contains(version.Capabilities, name))
		}
		add(v1alpha1.CapabilityVersion, "version", true)
		return all, nil
	}
	_, meErr := api.Me(ctx)
	_, accountsErr := api.FindServiceAccount(ctx, v1alpha1.ManagedBy)
	for _, err := range []error{versionErr, meErr, accountsErr} {
		isTransient := errors.Is(err, terdutapi.ErrNoAnswer) || errors.Is(err, terdutapi.ErrUnavailable) ||
			errors.Is(err, terdutapi.ErrRateLimited)
		if isTransient && !NotOffered(err) {
			return nil, err
		}
	}
	add(v1alpha1.CapabilityMe, "probe", !NotOffered(meErr))
	add(v1alpha1.CapabilityServiceAccounts, "probe", !NotOffered(accountsErr))
	add(v1alpha1.CapabilityVersion, "probe", versionErr == nil)
	return all, nil
}

// explainProbe converts the error from listing the teams into a status.Error. It marks every such failure as an outage,
// regardless of the response from the server or a proxy. The TerdutServer reports the same failure in its own
// conditions.
func explainProbe(err error) error {
	explained := Explain(err, "list teams")
	if known, ok := errors.AsType[*status.Error](explained); ok {
		known.Outage = true
	}
	return explained
}

// diagnose converts the error from a call into a status.Error. If the server returned an error response, diagnose first
// lists the teams to check whether the whole server is down. If that check fails, it returns the outage instead of the
// original error.
func (s *Server) diagnose(ctx context.Context, err error, format string, args ...any) error {
	explained := explain(err, format, args...)
	if _, responded := errors.AsType[*terdutapi.Error](err); !responded || IsOutage(explained) {
		return explained
	}
	_, probeErr := s.Teams(ctx, true)
	return cmp.Or(probeErr, explained)
}
