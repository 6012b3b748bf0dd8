package node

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
	"coffer/http/rail/evm"
	"coffer/http/secret"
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

const shortestSecret = 32

// SecretsFrom reads the secrets from an environment. Each may also be in a file
// that the variable with _FILE behind its name points to.
func SecretsFrom(lookup func(string) (string, bool)) (Secrets, error) {
	var mistakes []error
	read := func(names ...string) Secret {
		secret, err := readSecret(lookup, names...)
		mistakes = append(mistakes, err)
		return secret
	}
	s := Secrets{
		JWT:      read("AUTH_JWT_SECRET"),
		Salt:     read(saltNames...),
		Data:     read("COFFER_DATA_KEY", "QPAYNET_ENCRYPTION_KEY"),
		Chain:    read(evm.KeyVariable),
		ZTideKey: read("ZTIDE_SERVICE_KEY"),
		lookup:   lookup,
	}
	return s, errors.Join(mistakes...)
}

// named is the secret of a variable; it is empty if nobody has set it. The keys of
// tokens and chains may have been generated.
func (s *Secrets) named(name string) (Secret, error) {
	switch {
	case name == "AUTH_JWT_SECRET":
		return s.JWT, nil
	case name == evm.KeyVariable:
		return s.Chain, nil
	case s.lookup == nil:
		return "", nil
	}
	return readSecret(s.lookup, name)
}

// saltNames are the variables that may hold the chain's salt.
var saltNames = []string{"VEILNETX_SALT", "SHARD_HMAC_SECRET"}

// readSecret is the first of some variables that is set.
func readSecret(lookup func(string) (string, bool), names ...string) (Secret, error) {
	for _, name := range names {
		text, err := lookupSecret(lookup, name)
		if err != nil || text != "" {
			return Secret(text), err
		}
	}
	return "", nil
}

