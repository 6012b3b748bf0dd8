package pgp

import (
	"sort"
	"time"

	openpgp "github.com/ProtonMail/go-crypto/openpgp/v2"
)

// maxLifeSeconds is how far ahead an expiry is looked for, which is about 34 years.
const maxLifeSeconds = 1 << 30

// Expiry returns the second from which no file can be encrypted for the bank any more. That second may
// have passed. It is zero for a key that never expires, and for one that was never usable.
func (k *BankKey) Expiry() time.Time { return expiry(k.entity, k.encryptsAt) }

// Expiry returns the second from which the key signs no file any more, by the rules of BankKey.Expiry.
func (k *OwnKey) Expiry() time.Time { return expiry(k.entity, k.signsAt) }

// expiry searches for the first second at which a key does not serve, since each of its parts has a lifetime of its own.
func expiry(entity *openpgp.Entity, servesAt func(time.Time) bool) time.Time {
	from := time.Now().Truncate(time.Second)
	if !servesAt(from) {
		var hasServed bool
		from, hasServed = lastUsable(entity, servesAt)
		if !hasServed {
			return time.Time{}
		}
	}
	after := func(seconds int) time.Time { return from.Add(time.Duration(seconds) * time.Second) }
	seconds := sort.Search(maxLifeSeconds, func(seconds int) bool { return !servesAt(after(seconds)) })
	if seconds == maxLifeSeconds {
		return time.Time{}
	}
	return after(seconds)
}

// lastUsable returns the latest time at which a part of a key was made or signed, and the key served.
func lastUsable(entity *openpgp.Entity, servesAt func(time.Time) bool) (latest time.Time, found bool) {
	changes := []time.Time{entity.PrimaryKey.CreationTime}
	signature, err := entity.PrimarySelfSignature(time.Time{}, newConfig())
	if err == nil {
		changes = append(changes, signature.CreationTime)
	}
	for _, subkey := range entity.Subkeys {
		for _, binding := range subkey.Bindings {
			changes = append(changes, binding.Packet.CreationTime)
		}
	}
	for _, at := range changes {
		if at.After(latest) && servesAt(at) {
			latest = at
		}
	}
	return latest, !latest.IsZero()
}
