package banklink

import (
	"time"

	"coffer/fsm/payment/link"
	"coffer/http/service/bank/banklink/pgp"
	"coffer/store"
)

// ExpiringKey is an OpenPGP key that has an end, which may have passed.
type ExpiringKey struct {
	Tenant  string // whose bank it belongs to; empty for this node's own key
	Expires time.Time
}

// ExpiringKeys lists the keys that running links need and that expire. It leaves out a key that
// cannot be read, because the link's attempts report that.
func (m Machine) ExpiringKeys(r store.Reader) (keys []ExpiringKey) {
	add := func(tenant string, expires time.Time) {
		if !expires.IsZero() {
			keys = append(keys, ExpiringKey{Tenant: tenant, Expires: expires})
		}
	}
	needsOwnKey := false
	for _, l := range link.All(r) {
		if !l.Running(r) || len(l.Config.BankKey) == 0 {
			continue
		}
		needsOwnKey = true
		key, err := pgp.ReadBankKey(l.Config.BankKey)
		if err == nil {
			add(l.Config.Tenant, key.Expiry())
		}
	}
	if !needsOwnKey {
		return keys
	}
	own, err := m.ownKey()
	if err == nil {
		add("", own.Expiry())
	}
	return keys
}
