package identity

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// DataKey encrypts the personal data of one user, or of nobody in particular. State
// holds it wrapped by a key that only nodes have. Once it is destroyed, nobody
// reads that data any more.
type DataKey struct {
	ID        store.ID   `cbor:"1,keyasint"` // stands in every text that it encrypts
	User      store.ID   `cbor:"2,keyasint,omitempty"`
	Version   uint32     `cbor:"3,keyasint"` // of the key that wraps it
	Wrapped   []byte     `cbor:"4,keyasint"`
	LockedAt  store.Time `cbor:"5,keyasint,omitempty"` // when the user left: from then on it is for auditors
	DestroyAt store.Time `cbor:"6,keyasint,omitempty"`
}

// KeyVersion is a key that wraps data keys. State knows it by its fingerprint.
type KeyVersion struct {
	Number      uint32     `cbor:"1,keyasint"`
	Fingerprint string     `cbor:"2,keyasint"`
	Since       store.Time `cbor:"3,keyasint"`
	Wraps       int64      `cbor:"4,keyasint"` // data keys
}

var (
	dataKeys      = store.NewTable("identity.data_keys", func(k *DataKey) store.ID { return k.ID })
	dataKeyOfUser = store.AddUnique(dataKeys, "user", func(k *DataKey) (store.ID, bool) { return k.User, true })
	keysByVersion = store.AddIndex(dataKeys, "version", func(k *DataKey) (store.Uint64, bool) { return store.Uint64(k.Version), true })
	keysDue       = store.AddIndex(dataKeys, "due", func(k *DataKey) (store.Uint64, bool) { return store.Uint64(k.DestroyAt), k.DestroyAt != 0 })
	keyVersions   = store.NewTable("identity.key_versions", func(v *KeyVersion) store.Uint64 { return store.Uint64(v.Number) })
)

// DataKeyOf returns the data key of a user, or for "" that of the appliance.
func DataKeyOf(r store.Reader, user store.ID) (DataKey, bool) { return dataKeyOfUser.Get(r, user) }

// FindDataKey returns the data key of an id.
func FindDataKey(r store.Reader, id store.ID) (DataKey, bool) { return dataKeys.Get(r, id) }

// KeyVersions lists the keys that wrap data keys, or did. The last one is in use.
func KeyVersions(r store.Reader) (all []KeyVersion) {
	for _, v := range keyVersions.Scan(r, store.All{}, nil) {
		all = append(all, v)
	}
	return all
}

// FindKeyVersion returns the key of a number.
func FindKeyVersion(r store.Reader, number uint32) (KeyVersion, bool) {
	return keyVersions.Get(r, store.Uint64(number))
}

// DataKeysUnder visits the data keys that a version wraps.
func DataKeysUnder(r store.Reader, version uint32) iter.Seq2[store.Cursor, DataKey] {
	return keysByVersion.Scan(r, store.Uint64(version), nil)
}

// DataKeysDue visits the data keys that are to be destroyed, the next one first.
func DataKeysDue(r store.Reader) iter.Seq2[store.Cursor, DataKey] {
	return keysDue.Scan(r, store.All{}, nil)
}

// WrappedKey is a data key as the door has drawn and wrapped it.
type WrappedKey struct {
	ID      store.ID `cbor:"1,keyasint"`
	Version uint32   `cbor:"2,keyasint"`
	Wrapped []byte   `cbor:"3,keyasint"`
}

func addDataKey(ctx *fsm.Context, user store.ID, k WrappedKey) {
	if k.ID == "" {
		return
	}
	dataKeys.Put(ctx, DataKey{ID: k.ID, User: user, Version: k.Version, Wrapped: k.Wrapped})
	countWrapped(ctx, k.Version, 1)
}

// Erased is fired when the data key of a user is destroyed.
var Erased = fsm.NewHook[store.ID]("identity.erased")

func dropDataKey(ctx *fsm.Context, k DataKey) error {
	dataKeys.Delete(ctx, k.ID)
	countWrapped(ctx, k.Version, -1)
	return Erased.Fire(ctx, k.User)
}

func countWrapped(ctx *fsm.Context, version uint32, delta int64) {
	v, _ := FindKeyVersion(ctx, version)
	v.Number, v.Wraps = version, v.Wraps+delta
	keyVersions.Put(ctx, v)
}

// Retain keeps the data of somebody who leaves for auditors, as long as settings say.
// Listeners of AccountDeleted call it.
func Retain(ctx *fsm.Context, user store.ID) {
	if k, ok := DataKeyOf(ctx, user); ok {
		k.LockedAt, k.DestroyAt = ctx.Now, ctx.Now.Add(settings.Retention.Of(ctx))
		dataKeys.Put(ctx, k)
	}
}

// eraseData makes the data of somebody who leaves unreadable, unless it is retained.
func eraseData(ctx *fsm.Context, user store.ID) error {
	if k, ok := DataKeyOf(ctx, user); ok && k.LockedAt == 0 {
		return dropDataKey(ctx, k)
	}
	return nil
}

// Erase destroys the data key of a deleted user, also one that is retained.
func Erase(ctx *fsm.Context, user store.ID) error {
	if k, ok := DataKeyOf(ctx, user); ok && k.LockedAt != 0 {
		return dropDataKey(ctx, k)
	}
	return nil
}

// Due is the input of DestroyDataKeys.
type Due struct {
	Keys []store.ID `cbor:"1,keyasint"`
}

// DestroyDataKeys destroys those of some data keys whose time has come. Only nodes
// ask for it.
var DestroyDataKeys = fsm.Command[Due, fsm.Nothing]{
	Name: "identity.destroy_data_keys/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
}

func destroyDataKeys(ctx *fsm.Context, c Due) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	for _, id := range c.Keys {
		if k, ok := dataKeys.Get(ctx, id); ok && k.DestroyAt != 0 && k.DestroyAt <= ctx.Now {
			if err := dropDataKey(ctx, k); err != nil {
				return fsm.Nothing{}, err
			}
		}
	}
	return fsm.Nothing{}, nil
}
