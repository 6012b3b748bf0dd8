package carddata

import (
	"fmt"

	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/settings"
	"coffer/http/api/secret"
	"coffer/store"
)

const (
	perBIN     = 10_000_000 // numbers: seven digits lie between BIN and check digit
	candidates = 2          // another request may take one before the command runs
	mostDraws  = 256        // after which a BIN counts as full
)

// DrawPANs draws numbers that no card has had, not even in a history that a restore has lost,
// from the first BIN of a network that has some left. Without such a BIN there are none; soon
// then tells that the ledger is restored, and may find one after a Tick.
func (k Keys) DrawPANs(v *store.View, holder *secret.Key, network string, now store.Time) (drawn []issuing.PAN, soon bool) {
	from := placesAt(v, now)
	for _, bin := range settings.BINs.Of(v) {
		soon = soon || bin.Network == network && from.count < half
		for i := 0; bin.Network == network && from.count > 0 && i < mostDraws && len(drawn) < candidates; i++ {
			pan := account.WithLuhn(fmt.Sprintf("%s%07d", bin.Digits, k.digitsAt(bin.Digits, from.draw(i))))
			if hash := k.HashPAN(pan); !issuing.Taken(v, hash) {
				drawn = append(drawn, issuing.PAN{Hash: hash, Sealed: holder.Seal(pan), LastFour: pan[12:]})
			}
		}
	}
	return drawn, soon && len(drawn) == 0
}
