package envelope

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"

	"coffer/http/api/secret"
	"coffer/snapshot"
)

const (
	oldKey  = "the-old-data-key-of-these-tests-0123456789"
	newKey  = "the-new-data-key-of-these-tests-0123456789"
	content = "customers:ann has 100.00"
)

func dataKeys(t testing.TB, keys ...string) *secret.DataKeys {
	t.Helper()
	given, err := secret.NewDataKeys(strings.Join(keys, ","))
	if err != nil {
		t.Fatal(err)
	}
	return given
}

func underOldKey(t testing.TB) Seal {
	return Seal{DataKey: dataKeys(t, oldKey).Newest(), Given: dataKeys(t, newKey, oldKey)}
}

func sealed(t testing.TB, seal Seal) []byte {
	t.Helper()
	var file bytes.Buffer
	err := seal.Write(&file, func(to io.Writer) error {
		_, err := io.WriteString(to, content)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func opened(keys Keys, file []byte) (string, Label, error) {
	stream, label, err := keys.Open(bytes.NewReader(file))
	if err != nil {
		return "", label, err
	}
	text, err := io.ReadAll(stream)
	return string(text), label, err
}

func TestAFileOpensWithItsDataKeyAnywhereInTheList(t *testing.T) {
	seal := underOldKey(t)
	file := sealed(t, seal)
	if bytes.Contains(file, []byte(content)) {
		t.Error("the file shows its content")
	}
	for _, keys := range [][]string{{oldKey}, {newKey, oldKey}, {oldKey, newKey}} {
		text, label, err := opened(Keys{Data: dataKeys(t, keys...)}, file)
		if text != content || label != (Label{true, seal.DataKey}) || err != nil {
			t.Errorf("with %d keys: %q, %+v, %v", len(keys), text, label, err)
		}
	}
}

func TestAFileNamesTheDataKeyThatIsLacking(t *testing.T) {
	seal := underOldKey(t)
	for name, keys := range map[string]Keys{"no key": {}, "another key": {Data: dataKeys(t, newKey)}} {
		_, label, err := opened(keys, sealed(t, seal))
		missing, isMissing := errors.AsType[*MissingKeyError](err)
		if !isMissing || missing.Needed != seal.DataKey || !strings.Contains(err.Error(), seal.DataKey) || !label.Encrypted {
			t.Errorf("%s: %+v, %v", name, label, err)
		}
	}
}

func TestOnlyItsRecipientOpensAFile(t *testing.T) {
	own, recipient, errOwn := GenerateKey()
	other, _, errOther := GenerateKey()
	if err := errors.Join(errOwn, errOther); err != nil {
		t.Fatal(err)
	}
	file := sealed(t, Seal{Recipients: []string{recipient}})
	for name, c := range map[string]struct {
		keys Keys
		want error
	}{
		"its key":      {Keys{Secrets: []string{other, own}}, nil},
		"the data key": {Keys{Data: dataKeys(t, oldKey)}, ErrEncrypted},
		"another key":  {Keys{Secrets: []string{other}}, ErrWrongKey},
		"no key":       {Keys{Secrets: []string{"AGE-SECRET-KEY-1BROKEN"}}, errNoSecretKey},
	} {
		text, label, err := opened(c.keys, file)
		if !errors.Is(err, c.want) || LacksKey(err) != (c.want != nil) || (text == content) != (c.want == nil) || label != (Label{Encrypted: true}) {
			t.Errorf("%s: %q, %+v, %v", name, text, label, err)
		}
	}
}

func TestDamageIsNeverTakenForAWrongKey(t *testing.T) {
	file, keys := sealed(t, underOldKey(t)), Keys{Data: dataKeys(t, oldKey)}
	for at := len(title); at < len(file); at++ { // Without its title, the file is refused as an unencrypted one.
		flipped := bytes.Clone(file)
		flipped[at] ^= 1
		for what, damaged := range map[string][]byte{"flipped": flipped, "cut": file[:at]} {
			_, _, err := opened(keys, damaged)
			if err == nil || LacksKey(err) {
				t.Errorf("%s at byte %d: %v", what, at, err)
			}
		}
	}
}

func TestARefusalWritesNothing(t *testing.T) {
	var file bytes.Buffer
	err := underOldKey(t).Write(&file, func(io.Writer) error { return snapshot.ErrBusy })
	if !errors.Is(err, snapshot.ErrBusy) || file.Len() > 0 {
		t.Errorf("%d bytes are written: %v", file.Len(), err)
	}
}

func FuzzOnlyTheSealedContentComesOut(f *testing.F) {
	keys := Keys{Data: dataKeys(f, oldKey)}
	f.Add(sealed(f, underOldKey(f)))
	f.Add(sealed(f, Seal{}))
	f.Fuzz(func(t *testing.T, file []byte) {
		text, label, err := opened(keys, file)
		if err == nil && (label.Encrypted && text != content || !label.Encrypted && text != string(file)) {
			t.Errorf("%+v gives %q", label, text)
		}
	})
}
