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

// SharedSecrets returns a hash of each shared secret. The salt keys it, so that a member without the secrets cannot try guesses.
// The error names the files that cannot be read.
func SharedSecrets(secrets *keystore.Secrets, salt *ledgerchain.Salt) (Shared, error) {
	shared := Shared{}
	held, failures := secrets.Fingerprints()
	for _, v := range variables.FromFiles() {
		value, err := secrets.Named(v.Name)
		failures = errors.Join(failures, err)
		switch v.Compare {
		case variables.ByPresence:
			shared.SetGiven(v.Name, value != "")
		case variables.ByValue:
			sum := salt.BodyHash([]byte("coffer shared value\n" + v.Name + "\n" + string(value)))
			shared[v.Name] = hex.EncodeToString(sum[:16])
		}
	}
	shared[variables.OlderHMACKey] = strings.Join(held.Salts, ",")
	shared["COFFER_DATA_KEY"] = strings.Join(held.DataKeys, ",")
	return shared, failures
}

// ShownName returns the name under which a finding shows a key of Shared. The HMAC key travels between nodes under its older
// name, so that nodes of different releases can compare it.
func ShownName(key string) string {
	if key == variables.OlderHMACKey {
		return variables.HMACKey
	}
	return key
}

// SetGiven notes only whether a variable is set.
func (s Shared) SetGiven(variable string, isGiven bool) {
	s["the use of "+variable] = strconv.FormatBool(isGiven)
}

// Changes lists the names whose values are others in next.
func (s Shared) Changes(next Shared) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s)), func(name string) bool { return s[name] == next[name] })
}
