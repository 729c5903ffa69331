package pods

import (
	"crypto/pbkdf2"
	"crypto/sha256"
	"encoding/hex"
	"hash"
	"time"

	utilcache "k8s.io/apimachinery/pkg/util/cache"
)

// hashRounds is the number of PBKDF2 iterations, which make it slow to guess a weak password from a hash. It is a
// variable only so that a test can change it.
var hashRounds = 10_000

// Hasher computes a hash of the Secret values that a pod uses, without keeping all of those values in memory. The hash
// is stored in the pod template, so that the pods restart when a value changes.
type Hasher struct {
	// head holds the start of the input, up to one byte more than a SHA-256 block. The extra byte shows that the input
	// is longer than a block.
	head   []byte
	digest hash.Hash
}

// NewHasher returns an empty Hasher.
func NewHasher() *Hasher { return &Hasher{digest: sha256.New()} }

// Write implements io.Writer. It never fails.
func (h *Hasher) Write(values []byte) (int, error) {
	room := sha256.BlockSize + 1 - len(h.head)
	h.head = append(h.head, values[:min(len(values), room)]...)
	return h.digest.Write(values)
}

// Sum returns the hex-encoded PBKDF2 hash of the data written so far. It returns an empty string if no data was
// written. Each Deployment must use a different salt.
func (h *Hasher) Sum(salt string) (string, error) {
	password := h.head
	switch {
	case len(password) == 0:
		return "", nil
	// PBKDF2 uses the password as an HMAC key, and HMAC replaces a key that is longer than one block with its digest.
	// Passing the digest therefore gives the same result as passing the whole input.
	case len(password) > sha256.BlockSize:
		password = h.digest.Sum(nil)
	}
	key := sha256.Sum256(append([]byte(salt+"\x00"), password...))
	if known, found := recentSums.Get(key); found {
		return known.(string), nil
	}
	raw, err := pbkdf2.Key(sha256.New, string(password), []byte(salt), hashRounds, 16)
	if err != nil {
		return "", err
	}
	sum := hex.EncodeToString(raw)
	recentSums.Set(key, sum, time.Hour)
	return sum, nil
}

// recentSums caches the results of the slow [Hasher.Sum], keyed by a fast hash of the inputs. The inputs often repeat,
// because many changes to a Secret do not affect the values that pods use.
//
// Entries expire by age. A cache of fixed size would never produce a hit if the operator cycled through more
// Deployments than the cache can hold.
var recentSums = utilcache.NewExpiring()

// SecretsHash computes the same hash as a [Hasher], for Secret values that are already in memory.
func SecretsHash(values, salt string) (string, error) {
	hasher := NewHasher()
	// Hasher.Write never fails.
	_, _ = hasher.Write([]byte(values))
	return hasher.Sum(salt)
}
