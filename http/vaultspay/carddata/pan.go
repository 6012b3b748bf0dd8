package carddata

import (
	"crypto/rand"
	"encoding/binary"
	"fmt"

	"coffer/fsm/card/issuing"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/account"
	"coffer/http/secret"
	"coffer/store"
)

const (
	perBIN     = 10_000_000 // numbers: seven digits lie between BIN and check digit
	candidates = 2          // another request may take one before the command runs
	mostDraws  = 256        // after which a BIN counts as full
)

// DrawPANs draws numbers that no card has had, from the first BIN of a network that has
// some left. Without such a BIN there are none.
func (k Keys) DrawPANs(r store.Reader, holder *secret.Key, network string) (drawn []issuing.PAN) {
	for _, bin := range settings.BINs.Of(r) {
		for i := 0; bin.Network == network && i < mostDraws && len(drawn) < candidates; i++ {
			pan := drawPAN(bin.Digits)
			if hash := k.HashPAN(pan); !issuing.Taken(r, hash) {
				drawn = append(drawn, issuing.PAN{Hash: hash, Sealed: holder.Seal(pan), LastFour: pan[12:]})
			}
		}
	}
	return drawn
}

func drawPAN(bin string) string {
	var bits [8]byte
	_, _ = rand.Read(bits[:]) // never fails
	return account.WithLuhn(fmt.Sprintf("%s%07d", bin, binary.BigEndian.Uint64(bits[:])%perBIN))
}
