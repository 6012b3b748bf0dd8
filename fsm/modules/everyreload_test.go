package modules_test

import (
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/fsm/product/virtuoz/rbac"
)

// reloads are what the operators of VirtuOZ change while it runs.
func reloads(b *bank.Bank) {
	defer b.As(b.Actor)
	bank.By(b, bank.Visitor, platform.ReloadTexts, b.Signed(platform.TextsPurpose, `{"bundles":{"tr":{"greeting":"Merhaba {name}"}}}`))
	bank.By(b, bank.Visitor, platform.ReloadPolicy, b.Signed(platform.PolicyPurpose, `{"version":1,"required":["disk"]}`))
	bank.By(b, b.Staff("reloader", rbac.Operator), platform.RaiseEpoch, platform.Invalidation{Reason: "sealed"})
}
