package carddata

import (
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api/secret"
)

const (
	testPAN   = "1111110012345675"
	testBlock = "1d87fa8137d04bff0f372dcfbc66c677"
)

func keyFrom(first byte) (key []byte) {
	for i := range byte(32) {
		key = append(key, first+i)
	}
	return key
}

func TestVectorsOfTheContract(t *testing.T) {
	expiry, _ := ParseExpiry("12/30")
	if got := cvv(keyFrom(0x20), testPAN, expiry, 0); got != "215" {
		t.Errorf("the CVV is %s", got)
	}
	if got := expiry.End().String(); got != "2031-01-01T00:00:00.000Z" {
		t.Errorf("the card ends at %s", got)
	}
	if got, _ := OpenPINBlock(keyFrom(0), testPAN, testBlock); got != "4071" {
		t.Errorf("the PIN is %q", got)
	}
	if _, ok := OpenPINBlock(keyFrom(0), "1111110012345683", testBlock); ok {
		t.Error("the block opens for another card")
	}
}

func TestGuessablePINs(t *testing.T) {
	for pin, want := range map[string]bool{"0000": true, "0123": true, "6789": true, "4321": true, "5675": true, "1990": true, "4071": false, "1112": false} {
		if Guessable(pin, testPAN, 1990) != want {
			t.Errorf("%s: want %v", pin, want)
		}
	}
}

func TestEmbossingNames(t *testing.T) {
	for _, c := range [][3]string{
		{"Lina", "Example", "LINA,LINA EXAMPLE,LINA E,L EXAMPLE"},
		{"Zoë", "O'Weiß", "ZOE,ZOE OWEISS,ZOE O,Z OWEISS"},
		{"Анна", "К", "ANNA,ANNA K,A K"},
		{"Maria-Magdalena", "Featherstonehaugh", "MARIA MAGDALENA,MARIA MAGDALENA FEATH,MARIA MAGDALENA F,M FEATHERSTONEHAUGH"},
		{"1", "?", ""},
	} {
		if got := strings.Join(EmbossingNames(c[0], c[1]), ","); got != c[2] {
			t.Errorf("%s %s: %s", c[0], c[1], got)
		}
	}
}

func FuzzDecoders(f *testing.F) {
	hashes, err := secret.NewTokens(keyFrom(0), nil)
	if err != nil {
		f.Fatal(err)
	}
	keys, pinForm := Keys{hashes}, regexp.MustCompile(`^\d{4,12}$`)
	token := keys.Token(issuing.ToSetPIN, "lnk_1")
	for _, seed := range []string{testBlock, "12/99", "13/30", "12/+1", token, strings.Replace(token, "lnk_1", "lnk_2", 1), strings.Replace(token, "set_pin", "view", 1)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if pin, ok := OpenPINBlock(keyFrom(0), testPAN, text); ok != pinForm.MatchString(pin) {
			t.Errorf("PIN %q, %v", pin, ok)
		}
		if month, ok := ParseExpiry(text); ok != (month.String() == text) {
			t.Errorf("expiry %s, %v", month, ok)
		}
		if id, ok := keys.LinkOf(text); ok != (text == token) {
			t.Errorf("link %q, %v", id, ok)
		}
	})
}
