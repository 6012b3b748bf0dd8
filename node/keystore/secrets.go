package keystore

import (
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"coffer/fsm/settings"
	"coffer/http/api/secret"
	"coffer/http/service/evm"
	"coffer/ledgerchain"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/variables"
	"coffer/store/osfile"
)

// Secrets are the keys of this node. They come from the environment or from
// key files and never enter log, state or metrics.
type Secrets struct {
	JWT      Secret // signs session tokens; equal on all nodes
	Salt     Secret // of the chain; equal on all nodes
	Data     Secret // data keys, the newest first; equal on all nodes
	Chain    Secret // master keys of hot wallets, the newest first; equal on all nodes
	ZTideKey Secret // service key of reputation events; empty matches nothing
	PIISalt  Secret // hides IP addresses, so no node starts if its file cannot be read

	lookup func(string) (string, bool) // where all others are; nil for none
}

// Secret is a text that prints as nothing.
type Secret string

// String hides the secret.
func (Secret) String() string { return "[secret]" }

// GoString hides the secret.
func (Secret) GoString() string { return "[secret]" }

// LogValue hides the secret.
func (Secret) LogValue() slog.Value { return slog.StringValue("[secret]") }

// MarshalText hides the secret from encoders.
func (Secret) MarshalText() ([]byte, error) { return []byte("[secret]"), nil }

// ShortestSecret is the least length of a secret, in bytes.
const ShortestSecret = 32

// SecretsFrom reads the secrets from an environment. Each may also be in a file
// that the variable with _FILE behind its name points to.
func SecretsFrom(lookup func(string) (string, bool)) (Secrets, error) {
	var mistakes []error
	read := func(names ...string) Secret {
		secret, err := ReadSecret(lookup, names...)
		mistakes = append(mistakes, err)
		return secret
	}
	salt, err := ReadSalt(lookup)
	mistakes = append(mistakes, err)
	s := Secrets{
		JWT:      read("AUTH_JWT_SECRET"),
		Salt:     salt,
		Data:     read("COFFER_DATA_KEY", "QPAYNET_ENCRYPTION_KEY"),
		Chain:    read(evm.KeyVariable),
		ZTideKey: read("ZTIDE_SERVICE_KEY"),
		PIISalt:  read("QPAYNET_PII_SALT"),
		lookup:   lookup,
	}
	return s, errors.Join(mistakes...)
}

// Named is the secret of a variable; it is empty if nobody has set it. The keys of
// tokens and chains may have been generated.
func (s *Secrets) Named(name string) (Secret, error) {
	switch {
	case name == "AUTH_JWT_SECRET":
		return s.JWT, nil
	case name == evm.KeyVariable:
		return s.Chain, nil
	case s.lookup == nil:
		return "", nil
	}
	return ReadSecret(s.lookup, name)
}

// Parse returns the keys with which a node opens its state.
func (s *Secrets) Parse() (first *ledgerchain.Salt, salts *ledgerchain.KeyRing, given *secret.DataKeys, err error) {
	first, salts, err = ParseSalts(s.Salt)
	if err == nil {
		given, err = secret.NewDataKeys(string(s.Data))
	}
	return first, salts, given, err
}

// ReadSalt reads the HMAC key of the hash chain from whichever of its variables is set. It refuses different keys under the
// two present names, because it cannot know which one the chain needs.
func ReadSalt(lookup func(string) (string, bool)) (Secret, error) {
	salt, err := ReadSecret(lookup, variables.HMACKey, variables.OlderHMACKey, "SHARD_HMAC_SECRET")
	if err != nil {
		return salt, err
	}
	older, err := ReadSecret(lookup, variables.OlderHMACKey)
	if err == nil && older != "" && older != salt {
		err = exit.Usage{Err: variables.TwoValues(variables.HMACKey, variables.OlderHMACKey)}
	}
	return salt, err
}

// ReadSecret is the first of some variables that is set.
func ReadSecret(lookup func(string) (string, bool), names ...string) (Secret, error) {
	for _, name := range names {
		text, err := LookupSecret(lookup, name)
		if err != nil || text != "" {
			return Secret(text), err
		}
	}
	return "", nil
}

// LookupSecret reads a secret from its variable, or from the file that NAME_FILE names. It
// unwraps one that a key service has wrapped.
func LookupSecret(lookup func(string) (string, bool), name string) (string, error) {
	return readAndUnwrap(lookup, name, func() (string, error) { return lookupAsGiven(lookup, name) })
}

func lookupAsGiven(lookup func(string) (string, bool), name string) (string, error) {
	if text, ok := lookup(name); ok && text != "" {
		return text, nil
	}
	path, ok := lookup(name + "_FILE")
	if !ok || path == "" {
		return "", nil
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return "", fmt.Errorf("%s_FILE: %w", name, err)
	}
	return strings.TrimSuffix(string(text), "\n"), nil
}

// ErrNotSet follows the name of a secret that production needs.
var ErrNotSet = errors.New("is not set, and coffer serve does not generate this required secret")

