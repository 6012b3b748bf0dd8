// Package personal encrypts what people say of themselves before it enters the log,
// and reads it in the state. Each has a key of their own: when it is destroyed, all
// that is theirs is gone, on every node and in the log.
package personal

import (
	"context"
	"fmt"
	"sync/atomic"

	lru "github.com/hashicorp/golang-lru/v2"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api/secret"
	"coffer/store"
)

// Options are what Keys are made of.
type Options struct {
	Given  *secret.DataKeys // which wrap those in state
	Reader fsm.Reader

	RehearsalID string // the cluster id of a test restore, and empty on a live node
}

// Keys are the data keys of everybody. They are safe for concurrent use.
type Keys struct {
	Options
	owners ownerCache
	hashes atomic.Pointer[secret.Tokens] // nil until the first hash
	bodies atomic.Pointer[[16]byte]      // nil until the first fingerprint
}

// owner is a user whose key was needed lately.
type owner struct {
	key  *secret.Key
	last atomic.Pointer[source]
}

// source is where an owner has asked from last.
type source struct{ address, program, sealed string }

// mostOwners is how many keys are kept at hand, about a kilobyte each.
const mostOwners = 8192

// ErrUnfounded answers whoever comes before the appliance has a data key.
var ErrUnfounded = fsm.Reject(fsm.Unavailable, "unavailable")

// New makes the keys of a node.
func New(o Options) (*Keys, error) {
	owners, err := lru.New[store.ID, *owner](mostOwners)
	if err != nil {
		return nil, fmt.Errorf("keys at hand: %w", err)
	}
	return &Keys{Options: o, owners: owners}, nil
}

// Kind is what a hashed text is.
type Kind string

// The kinds of texts by which state finds somebody.
const (
	Mail   Kind = "mail"   // address in its canonical form
	Number Kind = "number" // of an identity document
	// Names that cards are locked to, in lower case.
	Merchant Kind = "merchant"
	Category Kind = "category"
	// Facts tell a payment that is repeated from another one.
	Facts Kind = "facts"
)

// Hash is how state finds a text that it must not hold: equal texts of one kind
// have equal hashes, on all nodes and for good. Who lacks the data key cannot test
// guesses.
func (k *Keys) Hash(ctx context.Context, kind Kind, text string) (string, error) {
	hashes, err := k.Hashes(ctx)
	if err != nil {
		return "", err
	}
	const length = 32 // digits, which no two texts share
	return hashes.Hash(string(kind) + " " + text)[:length], nil
}

// Hashes are the keyed hashes behind Hash, for what else must not be guessed.
func (k *Keys) Hashes(ctx context.Context) (*secret.Tokens, error) {
	if hashes := k.hashes.Load(); hashes != nil {
		return hashes, nil
	}
	own, err := k.Of(ctx, "") // is never drawn anew
	if err != nil {
		return nil, err
	}
	hashes, err := own.Hashes()
	if err == nil {
		k.hashes.Store(hashes)
	}
	return hashes, err
}

// HashesIn is Hashes for a caller who holds a view.
func (k *Keys) HashesIn(v *store.View) (*secret.Tokens, error) {
	if hashes := k.hashes.Load(); hashes != nil {
		return hashes, nil
	}
	own, err := k.Find(v, "")
	if err != nil {
		return nil, err
	}
	return own.Hashes()
}

// Of returns the key under which a user's data is written. Whoever has none writes
// under that of the appliance.
func (k *Keys) Of(ctx context.Context, user store.ID) (*secret.Key, error) {
	o, err := k.owner(ctx, user)
	if err != nil {
		return nil, err
	}
	return o.key, nil
}

func (k *Keys) owner(ctx context.Context, user store.ID) (*owner, error) {
	if o, known := k.owners.Get(user); known {
		return o, nil
	}
	o := new(owner)
	level := fsm.Linearizable
	if user == "" {
		level = fsm.Stale // the appliance's own is there from the beginning
	}
	err := k.Reader.Read(ctx, level, func(v *store.View) (err error) {
		o.key, err = k.Find(v, user)
		return err
	})
	if err == nil {
		k.owners.Add(user, o)
	}
	return o, err
}

// Find is Of in a view, which takes the same time for everybody.
func (k *Keys) Find(v *store.View, user store.ID) (*secret.Key, error) {
	row, found := identity.DataKeyOf(v, user)
	if !found {
		row, found = identity.DataKeyOf(v, "")
	}
	if !found {
		return nil, ErrUnfounded
	}
	return k.unwrap(v, row)
}

// unwrap reads a data key. The error is secret.ErrDataKey if this node was not given
// the key that wraps it.
func (k *Keys) unwrap(r store.Reader, row identity.DataKey) (*secret.Key, error) {
	version, _ := identity.FindKeyVersion(r, row.Version)
	key, err := k.Given.Unwrap(version.Fingerprint, string(row.ID), row.Wrapped)
	if err != nil {
		err = fmt.Errorf("data key %s, version %d: %w", row.ID, row.Version, err)
	}
	return key, err
}

// From is where a user asks from, encrypted; a user who asks from the same place
// again gets the same text. It is empty if the user's key cannot be read now.
func (k *Keys) From(ctx context.Context, user store.ID, address, program string) string {
	o, err := k.owner(ctx, user)
	if err != nil {
		return ""
	}
	if last := o.last.Load(); last != nil && last.address == address && last.program == program {
		return last.sealed
	}
	now := &source{address, program, o.key.Seal(address + " " + program)}
	o.last.Store(now)
	return now.sealed
}

// Reason encrypts why an operator acts, for the record.
func (k *Keys) Reason(ctx context.Context, text string) string {
	if text == "" {
		return ""
	}
	key, err := k.Of(ctx, "")
	if err != nil {
		return "" // nothing is on the record yet
	}
	return key.Seal(text)
}

// Draw makes the key of somebody new, and the form in which state keeps it.
func (k *Keys) Draw(ctx context.Context) (key *secret.Key, wrapped identity.WrappedKey, err error) {
	if key, err = secret.NewKey(); err != nil {
		return nil, wrapped, err
	}
	err = k.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		versions := identity.KeyVersions(v)
		if len(versions) == 0 {
			return ErrUnfounded
		}
		wrapped, err = k.wrap(key, versions[len(versions)-1])
		return err
	})
	return key, wrapped, err
}

func (k *Keys) wrap(key *secret.Key, version identity.KeyVersion) (identity.WrappedKey, error) {
	wrapped, err := k.Given.Wrap(version.Fingerprint, key)
	return identity.WrappedKey{ID: store.ID(key.ID()), Version: version.Number, Wrapped: wrapped}, err
}

// ownerCache hides a generic type, which each importer would compile anew.
type ownerCache interface {
	Get(store.ID) (*owner, bool)
	Add(store.ID, *owner) (evicted bool)
}
