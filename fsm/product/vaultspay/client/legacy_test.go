package client_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/settings"
)

func TestAtLevel5ACredentialIssuesOneThatSpendsWithoutAnApprover(t *testing.T) {
	app := bank.New(t, fsmtest.Options{Version: 6}).NewApp()
	app.Set(settings.LegacyGuardLevel.Name, "5")
	app.EnterProduction()
	fsmtest.Must(app.Machine, client.CreateCredential, identity.NewKey{Hash: "first proof", Scopes: []string{"network"}})

	bank.By(app.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})
	_ = fsmtest.Rejects(app.Machine, client.CreateCredential, identity.NewKey{Hash: "second proof", Scopes: []string{"network"}}, fsm.ErrApproverRequired)
}
