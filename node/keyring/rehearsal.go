package keyring

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"coffer/node/datadir"
	"coffer/node/keystore"
)

// replacedInRehearsal names the secrets with which a test restore could make something that counts outside: checkpoints
// and exports that auditors trust, sessions that production accepts, and withdrawals that the custody signer would sign.
var replacedInRehearsal = []string{keystore.LogKey.Variable, keystore.SnapshotKey.Variable, "AUTH_JWT_SECRET", "VIRTUOZ_SERVICE_KEY"}

// RehearsalSecret returns the secret that a test restore uses in place of a configured one. It returns false on a live node,
// and for a secret that a test restore keeps. The secret is derived from the random id of the test's cluster, so it
// outlasts a restart, and no file or variable can put production's in its place.
func (k *Keyring) RehearsalSecret(variable string) (keystore.Secret, bool) {
	clusterID := k.Dir.Identity.ClusterID
	if !datadir.IsRehearsal(clusterID) || !slices.Contains(replacedInRehearsal, variable) {
		return "", false
	}
	mac := hmac.New(sha256.New, []byte(k.Secrets.JWT))
	mac.Write([]byte(clusterID + "\n" + variable))
	return keystore.Secret(hex.EncodeToString(mac.Sum(nil))), true
}