// Check says what a mode does not accept. Missing secrets are generated in
// development.
func (s *Secrets) Check(mode string) error {
	var mistakes []error
	production := mode == settings.Production
	switch {
	case s.JWT == "" && production:
		mistakes = append(mistakes, fmt.Errorf("AUTH_JWT_SECRET %w", ErrNotSet))
	case s.JWT != "" && len(s.JWT) < ShortestSecret:
		mistakes = append(mistakes, fmt.Errorf("AUTH_JWT_SECRET is shorter than %d characters", ShortestSecret))
	case production && strings.HasPrefix(string(s.JWT), "dev-"):
		mistakes = append(mistakes, errors.New("AUTH_JWT_SECRET starts with dev-, which marks a secret for development: use a new random secret in production"))
	}
	switch {
	case s.Salt == "" && production:
		mistakes = append(mistakes, fmt.Errorf("COFFER_HMAC_KEY %w", ErrNotSet))
	case s.Salt != "" && len(s.Salt) < ShortestSecret:
		mistakes = append(mistakes, fmt.Errorf("COFFER_HMAC_KEY is shorter than %d bytes", ShortestSecret))
	default:
		if _, err := KeyRing(s.Salt); err != nil {
			mistakes = append(mistakes, fmt.Errorf("COFFER_HMAC_KEY: %w", err))
		}
	}
	if s.Data == "" && production {
		mistakes = append(mistakes, fmt.Errorf("COFFER_DATA_KEY %w", ErrNotSet))
	} else if s.Data != "" {
		if _, err := secret.NewDataKeys(string(s.Data)); err != nil {
			mistakes = append(mistakes, fmt.Errorf("COFFER_DATA_KEY: %w", err))
		}
	}
	if _, err := evm.NewKeys(string(s.Chain)); err != nil && s.Chain != "" {
		mistakes = append(mistakes, fmt.Errorf("%s: %w", evm.KeyVariable, err))
	}
	if s.ZTideKey != "" && len(s.ZTideKey) < ShortestSecret && production {
		mistakes = append(mistakes, fmt.Errorf("ZTIDE_SERVICE_KEY is shorter than %d characters", ShortestSecret))
	}
	return errors.Join(mistakes...)
}

// The files in which a node keeps the secrets that it has generated.
const (
	TokenKeyFile = "jwt.key"
	SaltFile     = "chain.salt"
	DataKeyFile  = "data.key"
)

// Generate fills in what development may make up, from files under the data
// directory that survive a restart. It returns the files it has made. Salt and data
// key are made for a new directory only: nothing goes on under other ones.
func (s *Secrets) Generate(dir string) (made []string, err error) {
	_, err = os.Stat(filepath.Join(dir, datadir.StateFile))
	fresh := errors.Is(err, os.ErrNotExist)
	for _, kept := range []struct {
		name, variable string
		text           *Secret
		make           bool
	}{
		{TokenKeyFile, "AUTH_JWT_SECRET", &s.JWT, true}, {SaltFile, "COFFER_HMAC_KEY", &s.Salt, fresh}, {DataKeyFile, "COFFER_DATA_KEY", &s.Data, fresh},
	} {
		if *kept.text != "" {
			continue
		}
		path := filepath.Join(dir, datadir.SecretsDir, kept.name)
		*kept.text, err = StoredSecret(path)
		if err != nil {
			return made, err
		}
		if *kept.text != "" {
			continue
		}
		if !kept.make {
			return made, exit.Refused("%s already holds data, but the secret for that data is missing: %s is not set and there is no %s; set the variable, or put the file back", dir, kept.variable, path)
		}
		if *kept.text, err = MakeSecret(path); err != nil {
			return made, err
		}
		made = append(made, path)
	}
	return made, nil
}

// StoredSecret reads a secret from its file; it is empty if there is none.
func StoredSecret(path string) (Secret, error) {
	_, err := os.Stat(path)
	if errors.Is(err, os.ErrNotExist) {
		return "", nil
	}
	plain, err := readAndUnwrap(os.LookupEnv, path, func() (string, error) {
		text, err := os.ReadFile(path)
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return "", fmt.Errorf("read secret: %w", err)
		}
		return strings.TrimSuffix(string(text), "\n"), nil
	})
	if err != nil {
		return "", err
	}
	secret := Secret(plain)
	if len(secret) < ShortestSecret {
		return "", exit.Refused("%s is damaged: the secret in it is shorter than %d characters; put back an intact copy of the file", path, ShortestSecret)
	}
	return secret, nil
}

// KeepSecrets stores what the first node of a cluster has made up.
func KeepSecrets(d *datadir.DataDir, shared JoinSecrets) error {
	if err := datadir.MakeDir(d.File(datadir.SecretsDir)); err != nil {
		return fmt.Errorf("make secrets: %w", err)
	}
	for name, text := range map[string]string{TokenKeyFile: shared.JWT, SaltFile: shared.Salt, DataKeyFile: shared.Data, LogKey.File: shared.LogKey, SnapshotKey.File: shared.SnapshotKey, sealedKeysFile: shared.SealedKeys} {
		if text == "" {
			continue
		}
		if err := osfile.WriteDurably(d.File(filepath.Join(datadir.SecretsDir, name)), []byte(text+"\n")); err != nil {
			return err
		}
	}
	return nil
}

// MakeSecret generates a secret and writes it to a file.
func MakeSecret(path string) (Secret, error) {
	var random [32]byte
	// crypto/rand never fails: the runtime stops the program instead.
	_, _ = rand.Read(random[:])
	secret := Secret(base64.RawURLEncoding.EncodeToString(random[:]))
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return "", fmt.Errorf("make secret: %w", err)
	}
	return secret, osfile.WriteDurably(path, []byte(secret+"\n"))
}
