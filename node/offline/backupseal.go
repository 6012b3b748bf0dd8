package offline

import (
	"errors"

	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/http/api/secret"
	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/store"
)

// BackupPolicy decides how the backups of a node are encrypted.
type BackupPolicy struct {
	Configured []string         // COFFER_BACKUP_RECIPIENT
	Given      *secret.DataKeys // may be nil
	// IsProduction counts beside the mode in the state, which a new cluster has not recorded yet.
	IsProduction bool
}

// SealOf returns the seal for a backup of a state. What the order asks for comes first, then a configured recipient, and then
// the data key that is current in the state. A developer's backup needs no key, because that lies in the data directory.
func (p BackupPolicy) SealOf(state store.Reader, order admin.BackupOrder) (envelope.Seal, error) {
	p.IsProduction = p.IsProduction || settings.Mode.Of(state) == settings.Production
	current := ""
	for _, key := range identity.KeyVersions(state) {
		current = key.Fingerprint
	}
	return p.seal(store.VersionOf(state), current, order)
}

// seal takes the newest given key if current is empty.
func (p BackupPolicy) seal(version uint32, current string, order admin.BackupOrder) (envelope.Seal, error) {
	switch {
	case len(order.Recipients) > 0 || order.Unencrypted || legacyEncryptsOnlyOnRequest(version):
		return envelope.Seal{Recipients: order.Recipients}, nil
	case len(p.Configured) > 0 || !p.IsProduction:
		return envelope.Seal{Recipients: p.Configured}, nil
	case p.Given == nil:
		return envelope.Seal{}, exit.Usage{Err: errors.New("a backup of production is encrypted under the data key, and COFFER_DATA_KEY is not set: " +
			"give --config with the node's file environment, or choose --recipient or --unencrypted")}
	case current == "":
		current = p.Given.Newest()
	case !p.Given.Has(current):
		return envelope.Seal{}, exit.Refused("a backup is encrypted under the current data key, which has the fingerprint %s and is missing from COFFER_DATA_KEY: add that key after a comma", current)
	}
	return envelope.Seal{DataKey: current, Given: p.Given}, nil
}
