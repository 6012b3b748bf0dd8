package offsite

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"coffer/http/api/secret"
	"coffer/node/offsite/place"
)

const (
	keysFolder = "keys/"
	// firstKeyName is taken by whoever draws the store's key, so that two leaders never draw one each.
	firstKeyName = keysFolder + "first"
)

// wrappedKey is the store's key under one data key.
type wrappedKey struct {
	ID      string `json:"id"`
	DataKey string `json:"dataKey"` // its fingerprint
	Wrapped []byte `json:"wrapped"`
}

// findKey unwraps the store's key with any of the given data keys. It is nil for a store that has none yet.
func (s *Store) findKey(ctx context.Context, keys *secret.DataKeys) (*secret.Key, error) {
	var damage error
	for _, name := range append(keys.Fingerprints(), "first") {
		key, err := s.readKey(ctx, keysFolder+name, keys)
		switch {
		case err == nil:
			return key, nil
		case errors.Is(err, place.ErrMissing), errors.Is(err, secret.ErrDataKey) && name == "first":
		case IsDamage(err):
			damage = errors.Join(damage, err)
		default:
			return nil, err
		}
	}
	if damage != nil {
		return nil, damage
	}
	return nil, s.explainLackingKey(ctx, keys)
}

func (s *Store) readKey(ctx context.Context, name string, keys *secret.DataKeys) (*secret.Key, error) {
	var stored wrappedKey
	err := s.readPlain(ctx, name, &stored)
	if err != nil {
		return nil, err
	}
	key, err := keys.Unwrap(stored.DataKey, stored.ID, stored.Wrapped)
	if err != nil {
		return nil, s.Damaged(name, err)
	}
	return key, nil
}

// explainLackingKey returns nil if no cluster has written to the store.
func (s *Store) explainLackingKey(ctx context.Context, keys *secret.DataKeys) error {
	var held []string
	err := s.list(ctx, "keys", "", func(name string) { held = append(held, name) })
	if err != nil {
		return err
	}
	if len(held) > 0 {
		return refused(ErrForeign, "COFFER_DATA_KEY (fingerprint %s) does not decrypt the offsite store %s: the store belongs to another cluster, or needs an earlier data key",
			strings.Join(keys.Fingerprints(), ", "), s.Location)
	}
	epochs, err := s.Epochs(ctx)
	if err != nil || len(epochs) == 0 {
		return err
	}
	return s.Damaged(firstKeyName, place.ErrMissing)
}

// drawKey gives a store without a key one, or takes that of whoever was quicker.
func (s *Store) drawKey(ctx context.Context, keys *secret.DataKeys) error {
	key, err := secret.NewKey()
	if err != nil {
		return err
	}
	err = s.writeKey(ctx, firstKeyName, keys, keys.Newest(), key)
	if err != nil {
		return err
	}
	s.key, err = s.findKey(ctx, keys)
	if err == nil && s.key == nil {
		return s.Damaged(firstKeyName, place.ErrMissing)
	}
	return err
}

// shareKey lets each of the given data keys open the store, so that the older ones can be retired.
func (s *Store) shareKey(ctx context.Context, keys *secret.DataKeys) error {
	for _, fingerprint := range keys.Fingerprints() {
		has, err := s.Place.Has(ctx, keysFolder+fingerprint)
		if err == nil && !has {
			err = s.writeKey(ctx, keysFolder+fingerprint, keys, fingerprint, s.key)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// RepairKeys reads the store's key as another site would, under each of the given data keys. It writes the
// key again wherever it is missing or damaged, since this Store may have the last copy. It returns what it has found,
// also together with the error of a repair.
func (s *Store) RepairKeys(ctx context.Context, keys *secret.DataKeys) (damage, err error) {
	for _, name := range append(keys.Fingerprints(), "first") {
		key, found := s.readKey(ctx, keysFolder+name, keys)
		if found == nil && key.ID() != s.key.ID() {
			found = s.Damaged(keysFolder+name, errors.New("the object holds another encryption key than the one that the offsite store uses"))
		}
		isOfRetiredKey := name == "first" && errors.Is(found, secret.ErrDataKey)
		if found == nil || isOfRetiredKey {
			continue
		}
		if !IsDamage(found) {
			return damage, errors.Join(err, found)
		}
		replaced := s.CheckMark(ctx) // Another store at this address must not get our key.
		if replaced != nil {
			return nil, replaced
		}
		damage = cmp.Or(damage, found)
		err = errors.Join(err, s.rewriteKey(ctx, name, keys, found))
	}
	return damage, err
}

func (s *Store) rewriteKey(ctx context.Context, name string, keys *secret.DataKeys, damage error) error {
	err := s.makeRoom(ctx, keysFolder+name, damage)
	if err != nil {
		return err
	}
	fingerprint := name
	if name == "first" {
		fingerprint = keys.Newest()
	}
	return s.writeKey(ctx, keysFolder+name, keys, fingerprint, s.key)
}

// writeKey leaves a name that is taken as it is.
func (s *Store) writeKey(ctx context.Context, name string, keys *secret.DataKeys, fingerprint string, key *secret.Key) error {
	wrapped, err := keys.Wrap(fingerprint, key)
	if err != nil {
		return err
	}
	err = s.checkMounted(ctx)
	if err != nil {
		return err
	}
	err = s.createPlain(ctx, name, wrappedKey{ID: key.ID(), DataKey: fingerprint, Wrapped: wrapped})
	if errors.Is(err, place.ErrExists) {
		return nil
	}
	return err
}
