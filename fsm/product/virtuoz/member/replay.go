package member

import (
	"cmp"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/history"
	"coffer/store"
)

// Replay compares a member's status, recorded role and KYC status with their events.
func Replay(r store.Reader, user store.ID) *history.Replay {
	a, _ := accounts.Get(r, user)
	p := history.TrailOf(r, user).Replay(r)
	if e, known := p.Latest(history.AccountUpdated); known {
		p.Compare("status", e.Status, string(a.Status))
		p.Compare("role", e.Fact("role").Text, a.Role)
	}
	if e, known := p.Latest(history.KYCUpdated); known {
		p.Compare("kyc.status", cmp.Or(e.Status, kyc.None.Word()), kyc.StatusOf(r, identity.VirtuOZ, user).Word())
	}
	return p
}
