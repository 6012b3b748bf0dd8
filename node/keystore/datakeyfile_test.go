package keystore

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coffer/http/api/secret"
	"coffer/node/transit"
)

const oldKey, newKey = "an-old-data-key-of-32-characters-or-so", "a-new-data-key-of-32-characters-or-so"

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func noVariables(string) (string, bool) { return "", false }

func keyFileWith(t *testing.T, lookup func(string) (string, bool), text string) *KeyFile {
	t.Helper()
	path := filepath.Join(t.TempDir(), "data")
	if err := os.WriteFile(path, []byte(text+"\n"), 0o400); err != nil {
		t.Fatal(err)
	}
	return must(ReadKeyFile(lookup, path))
}

// written writes a key file, and returns its text with the fingerprints that a node would find in it.
func written(t *testing.T, f *KeyFile) (string, []string) {
	t.Helper()
	if err := f.Write(t.Context()); err != nil {
		t.Fatal(err)
	}
	text := string(must(os.ReadFile(f.Path)))
	plain := must(Unwrap(f.lookup, f.Path, strings.TrimSuffix(text, "\n")))
	return text, must(secret.NewDataKeys(plain)).Fingerprints()
}

func TestAKeyFileKeepsItsOtherKeysAndItsMode(t *testing.T) {
	own, recovery := keyFileWith(t, noVariables, newKey), keyFileWith(t, noVariables, newKey+", "+oldKey)
	mode := must(os.Stat(recovery.Path)).Mode()
	want := slices.Concat([]string{must(own.Add())}, recovery.Fingerprints())
	recovery.Merge(own)
	if _, got := written(t, recovery); !slices.Equal(got, want) {
		t.Errorf("the merged file has %v, want %v", got, want)
	}
	recovery.Remove(want[0])
	recovery.Remove(want[2])
	if text, _ := written(t, recovery); text != newKey+"\n" || must(os.Stat(recovery.Path)).Mode() != mode {
		t.Errorf("the file has %q, or another mode than %v", text, mode)
	}
}

// keyService stands for a transit engine. Its ciphertext is the plaintext in base64.
func keyService(t *testing.T) func(string) (string, bool) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var in struct{ Plaintext, Ciphertext string }
		_ = json.NewDecoder(r.Body).Decode(&in) // The client refuses an empty answer.
		data := map[string]string{"ciphertext": "vault:v1:" + in.Plaintext, "plaintext": strings.TrimPrefix(in.Ciphertext, "vault:v1:")}
		_ = json.NewEncoder(w).Encode(map[string]any{"data": data})
	}))
	t.Cleanup(server.Close)
	variables := map[string]string{transit.URLVariable: server.URL + "/v1/transit", transit.TokenVariable: "token"}
	return func(name string) (string, bool) { return variables[name], variables[name] != "" }
}

func TestAWrappedKeyFileNeverGetsAKeyInClear(t *testing.T) {
	lookup := keyService(t)
	wrap := func(text string) string {
		return must(must(KeyService(lookup)).Wrap(t.Context(), "coffer", []byte(text)))
	}
	for name, text := range map[string]string{"one by one": wrap(newKey) + "," + wrap(oldKey), "together": wrap(newKey + "," + oldKey)} {
		f := keyFileWith(t, lookup, text)
		before := f.Fingerprints()
		want := []string{must(f.Add()), before[0]}
		f.Remove(before[1])
		text, got := written(t, f)
		if !slices.Equal(got, want) || strings.Count(text, transit.Prefix+"coffer:") != 2 {
			t.Errorf("%s: the file has the keys %v in %q, want %v", name, got, text, want)
		}
	}
}

func TestARecoveryFolderKeepsItsFormWhenItGetsAKey(t *testing.T) {
	lookup := keyService(t)
	wrap := func(name, text string) string {
		return must(must(KeyService(lookup)).Wrap(t.Context(), name, []byte(text)))
	}
	plain := newKey + "," + oldKey
	wrapped := func(name string) string { return wrap(name, newKey) + "," + wrap(name, oldKey) }
	for name, c := range map[string]struct{ node, folder, want string }{
		"only the node is wrapped":   {wrapped("node"), oldKey, plain},
		"its keys together":          {wrap("node", plain), oldKey, plain},
		"only the folder is wrapped": {plain, wrap("folder", oldKey), wrapped("folder")},
		"both are wrapped":           {wrapped("node"), wrap("folder", oldKey), wrapped("folder")},
	} {
		folder := keyFileWith(t, lookup, c.folder)
		folder.Merge(keyFileWith(t, lookup, c.node))
		if got, _ := written(t, folder); got != c.want+"\n" {
			t.Errorf("%s: the folder has %q, want %q", name, got, c.want)
		}
	}
}

func TestAPendingKeyStaysFirstInARecoveryFolder(t *testing.T) {
	const pending, inUse, retired = "a-pending-data-key-of-32-characters-or-so", newKey, oldKey
	for name, c := range map[string]struct{ node, want string }{
		"no key is new":        {inUse, pending + "," + inUse},
		"a retired key is new": {inUse + "," + retired, pending + "," + inUse + "," + retired},
	} {
		folder := keyFileWith(t, noVariables, pending+","+inUse)
		folder.Merge(keyFileWith(t, noVariables, c.node))
		if got, _ := written(t, folder); got != c.want+"\n" {
			t.Errorf("%s: the folder has %q, want %q", name, got, c.want)
		}
	}
}
