package terdutapi

import (
	"cmp"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

// checked is implemented by the response types that are unusable without certain properties, such as an ID. These must
// be checked after decoding, because encoding/json silently leaves a field at its zero value if the property is absent
// or has a different name.
type checked interface {
	// missing returns the JSON name of the first required property that has no value. It returns "" if all required
	// properties are set.
	missing() string
}

func missingIn(value any) string {
	if response, ok := value.(checked); ok {
		return response.missing()
	}
	return ""
}

// require returns name if value is the zero value, and "" otherwise.
func require[T comparable](name string, value T) string {
	var zero T
	if value == zero {
		return name
	}
	return ""
}

func (b *bootstrapResponse) missing() string { return require(wire.BootstrapResultKey, b.Key) }

func (m *Me) missing() string { return require("user.id", m.User.ID) }

func (u *User) missing() string { return cmp.Or(require("id", u.ID), require("username", u.Username)) }

func (k *CreatedAPIKey) missing() string { return cmp.Or(require("id", k.ID), require("key", k.Key)) }

func (a *ServiceAccount) missing() string {
	return cmp.Or(require(wire.ServiceAccountID, a.ID), require(wire.ServiceAccountName, a.Name))
}

func (a *CreatedServiceAccount) missing() string {
	return cmp.Or(
		require(wire.CreatedServiceAccountID, a.ID),
		require(wire.CreatedServiceAccountName, a.Name),
		require(wire.CreatedServiceAccountKey+"."+wire.CreatedServiceAccountKeyID, a.Key.ID),
		require(wire.CreatedServiceAccountKey+"."+wire.CreatedServiceAccountKeyKey, a.Key.Key),
	)
}

func (k *CreatedServiceAccountKey) missing() string {
	return cmp.Or(require(wire.CreatedServiceAccountKeyID, k.ID), require(wire.CreatedServiceAccountKeyKey, k.Key))
}

func (t *Team) missing() string {
	return cmp.Or(require(wire.TeamID, t.ID), require(wire.TeamName, t.Name))
}

func (s *DeadmanSwitch) missing() string {
	return cmp.Or(require(wire.DeadmanSwitchID, s.ID), require(wire.DeadmanSwitchName, s.Name))
}

func (i *Integration) missing() string {
	return cmp.Or(require(wire.IntegrationID, i.ID), require(wire.IntegrationName, i.Name))
}

func (i *CreatedIntegration) missing() string {
	return cmp.Or(
		require(wire.CreatedIntegrationID, i.ID),
		require(wire.CreatedIntegrationName, i.Name),
		require(wire.CreatedIntegrationKey, i.Key),
		require(wire.CreatedIntegrationURL, i.URL),
	)
}
