package witness

import (
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"coffer/ledgerchain"
	"coffer/store/osfile"
)

// The two files of a witness.
const (
	keyFile   = "witness.key" // the Ed25519 seed in hexadecimal digits
	stateFile = "state.json"
)

// Init makes a witness with a new key in a new or empty directory, and returns the public key.
func Init(dir, name string) (key string, err error) {
	if ledgerchain.CheckLedgerID(name) != nil || strings.Contains(name, ",") {
		return "", fmt.Errorf("the witness name %q is not valid: use 1 to 200 bytes, without spaces, commas or +", name)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}
	if files, err := os.ReadDir(dir); err != nil || len(files) > 0 {
		return "", errors.Join(fmt.Errorf("%s is not an empty directory; a new witness needs a new or empty one", dir), err)
	}
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		return "", err
	}
	if err := osfile.WriteDurably(filepath.Join(dir, keyFile), fmt.Appendf(nil, "%x\n", private.Seed())); err != nil {
		return "", err
	}
	state := State{Key: ledgerchain.CosignatureVerifierKey(name, public), Logs: map[string]*Log{}}
	return state.Key, state.write(dir)
}

// Open takes the directory of a witness for this process alone: two could cosign two histories.
func Open(dir string) (*Witness, error) {
	file, err := os.Open(filepath.Join(dir, keyFile))
	if err != nil {
		return nil, fmt.Errorf("%w; check the directory, or create a witness with coffer witness init", err)
	}
	w := &Witness{dir: dir, lock: file}
	if err := w.load(); err != nil {
		return nil, errors.Join(fmt.Errorf("open the witness in %s: %w", dir, err), file.Close())
	}
	return w, nil
}

// Close leaves the directory to others.
func (w *Witness) Close() error { return osfile.Release(w.lock) }

func (w *Witness) load() error {
	if err := osfile.Lock(w.lock); err != nil {
		return err
	}
	private, err := readKey(w.lock)
	if err != nil {
		return err
	}
	state, err := ReadState(w.dir)
	if err != nil {
		return err
	}
	name, _, _ := strings.Cut(state.Key, "+")
	if state.Key != ledgerchain.CosignatureVerifierKey(name, private.Public().(ed25519.PublicKey)) {
		return fmt.Errorf("the witness's %s was written with another key than the one in %s; put back the two files that belong together", stateFile, keyFile)
	}
	w.signer, err = ledgerchain.NewCosigner(name, private)
	return err
}

func readKey(file *os.File) (ed25519.PrivateKey, error) {
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}
	if info.Mode().Perm()&0o077 != 0 && runtime.GOOS != "windows" {
		return nil, fmt.Errorf("the key file %s is accessible to other users: run chmod 600 on it", keyFile)
	}
	text, err := io.ReadAll(io.LimitReader(file, 4*ed25519.SeedSize))
	if err != nil {
		return nil, err
	}
	seed, err := hex.DecodeString(strings.TrimSpace(string(text)))
	if err != nil || len(seed) != ed25519.SeedSize {
		return nil, fmt.Errorf("the witness's key file %s is damaged; put back an intact copy", keyFile)
	}
	return ed25519.NewKeyFromSeed(seed), nil
}
