package identity

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// NewVersion is the input of UseKeyVersion.
type NewVersion struct {
	Fingerprint string `cbor:"1,keyasint"`
	// Own is the data key of the appliance itself, which comes with the first
	// version.
	Own WrappedKey `cbor:"2,keyasint"`
}

// ErrKeyInUse refuses a key that wraps data keys already.
var ErrKeyInUse = fsm.Reject(fsm.Conflict, "data_key_in_use")

// UseKeyVersion puts a key in use: new data keys are wrapped by it, and the leader
// wraps the others anew. Only nodes and operators may.
var UseKeyVersion = fsm.Command[NewVersion, KeyVersion]{
	Name: "identity.use_key_version/1", System: true, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrKeyInUse},
	Words: fsm.Words{Act: "switch to a new data key", Group: "access"},
}

func useKeyVersion(ctx *fsm.Context, c NewVersion) (KeyVersion, error) {
	if ctx.Actor.Kind != fsm.Node && ctx.Actor.Kind != fsm.Operator {
		return KeyVersion{}, fsm.ErrNotPermitted
	}
	all := KeyVersions(ctx)
	v := KeyVersion{Number: 1, Fingerprint: c.Fingerprint, Since: ctx.Now}
	if len(all) > 0 {
		last := all[len(all)-1]
		if last.Fingerprint == c.Fingerprint {
			return KeyVersion{}, ErrKeyInUse
		}
		v.Number = last.Number + 1
	}
	keyVersions.Put(ctx, v)
	if len(all) == 0 {
		addDataKey(ctx, "", c.Own)
	}
	v, _ = FindKeyVersion(ctx, v.Number)
	return v, nil
}

// Rewrapped is the input of RewrapDataKeys.
type Rewrapped struct {
	Keys []WrappedKey `cbor:"1,keyasint"`
}

// RewrapDataKeys replaces the wrapping of data keys by that of a later version.
// Only nodes ask for it.
var RewrapDataKeys = fsm.Command[Rewrapped, fsm.Nothing]{
	Name: "identity.rewrap_data_keys/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Act: "encrypt the keys of personal data with the new data key", Group: "access"},
}

func rewrapDataKeys(ctx *fsm.Context, c Rewrapped) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	for _, wrapped := range c.Keys {
		k, ok := dataKeys.Get(ctx, wrapped.ID)
		if !ok || k.Version >= wrapped.Version {
			continue // destroyed meanwhile, or an old leader's
		}
		countWrapped(ctx, k.Version, -1)
		k.Version, k.Wrapped = wrapped.Version, wrapped.Wrapped
		dataKeys.Put(ctx, k)
		countWrapped(ctx, k.Version, 1)
	}
	return fsm.Nothing{}, nil
}

func wrappedKeys(v *store.View) error {
	wraps := map[uint32]int64{}
	for _, k := range dataKeys.Scan(v, store.All{}, nil) {
		wraps[k.Version]++
		if u, ok := users.Get(v, k.User); k.User != "" && (!ok || (u.DeletedAt != 0) != (k.LockedAt != 0)) {
			return fmt.Errorf("data key %s of %s: known %v, deleted %v, locked %v", k.ID, k.User, ok, u.DeletedAt != 0, k.LockedAt != 0)
		}
	}
	for _, version := range KeyVersions(v) {
		if version.Wraps != wraps[version.Number] {
			return fmt.Errorf("key version %d wraps %d data keys, %d are counted", version.Number, wraps[version.Number], version.Wraps)
		}
		delete(wraps, version.Number)
	}
	if len(wraps) > 0 {
		return fmt.Errorf("data keys are wrapped by versions that nobody knows: %v", wraps)
	}
	return nil
}
