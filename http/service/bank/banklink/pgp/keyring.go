package pgp

import openpgp "github.com/ProtonMail/go-crypto/openpgp/v2"

// maxParties is how many recipients and signatures a message may have together.
const maxParties = 32

// keyRing holds the keys for one message. The library asks it once for each recipient and each signature.
type keyRing struct {
	openpgp.EntityList
	asked int
}

func newKeyRing(own *OwnKey, bank *BankKey) *keyRing {
	ring := &keyRing{}
	if bank != nil {
		ring.EntityList = append(ring.EntityList, bank.entity)
	}
	if own != nil {
		ring.EntityList = append(ring.EntityList, own.entity)
	}
	return ring
}

// EntitiesById panics past maxParties. A few compressed kilobytes can announce millions of
// signatures, and nothing else stops the library from keeping them all in memory.
func (r *keyRing) EntitiesById(id uint64) []*openpgp.Entity {
	r.asked++
	if r.asked > maxParties {
		panic("too many recipients and signatures")
	}
	return r.EntityList.EntitiesById(id)
}
