package setup

import (
	"context"
	"maps"
	"slices"
	"strings"

	"coffer/node/datadir"
	"coffer/node/variables"
)

const (
	saltVariable            = variables.HMACKey
	keyServiceAuthorityFile = "transit-ca.pem"
)

// secret is a variable whose value lies in a file of the folders.
type secret struct {
	variable, file string
	value          string
	onlyOnNodes    bool
}

func (s *site) addSecrets(context.Context) error {
	for _, v := range variables.For(s.Surfaces) {
		if v.File != "" {
			s.secrets = append(s.secrets, secret{variable: v.Name, file: v.File, value: datadir.RandomHex(32)})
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
