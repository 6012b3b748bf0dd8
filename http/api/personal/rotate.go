package personal

import (
	"coffer/fsm/identity"
	"coffer/http/api/secret"
	"coffer/store"
)

// First is what gives an appliance its first version, with a data key of its own.
func (k *Keys) First() (identity.NewVersion, error) {
	key, err := secret.NewKey()
	if err != nil {
		return identity.NewVersion{}, err
	}
	first := identity.KeyVersion{Number: 1, Fingerprint: k.Given.Newest()}
	wrapped, err := k.wrap(key, first)
	return identity.NewVersion{Fingerprint: first.Fingerprint, Own: wrapped}, err
}

// Rewrap wraps data keys of older versions by the one in use, at most so many.
func (k *Keys) Rewrap(v *store.View, most int) ([]identity.WrappedKey, error) {
	versions := identity.KeyVersions(v)
	var rewrapped []identity.WrappedKey
	for _, old := range versions[:max(0, len(versions)-1)] {
		for _, row := range identity.DataKeysUnder(v, old.Number) {
			if len(rewrapped) == most {
				return rewrapped, nil
			}
			key, err := k.unwrap(v, row)
			if err != nil {
				return nil, err
			}
			wrapped, err := k.wrap(key, versions[len(versions)-1])
			if err != nil {
				return nil, err
			}
			rewrapped = append(rewrapped, wrapped)
		}
	}
	return rewrapped, nil
}
