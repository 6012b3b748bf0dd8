package modules_test

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/store"
)

// payers leaves a customer of MyPayVerse with people, a key, payouts, and a change that waits.
func payers(b *bank.Bank) {
	defer b.As(b.Actor)
	f := b.NewFirm(true)
	who, role := f.Hires("vic", access.Viewer)
	vic := store.ID(who.ID)
	bank.By(b, bank.Applicant, identity.StartVerified, identity.Login{User: vic, Version: 1})
	bank.By(b, bank.Applicant, identity.RequestOTP, identity.Request{User: vic, Kind: identity.PasswordCode})
	bank.By(b, bank.Applicant, identity.ResetByOTP, identity.Recovery{Answer: b.OTP(vic, identity.PasswordCode), Hash: "$argon2id$new"})
	bank.By(b, bank.Applicant, access.ClaimAccount, identity.Recovery{Answer: b.Applies("claimed"), Hash: "$argon2id$own"})
	fsmtest.Must(b.Machine, access.RevokeAccess, role)
	fsmtest.Must(b.Machine, access.GrantAccess, f.NewKey(access.Payer))
	fsmtest.Must(b.Machine, treasury.Configure, f.Change(treasury.AutoLimit, hotwallet.Settings{AutoLimit: "10"}))
	fsmtest.Must(b.Machine, treasury.Decide, treasury.Decision{Subject: f.Pays("50"), Approve: true})
	fsmtest.Must(b.Machine, treasury.Cancel, f.Pays("60"))
	slow := f.Order("1")
	slow.To = chainKey(0xface).Address
	fsmtest.Must(b.Machine, treasury.SpeedUp, treasury.Subject{ID: fsmtest.Must(b.Machine, treasury.Pay, slow).Transaction.ID})
	fsmtest.Must(b.Machine, treasury.Sweep, treasury.Sweeping{Customer: f.ID})
	fsmtest.Must(b.Machine, treasury.Rotate, f.NewWallet(hotwallet.HotName(1)))
	b.Set("AEVION_FOUR_EYES", "1")
	fsmtest.Must(b.Machine, access.GrantAccess, f.NewKey(access.Approver))
	b.Set("AEVION_FOUR_EYES", "0")
}
