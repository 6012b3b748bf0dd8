package bankcopy

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"coffer/http/api/secret"
)

const oldKey, newKey = "an-old-data-key-of-32-characters-or-so", "a-new-data-key-of-32-characters-or-so"

var statement = strings.Repeat("Wilhelmina Sample;DE89370400440532013000\n", 3000) // It has two chunks.

func keysOf(t testing.TB, text string) *secret.DataKeys {
	keys, err := secret.NewDataKeys(text)
	if err != nil {
		t.Fatal(err)
	}
	return keys
}

func encrypted(t testing.TB, text string) []byte {
	keys := keysOf(t, oldKey)
	var file bytes.Buffer
	err := Write(&file, keys, keys.Newest(), func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func read(file io.Reader, keys *secret.DataKeys) (string, error) {
	content, err := Open(file, keys)
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(content)
	return string(text), err
}

func TestAnyGivenKeyOpensItsCopyAndAPlainFilePasses(t *testing.T) {
	file := encrypted(t, statement)
	if bytes.Contains(file, []byte("Wilhelmina")) || KeyOf(file[:HeadBytes]) != keysOf(t, oldKey).Newest() {
		t.Fatalf("the copy begins with %q", file[:200])
	}
	for _, given := range []string{oldKey, newKey + "," + oldKey, oldKey + "," + newKey} {
		for want, file := range map[string][]byte{statement: file, "": encrypted(t, ""), "plain": []byte("plain")} {
			if got, err := read(bytes.NewReader(file), keysOf(t, given)); err != nil || got != want {
				t.Errorf("read %d bytes of %d: %v", len(got), len(want), err)
			}
		}
	}
}

func TestAnErrorSaysWhetherCopyKeyOrDiskIsAtFault(t *testing.T) {
	file := encrypted(t, statement)
	errDisk := errors.New("the disk has failed")
	for name, c := range map[string]struct {
		file io.Reader
		key  string
		want error
	}{
		"another key":    {bytes.NewReader(file), newKey, ErrKeyMissing},
		"a cut header":   {bytes.NewReader(file[:80]), oldKey, ErrDamaged},
		"a cut body":     {bytes.NewReader(file[:len(file)-1]), oldKey, ErrDamaged},
		"a failing disk": {io.MultiReader(bytes.NewReader(file[:70_000]), iotest.ErrReader(errDisk)), oldKey, errDisk},
	} {
		if _, err := read(c.file, keysOf(t, c.key)); !errors.Is(err, c.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func FuzzOpen(f *testing.F) {
	f.Add(encrypted(f, "text"))
	f.Add([]byte("age-encryption.org/v1\n"))
	keys := keysOf(f, oldKey)
	f.Fuzz(func(t *testing.T, file []byte) {
		got, err := read(bytes.NewReader(file), keys)
		want := "text"
		if KeyOf(file) == "" {
			want = string(file)
		}
		if !IsUnreadable(err) && (err != nil || got != want) {
			t.Errorf("read %q, %v", got, err)
		}
	})
}
