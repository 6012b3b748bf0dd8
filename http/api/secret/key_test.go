package secret

import (
	"errors"
	"fmt"
	"strings"
	"testing"
)

func someKey(t testing.TB) *Key {
	t.Helper()
	k, err := NewKey()
	if err != nil {
		t.Fatal(err)
	}
	return k
}

func TestAKeyReadsWhatItHasSealedAndNothingElse(t *testing.T) {
	key, other := someKey(t), someKey(t)
	for _, text := range []string{"870101300123", "enc1:looks like it", "пароль\x00", strings.Repeat("x", 5000)} {
		sealed := key.Seal(text)
		if strings.Contains(sealed, text) || sealed == key.Seal(text) {
			t.Fatalf("%q is sealed as %q, always", text, sealed)
		}
		if id, ok := KeyOf(sealed); !ok || id != key.ID() {
			t.Fatalf("%q names the key %q", sealed, id)
		}
		if got, err := key.Open(sealed); got != text || err != nil {
			t.Fatalf("%q is opened as %q: %v", text, got, err)
		}
		if got, err := other.Open(sealed); err == nil {
			t.Fatalf("another key opens it as %q", got)
		}
		for i := 0; i < min(len(sealed), 100); i++ {
			damaged := sealed[:i] + string(sealed[i]^1) + sealed[i+1:]
			if got, err := key.Open(damaged); err == nil {
				t.Fatalf("with a flipped bit at %d it is opened as %q", i, got)
			}
		}
	}
	if key.Seal("") != "" {
		t.Fatal("nothing is sealed")
	}
	if text := fmt.Sprintf("%v %+v %#v", key, key, key); strings.Contains(text, fmt.Sprint(key.bits)) || strings.Contains(text, string(key.bits)) {
		t.Fatalf("printing shows the key: %s", text)
	}
}

const oldKey, newerKey = "an old data key - drawn at random", "a new data key of 32 characters!"

func dataKeys(t testing.TB, text string) *DataKeys {
	t.Helper()
	d, err := NewDataKeys(text)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// Both keys are given while one takes the place of the other.
func TestADataKeyIsReplaced(t *testing.T) {
	old, both, newer := dataKeys(t, oldKey), dataKeys(t, newerKey+", "+oldKey), dataKeys(t, newerKey)
	key := someKey(t)
	wrapped, err := old.Wrap(old.Newest(), key)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := newer.Unwrap(old.Newest(), key.ID(), wrapped); !errors.Is(err, ErrDataKey) {
		t.Fatalf("without the old key: %v", err)
	}
	if _, err := old.Unwrap(old.Newest(), someKey(t).ID(), wrapped); err == nil {
		t.Fatal("the key is taken for another one")
	}
	same, err := both.Unwrap(old.Newest(), key.ID(), wrapped)
	if err != nil {
		t.Fatal(err)
	}
	if both.Newest() != newer.Newest() || !both.Has(old.Newest()) || newer.Has(old.Newest()) {
		t.Fatal("the fingerprints do not tell the keys apart")
	}
	if wrapped, err = both.Wrap(both.Newest(), same); err != nil {
		t.Fatal(err)
	}
	again, err := newer.Unwrap(newer.Newest(), key.ID(), wrapped)
	if err != nil {
		t.Fatal(err)
	}
	if text, err := again.Open(key.Seal("memo")); text != "memo" || err != nil {
		t.Fatalf("%q: %v", text, err)
	}
}

func TestWeakDataKeysAreRefused(t *testing.T) {
	for name, text := range map[string]string{
		"none": "", "short": oldKey[2:], "one letter": strings.Repeat("k", 64), "a weak old one": newerKey + ",old", "an end": newerKey + ",",
	} {
		if _, err := NewDataKeys(text); err == nil {
			t.Errorf("%s is taken", name)
		} else if text != "" && strings.Contains(err.Error(), text) {
			t.Errorf("%s: the error shows it: %v", name, err)
		}
	}
}

func BenchmarkSeal(b *testing.B) {
	key := someKey(b)
	b.ReportAllocs()
	for b.Loop() {
		key.Seal("192.0.2.1 Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36")
	}
}
