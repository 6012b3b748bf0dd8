package keystore

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coffer/http/api/secret"
	"coffer/node/datadir"
	"coffer/node/transit"
	"coffer/store/osfile"
)

// KeyFile is a file of data keys, as COFFER_DATA_KEY_FILE names it. Its changes take effect with Write.
type KeyFile struct {
	Path   string
	keys   []fileKey // the newest first
	lookup func(string) (string, bool)
}

// fileKey is one key of a KeyFile.
type fileKey struct {
	fingerprint string
	plain       Secret
	wrapWith    string // the name of the key service's key; empty for a key in clear
	text        Secret // as the file has it; empty if Write has to make it
}

// ReadKeyFile reads a file of data keys. The variables name the key service, which it asks for wrapped keys.
func ReadKeyFile(lookup func(string) (string, bool), path string) (*KeyFile, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	f := &KeyFile{Path: path, lookup: lookup}
	for written := range strings.SplitSeq(string(content), ",") {
		written = strings.TrimSpace(written)
		plain, err := Unwrap(lookup, path, written)
		if err != nil {
			return nil, err
		}
		for key := range strings.SplitSeq(plain, ",") {
			fingerprint, err := fingerprintOf(key)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", path, err)
			}
			k := fileKey{fingerprint: fingerprint, plain: Secret(strings.TrimSpace(key)), wrapWith: wrappingKeyOf(written)}
			if key == plain { // Otherwise several keys were wrapped together, and are wrapped one by one from now on.
				k.text = Secret(written)
			}
			f.keys = append(f.keys, k)
		}
	}
	return f, nil
}

func fingerprintOf(key string) (string, error) {
	keys, err := secret.NewDataKeys(key)
	if err != nil {
		return "", err
	}
	return keys.Newest(), nil
}

// wrappingKeyOf returns the name of the key service's key in a wrapped line, and nothing for any other text.
func wrappingKeyOf(written string) string {
	rest, isWrapped := strings.CutPrefix(strings.TrimPrefix(written, "\ufeff"), transit.Prefix)
	if !isWrapped {
		return ""
	}
	name, _, _ := strings.Cut(rest, ":")
	return name
}

// Fingerprints returns those of all keys, the newest first.
func (f *KeyFile) Fingerprints() (all []string) {
	for _, k := range f.keys {
		all = append(all, k.fingerprint)
	}
	return all
}

// Add puts a random key first, and returns its fingerprint. The key is wrapped if the first key so far is.
func (f *KeyFile) Add() (string, error) {
	key := datadir.RandomHex(32)
	fingerprint, err := fingerprintOf(key)
	if err != nil {
		return "", err
	}
	f.insert(0, fingerprint, Secret(key))
	return fingerprint, nil
}

// insert adds a key in the form of the file's first one, which is wrapped or in clear.
func (f *KeyFile) insert(position int, fingerprint string, plain Secret) {
	f.keys = slices.Insert(f.keys, position, fileKey{fingerprint: fingerprint, plain: plain, wrapWith: f.keys[0].wrapWith})
}

// Merge adds the keys that only another file has, in this file's form. Each follows the key that it follows there, or else
// comes first. The keys of this file keep their text and their order, which tells a pending key from a retired one.
func (f *KeyFile) Merge(other *KeyFile) {
	next := 0
	for _, k := range other.keys {
		position := slices.Index(f.Fingerprints(), k.fingerprint)
		if position < 0 {
			position = next
			f.insert(position, k.fingerprint, k.plain)
		}
		next = position + 1
	}
}

// Remove takes out the key of a fingerprint.
func (f *KeyFile) Remove(fingerprint string) {
	f.keys = slices.DeleteFunc(f.keys, func(k fileKey) bool { return k.fingerprint == fingerprint })
}

// Write replaces the file in one step. It keeps the file's owner and mode, and follows a symbolic link.
func (f *KeyFile) Write(ctx context.Context) error {
	var texts []string
	for _, k := range f.keys {
		text, err := f.written(ctx, k)
		if err != nil {
			return err
		}
		texts = append(texts, text)
	}
	path, err := filepath.EvalSymlinks(f.Path)
	if err == nil {
		err = replaceAlike(path, strings.Join(texts, ",")+"\n")
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", f.Path, err)
	}
	return nil
}

func (f *KeyFile) written(ctx context.Context, k fileKey) (string, error) {
	if k.text != "" {
		return string(k.text), nil
	}
	if k.wrapWith == "" {
		return string(k.plain), nil
	}
	service, err := KeyService(f.lookup)
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(ctx, transit.CallTimeout)
	defer cancel()
	return service.Wrap(ctx, k.wrapWith, []byte(k.plain))
}

// replaceAlike gives the new file its owner before its name, so that no crash leaves a node with a file that it may not read.
func replaceAlike(path, content string) error {
	before, err := os.Stat(path)
	if err != nil {
		return err
	}
	file, err := os.CreateTemp(filepath.Dir(path), ".coffer-*"+osfile.Unfinished)
	if err != nil {
		return err
	}
	_, err = file.WriteString(content)
	err = errors.Join(err, makeAlike(file, before), file.Sync(), file.Close())
	if err == nil {
		err = os.Rename(file.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(file.Name()))
	}
	return osfile.SyncDir(filepath.Dir(path))
}

func makeAlike(file *os.File, model fs.FileInfo) error {
	info, err := file.Stat()
	if err != nil {
		return err
	}
	has, wants := osfile.OwnershipOf(info), osfile.OwnershipOf(model)
	if has.User != wants.User || has.Group != wants.Group {
		err = file.Chown(wants.User, wants.Group)
	}
	return errors.Join(err, file.Chmod(model.Mode().Perm()))
}

// OnlyDataKey returns the data key of a fingerprint without the others, as a recovery folder has it once those are destroyed.
func (s *Secrets) OnlyDataKey(fingerprint string) (*secret.DataKeys, error) {
	for key := range strings.SplitSeq(string(s.Data), ",") {
		alone, err := secret.NewDataKeys(key)
		if err == nil && alone.Newest() == fingerprint {
			return alone, nil
		}
	}
	return nil, fmt.Errorf("%w: %s", secret.ErrDataKey, fingerprint)
}
