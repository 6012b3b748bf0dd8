package findings

import (
	"encoding/hex"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"coffer/ledgerchain"
	"coffer/node/keystore"
	"coffer/node/variables"
)

// Shared has what must be equal on all nodes, by the name under which operators know it.
type Shared map[string]string

// A variable of a group with secrets must be equal on all nodes, unless its name begins with one of these.
var (
	// onlySet may have any value, but a leader without one could not do the work of the others.
	onlySet = []string{"SMTP_HOST", "COFFER_LINK_"}
	// notCompared are a machine's own way out, the older names of other secrets, and the signing keys, which the state names.
	notCompared = []string{
		"SMTP_", "COFFER_PROXY", "COFFER_NO_PROXY", "AWS_", "COFFER_TRANSIT_", "SHARD_HMAC_SECRET", "QPAYNET_ENCRYPTION_KEY",
		keystore.LogKey.Variable, keystore.SnapshotKey.Variable,
	}
)

// SharedSecrets returns a hash of each shared secret. The salt keys it, so that a member without the secrets cannot try guesses.
// The error names the files that cannot be read.
func SharedSecrets(secrets *keystore.Secrets, salt *ledgerchain.Salt) (Shared, error) {
	shared := Shared{}
	held, failures := secrets.Fingerprints()
	for _, name := range variables.FromFiles() {
		value, err := secrets.Named(name)
		failures = errors.Join(failures, err)
		begins := func(prefix string) bool { return strings.HasPrefix(name, prefix) }
		switch {
		case slices.ContainsFunc(onlySet, begins):
			shared.SetGiven(name, value != "")
		case !slices.ContainsFunc(notCompared, begins):
			sum := salt.BodyHash([]byte("coffer shared value\n" + name + "\n" + string(value)))
			shared[name] = hex.EncodeToString(sum[:16])
		}
	}
	shared["VEILNETX_SALT"] = strings.Join(held.Salts, ",")
	shared["COFFER_DATA_KEY"] = strings.Join(held.DataKeys, ",")
	return shared, failures
}

// SetGiven notes only whether a variable is set.
func (s Shared) SetGiven(variable string, isGiven bool) {
	s["the use of "+variable] = strconv.FormatBool(isGiven)
}

// Changes lists the names whose values are others in next.
func (s Shared) Changes(next Shared) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s)), func(name string) bool { return s[name] == next[name] })
}
