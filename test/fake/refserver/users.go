package refserver

import (
	"crypto/rand"
	"encoding/hex"
	"net/http"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

func newKey() string {
	key := make([]byte, 32)
	// crypto/rand.Read never returns an error.
	_, _ = rand.Read(key)
	return hex.EncodeToString(key)
}

// issue generates a secret key and records it, so that [Server.Issued] can return it.
func (c *call) issue() string {
	key := newKey()
	c.server.issued = append(c.server.issued, key)
	return key
}

// newKey creates an API key for a user or a service account.
func (c *call) newKey(owner int64, name string) *terdutapi.CreatedAPIKey {
	id := c.Keys.next()
	return c.Keys.put(id, terdutapi.CreatedAPIKey{ID: id, UserID: owner, Name: name, Key: c.issue(), CreatedAt: now()})
}

func bootstrap(c *call, r terdutapi.BootstrapRequest) (any, error) {
	if len(c.Users.Rows) > 0 {
		return nil, reject(http.StatusForbidden, "already bootstrapped")
	}
	user := c.newUser(r.Username, r.Email)
	return terdutapi.BootstrapResult{User: *user, Key: c.newKey(user.ID, "bootstrap").Key}, nil
}

func (c *call) newUser(name, email string) *terdutapi.User {
	id := c.Users.next()
	return c.Users.put(id, terdutapi.User{ID: id, Username: name, Email: email, CreatedAt: now()})
}

func createUser(c *call, r terdutapi.CreateUserRequest) (any, error) {
	if c.Users.find(func(u *terdutapi.User) bool { return u.Username == r.Username }) != nil {
		return nil, reject(http.StatusConflict, "a user of that name exists")
	}
	return c.newUser(r.Username, r.Email), nil
}

func getMe(c *call) (any, error) {
	if c.caller == nil {
		return nil, reject(http.StatusNotFound, "the key of Admin has no user")
	}
	return terdutapi.Me{User: *c.caller}, nil
}

// people returns all users except service accounts.
func (d *state) people() []terdutapi.User {
	return d.Users.list(func(u *terdutapi.User) bool { return d.Accounts.Rows[u.ID] == nil })
}

// remove deletes a user or a service account, together with its API keys and its entries in the on-call schedule.
func (d *state) remove(id int64) {
	delete(d.Users.Rows, id)
	delete(d.Accounts.Rows, id)
	d.Keys.drop(func(k *terdutapi.CreatedAPIKey) bool { return k.UserID == id })
	d.Schedule.drop(func(e *terdutapi.ScheduleEntry) bool { return e.UserID == id })
}

func deleteUser(c *call) (any, error) {
	c.remove(c.id("userID"))
	return nil, nil
}

func setUserNotify(c *call, r terdutapi.NotifyRequest) (any, error) {
	user := c.Users.Rows[c.id("userID")]
	user.NtfyTopic = r.NtfyTopic
	return user, nil
}

func createAPIKey(c *call, r terdutapi.CreateKeyRequest) (any, error) {
	return c.newKey(c.id("userID"), r.Name), nil
}

// deleteKey revokes an API key of a user or a service account.
func deleteKey(c *call) (any, error) {
	delete(c.Keys.Rows, c.id("keyID"))
	return nil, nil
}

func listServiceAccounts(c *call) (any, error) {
	name := c.request.URL.Query().Get("name")
	return c.Accounts.list(func(a *terdutapi.ServiceAccount) bool { return name == "" || a.Name == name }), nil
}

func createServiceAccount(c *call, r terdutapi.CreateServiceAccountRequest) (any, error) {
	if c.Accounts.find(func(a *terdutapi.ServiceAccount) bool { return a.Name == r.Name }) != nil {
		return nil, reject(http.StatusConflict, "a service account of that name exists")
	}
	if r.TeamID != nil && c.Teams.Rows[*r.TeamID] == nil {
		return nil, reject(http.StatusUnprocessableEntity, "team_id %d is no team", *r.TeamID)
	}
	user := c.newUser(r.Name, "")
	c.Accounts.put(user.ID, terdutapi.ServiceAccount{ID: user.ID, Name: r.Name, TeamID: r.TeamID, CreatedAt: user.CreatedAt})
	return terdutapi.CreatedServiceAccount{
		ID: user.ID, Name: r.Name, TeamID: r.TeamID, CreatedAt: user.CreatedAt, Key: c.newAccountKey(user.ID, r.Name),
	}, nil
}

func (c *call) newAccountKey(account int64, name string) terdutapi.CreatedServiceAccountKey {
	key := c.newKey(account, name)
	return terdutapi.CreatedServiceAccountKey{ID: key.ID, Name: key.Name, Key: key.Key}
}

func createServiceAccountKey(c *call, r terdutapi.CreateKeyRequest) (any, error) {
	return c.newAccountKey(c.id("accountID"), r.Name), nil
}

func deleteServiceAccount(c *call) (any, error) {
	c.remove(c.id("accountID"))
	return nil, nil
}
