package setup

import (
	"context"
	"maps"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/http/rail/evm"
	"coffer/node/datadir"
	"coffer/node/keystore"
)

const (
	saltVariable            = "VEILNETX_SALT"
	keyServiceAuthorityFile = "transit-ca.pem"
)

// secret is a variable whose value lies in a file of the folders.
type secret struct {
	variable, file string
	surface        string // the only API that needs it, if there is one
	value          string
	onlyOnNodes    bool
}

// drawn lists the secrets that Make draws. The first three files have the names that the package's own configuration uses.
var drawn = []secret{
	{variable: "AUTH_JWT_SECRET", file: "jwt"},
	{variable: saltVariable, file: "salt"},
	{variable: "COFFER_DATA_KEY", file: "data"},
	{variable: keystore.LogKey.Variable, file: keystore.LogKey.File},
	{variable: keystore.SnapshotKey.Variable, file: keystore.SnapshotKey.File},
	{variable: "ZTIDE_SERVICE_KEY", file: "aevion-service-key", surface: identity.AEVION},
	{variable: "VAULTSPAY_CLIENT_ID", file: "vaultspay-client-id", surface: identity.VaultsPay},
	{variable: "VAULTSPAY_CLIENT_SECRET", file: "vaultspay-client-secret", surface: identity.VaultsPay},
	{variable: "VIRTUOZ_SERVICE_KEY", file: "virtuoz-service-key", surface: identity.VirtuOZ},
	{variable: evm.KeyVariable, file: "chain.key", surface: identity.MyPayVerse},
}

func (s *site) addSecrets(context.Context) error {
	for _, d := range drawn {
		if d.surface == "" || slices.Contains(s.Surfaces, d.surface) {
			d.value = datadir.RandomHex(32)
			s.secrets = append(s.secrets, d)
		}
	}
	for _, variable := range slices.Sorted(maps.Keys(s.StoreCredentials)) {
		name := strings.ToLower(strings.ReplaceAll(variable, "_", "-"))
		s.secrets = append(s.secrets, secret{variable: variable, file: name, value: s.StoreCredentials[variable], onlyOnNodes: true})
	}
	for _, folder := range s.folders() {
		for _, one := range s.secretsOf(folder) {
			s.addSecretFile(folder, one.file, []byte(one.value))
		}
	}
	return nil
}

func (s *site) secretsOf(folder string) []secret {
	return slices.DeleteFunc(slices.Clone(s.secrets), func(one secret) bool { return one.onlyOnNodes && folder == RecoveryFolder })
}

func (s *site) valueOf(variable string) string {
	at := slices.IndexFunc(s.secrets, func(one secret) bool { return one.variable == variable })
	return s.secrets[at].value
}
