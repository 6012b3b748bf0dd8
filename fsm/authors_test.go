package fsm_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/ledgerchain"
)

func TestTheChainShowsNoLoginAndBelievesNoClaim(t *testing.T) {
	salt, err := ledgerchain.NewSalt([]byte(strings.Repeat("s", ledgerchain.MinSecret)))
	if err != nil {
		t.Fatal(err)
	}
	carol := salt.Pseudonym("carol")
	for who, want := range map[fsm.Actor]string{
		{Kind: fsm.User, ID: "usr_1", Session: "ses_1"}:                       "usr_1",
		{Kind: fsm.User, ID: "usr_1", Key: "key_1"}:                           "key_1",
		{Kind: fsm.Node, ID: "node-1"}:                                        "",
		{Kind: fsm.Operator, ID: "usr_1", From: fsm.FromConsole}:              "usr_1",
		{Kind: fsm.Operator, ID: "coffer", From: "carol@a"}:                   carol,
		{Kind: fsm.Operator, ID: "usr_1", From: "carol@b"}:                    carol,
		{Kind: fsm.Operator, ID: "carol", From: "carol@qash", Tenant: "qash"}: carol,
		{Kind: fsm.Operator, ID: "carol", From: "uid 0"}:                      salt.Pseudonym("@carol"),
	} {
		if got := who.ChainID(salt); got != want || strings.Contains(got, "carol") {
			t.Errorf("%+v is %q, want %q", who, got, want)
		}
	}
}
