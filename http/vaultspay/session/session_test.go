package session

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/base64"
	"hash"
	"testing"
)

func vectorKey() *Key {
	raw, _ := base64.StdEncoding.DecodeString("AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=")
	return (*Key)(raw)
}

func TestTheVectorsOfTheContract(t *testing.T) {
	for _, c := range []struct{ nonce, plain, sealed string }{
		{"AAECAwQFBgcICQoL", `{"cardId":12}`, "PCC1ereBi3+ve6a5zATP0oSoPfSo+5zjx5KaSxU="},
		{"EBESExQVFhcYGRob", `{"data":{"expiry":"12/30"}}`, "Btz8dz2oGImxV21lfxAbKvVqbD8p7WSBxYSfz1ta4ah56GCSicHc2ST0gg=="},
	} {
		nonce, _ := ParseNonce(c.nonce)
		body := vectorKey().Seal(nonce, []byte(c.plain))
		if plain, err := vectorKey().Open(nonce, body); string(body) != `{"encryptedData":"`+c.sealed+`"}` || string(plain) != c.plain {
			t.Errorf("%s becomes %s, and that %s: %v", c.plain, body, plain, err)
		}
	}
}

func TestOnlyAWholeKeyUnderSHA256IsUnwrapped(t *testing.T) {
	private, err := rsa.GenerateKey(rand.Reader, 1024)
	if err != nil {
		t.Fatal(err)
	}
	text, k := base64.StdEncoding.EncodeToString, vectorKey()
	wrap := func(h hash.Hash, key []byte) string {
		wrapped, err := rsa.EncryptOAEP(h, rand.Reader, &private.PublicKey, key, nil)
		if err != nil {
			t.Fatal(err)
		}
		return text(wrapped)
	}
	for header, want := range map[string]bool{
		wrap(sha256.New(), k[:]): true, wrap(sha1.New(), k[:]): false, wrap(sha256.New(), k[:16]): false,
		wrap(sha256.New(), []byte(text(k[:]))): false, text(private.N.Bytes()): false, "AAAA": false, "?": false,
	} {
		if got, ok := Unwrap(private, header); ok != want || ok && got != *k {
			t.Errorf("%s gives %x, %v", header, got, ok)
		}
	}
}

func FuzzOpen(f *testing.F) {
	plain := []byte(`{"cardId":12}`)
	f.Add(Nonce{}.String(), vectorKey().Seal(Nonce{}, plain))
	f.Add("", []byte(`{"encryptedData":null}`))
	f.Fuzz(func(t *testing.T, header string, body []byte) {
		nonce, _ := ParseNonce(header)
		if got, err := vectorKey().Open(nonce, body); err == nil && !bytes.Equal(got, plain) {
			t.Errorf("%q opens, which nobody has sealed", got)
		}
	})
}
