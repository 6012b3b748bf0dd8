package issuing_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/issuing"
)

func TestALinkEndsWithTheCredentialThatMadeIt(t *testing.T) {
	i := newIssuer(t)
	view := issuing.NewLink{Subject: it(i.active(issuing.Virtual)), Purpose: issuing.ToView}
	other := must(i, identity.CreateKey, identity.NewKey{Prefix: "cid", Hash: "other"})
	ended, kept := bank.By(i.Bank, other.Actor(), issuing.MakeLink, view), must(i, issuing.MakeLink, view)
	must(i, identity.RevokeKey, identity.EndKey{ID: other.ID})
	_ = fsmtest.Rejects(i.Machine, issuing.UseLink, issuing.Visit{Link: ended.ID}, issuing.ErrNoLink)
	must(i, issuing.UseLink, issuing.Visit{Link: kept.ID})
}
