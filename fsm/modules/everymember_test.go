package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/store"
)

// signIns takes a member through all ways in and out.
func signIns(b *bank.Bank) {
	defer b.As(b.Actor)
	who := b.Customer("mia")
	mia, session := store.ID(who.ID), store.ID(who.Session)
	answer := func(kind string) identity.Answer {
		v := b.View()
		defer v.Close()
		return identity.Answer{User: mia, Nonce: identity.Challenges(v, mia, kind, b.Clock)[0].Nonce, Code: b.Code()}
	}
	bank.By(b, who, member.ConfirmEmail, answer(identity.EmailCode))
	bank.By(b, bank.Visitor, member.Refresh, identity.RefreshToken{Session: session})
	bank.By(b, bank.Visitor, member.LogIn, identity.Login{User: mia, Version: 1})
	second := bank.By(b, bank.Visitor, member.FinishLogin, answer(identity.LoginChallenge))
	bank.By(b, who, member.EndSession, identity.EndSession{Session: second.Session.ID, Action: "session.revoke"})
	bank.By(b, who, member.DisableFactor, identity.Delete{Version: 1, Code: b.Code()})
	bank.By(b, who, member.EndSessions, fsm.Nothing{})
	from := identity.Attempt{Known: true, Visit: store.Bytes16{15}}
	bank.By(b, bank.Visitor, identity.RequestLetter, identity.Request{User: mia, Kind: identity.PasswordCode, Attempt: from})
	bank.By(b, bank.Visitor, member.ResetPassword, identity.Recovery{Answer: answer(identity.PasswordCode), Hash: "new"})
}