func lookupSecret(lookup func(string) (string, bool), name string) (string, error) {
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

// check says what a mode does not accept. Missing secrets are generated in
// development.
func (s *Secrets) check(mode string) error {
	var mistakes []error
	production := mode == settings.Production
	switch {
	case s.JWT == "" && production:
		mistakes = append(mistakes, errors.New("AUTH_JWT_SECRET is not set: production does not generate it"))
	case s.JWT != "" && len(s.JWT) < shortestSecret:
		mistakes = append(mistakes, fmt.Errorf("AUTH_JWT_SECRET is shorter than %d characters", shortestSecret))
	case production && strings.HasPrefix(string(s.JWT), "dev-"):
		mistakes = append(mistakes, errors.New("AUTH_JWT_SECRET starts with dev-: it is not for production"))
	}
	switch {
	case s.Salt == "" && production:
		mistakes = append(mistakes, errors.New("VEILNETX_SALT is not set: production does not generate it"))
	case s.Salt != "" && len(s.Salt) < shortestSecret:
		mistakes = append(mistakes, fmt.Errorf("VEILNETX_SALT is shorter than %d bytes", shortestSecret))
	default:
		if _, err := keyRing(s.Salt); err != nil {
			mistakes = append(mistakes, fmt.Errorf("VEILNETX_SALT: %w", err))
		}
	}
	if s.Data == "" && production {
		mistakes = append(mistakes, errors.New("COFFER_DATA_KEY is not set: production does not generate it"))
	} else if s.Data != "" {
		if _, err := secret.NewDataKeys(string(s.Data)); err != nil {
			mistakes = append(mistakes, fmt.Errorf("COFFER_DATA_KEY: %w", err))
		}
	}
	if _, err := evm.NewKeys(string(s.Chain)); err != nil && s.Chain != "" {
		mistakes = append(mistakes, fmt.Errorf("%s: %w", evm.KeyVariable, err))
	}
	if s.ZTideKey != "" && len(s.ZTideKey) < shortestSecret && production {
		mistakes = append(mistakes, fmt.Errorf("ZTIDE_SERVICE_KEY is shorter than %d characters", shortestSecret))
	}
	return errors.Join(mistakes...)
}

const (
	tokenKeyFile = "jwt.key"
	saltFile     = "chain.salt"
	dataKeyFile  = "data.key"
)

// generate fills in what development may make up, from files under the data
// directory that survive a restart. It returns the files it has made. Salt and data
// key are made for a new directory only: nothing goes on under other ones.
func (s *Secrets) generate(dir string) (made []string, err error) {
	_, err = os.Stat(filepath.Join(dir, stateFile))
	fresh := errors.Is(err, os.ErrNotExist)
	for _, kept := range []struct {
		name, variable string
		text           *Secret
		make           bool
	}{
		{tokenKeyFile, "AUTH_JWT_SECRET", &s.JWT, true}, {saltFile, "VEILNETX_SALT", &s.Salt, fresh}, {dataKeyFile, "COFFER_DATA_KEY", &s.Data, fresh},
	} {
		if *kept.text != "" {
			continue
		}
		path := filepath.Join(dir, secretsDir, kept.name)
		*kept.text, err = storedSecret(path)
		if err != nil {
			return made, err
		}
		if *kept.text != "" {
			continue
		}
		if !kept.make {
			return made, refused("%s has a state already: %s is not set and there is no %s", dir, kept.variable, path)
		}
		if *kept.text, err = makeSecret(path); err != nil {
			return made, err
		}
		made = append(made, path)
	}
	return made, nil
}

// storedSecret reads a secret from its file; it is empty if there is none.
func storedSecret(path string) (Secret, error) {
	text, err := os.ReadFile(path)
	if errors.Is(err, os.ErrNotExist) {
		return "", nil
	}
	if err != nil {
		return "", fmt.Errorf("read secret: %w", err)
	}
	secret := Secret(strings.TrimSuffix(string(text), "\n"))
	if len(secret) < shortestSecret {
		return "", refused("%s is damaged: it is shorter than %d characters", path, shortestSecret)
	}
	return secret, nil
}

// keepSecrets stores what the first node of a cluster has made up.
func (d *dataDir) keepSecrets(shared joinSecrets) error {
	if err := makeDir(d.file(secretsDir)); err != nil {
		return fmt.Errorf("make secrets: %w", err)
	}
	for name, text := range map[string]string{tokenKeyFile: shared.JWT, saltFile: shared.Salt, dataKeyFile: shared.Data, logKey.file: shared.LogKey, snapshotKey.file: shared.SnapshotKey} {
		if text == "" {
			continue
		}
		if err := osfile.WriteDurably(d.file(filepath.Join(secretsDir, name)), []byte(text+"\n")); err != nil {
			return err
		}
	}
	return nil
}

func makeSecret(path string) (Secret, error) {
	var random [32]byte
	// crypto/rand never fails: the runtime stops the program instead.
	_, _ = rand.Read(random[:])
	secret := Secret(base64.RawURLEncoding.EncodeToString(random[:]))
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return "", fmt.Errorf("make secret: %w", err)
	}
	return secret, osfile.WriteDurably(path, []byte(secret+"\n"))
}

// deriveSecret makes up a secret for development, the same on all nodes and at each start.
func (n *Node) deriveSecret(name string) string {
	sum := n.salt.BodyHash([]byte(name + "\n" + string(n.config.Secrets.JWT)))
	text := base64.RawURLEncoding.EncodeToString(sum[:])
	n.showSecret(name, text)
	return text
}

// showSecret writes a secret to a file for the developer; no node reads it.
func (n *Node) showSecret(name, text string) {
	path := n.dir.file(filepath.Join(secretsDir, strings.ToLower(name)))
	if n.config.Terminal == nil {
		return
	}
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text+"\n"), 0o600)); err != nil {
		n.logger.Warn("a secret for development cannot be written", "name", name, "err", err)
		return
	}
	fmt.Fprintf(n.config.Terminal, "# %s lies in %s\n", name, path)
}
