// Package carddata is the cryptography of cards. Numbers, CVVs and PINs end here: the
// log gets ciphertexts, keyed hashes and verdicts.
package carddata

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"time"

	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

// Keys derive from the appliance's own data key, which a rotation only wraps anew.
type Keys struct{ hashes *secret.Tokens }

// KeysOf returns the keys of an appliance. Only its first call reads state.
func KeysOf(ctx context.Context, p *personal.Keys) (Keys, error) {
	hashes, err := p.Hashes(ctx)
	return Keys{hashes}, err
}

func (k Keys) hash(text string) string {
	name := k.hashes.Name(text)
	return hex.EncodeToString(name[:])
}

// HashPAN is how state finds a card number.
func (k Keys) HashPAN(pan string) string { return k.hash("card number " + pan) }

// hashPIN takes the PAN too, so that equal PINs of two cards cannot be told.
func (k Keys) hashPIN(pan, pin string) string { return k.hash("card pin " + pan + " " + pin) }

// SealPIN is a PIN as state keeps it.
func (k Keys) SealPIN(holder *secret.Key, pan, pin string) issuing.PIN {
	return issuing.PIN{Hash: k.hashPIN(pan, pin), Sealed: holder.Seal(pin)}
}

// CVV computes that of a card. It is stored nowhere.
func (k Keys) CVV(pan string, c *issuing.Card) string {
	return cvv([]byte(k.hashes.Hash("card verification key")), pan, c.Expiry, c.Issue)
}

func cvv(key []byte, pan string, expiry issuing.Month, issue uint8) string {
	mac := hmac.New(sha256.New, key)
	mac.Write(fmt.Appendf(nil, "%s%02d%02d000%02d", pan, expiry/12%100, expiry%12+1, issue))
	return fmt.Sprintf("%03d", binary.BigEndian.Uint64(mac.Sum(nil))%1000)
}

// ParseExpiry reads MM/YY of this century.
func ParseExpiry(text string) (issuing.Month, bool) {
	t, err := time.Parse("01/06", text)
	if err != nil || t.Format("01/06") != text {
		return 0, false
	}
	return issuing.Month((2000+t.Year()%100)*12 + int(t.Month()) - 1), true
}

// Clear is card data as a merchant sends it. All but the PAN may be empty.
type Clear struct{ PAN, Expiry, CVV, PIN string }

// Present turns card data into what a command may carry. It reads state only for a CVV.
func (k Keys) Present(r store.Reader, tenant string, data Clear) issuing.Presented {
	p := issuing.Presented{PAN: k.HashPAN(data.PAN), HasCVV: data.CVV != ""}
	p.Expiry, _ = ParseExpiry(data.Expiry)
	if data.PIN != "" {
		p.PIN = k.hashPIN(data.PAN, data.PIN)
	}
	if !p.HasCVV {
		return p
	}
	for _, c := range issuing.Issues(r, tenant, p.PAN) {
		if secret.Equal(k.CVV(data.PAN, &c), data.CVV) {
			p.CVVOf = append(p.CVVOf, c.Number)
		}
	}
	return p
}

// Open returns number, expiry and CVV of a card. They are empty once its holder is erased.
func (k Keys) Open(texts *personal.Reader, c *issuing.Card) Clear {
	pan := texts.Text(c.PAN.Sealed)
	if pan == "" {
		return Clear{}
	}
	return Clear{PAN: pan, Expiry: c.Expiry.String(), CVV: k.CVV(pan, c)}
}
