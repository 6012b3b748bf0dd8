package funds_test

import (
	"slices"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/rbac"
)

// Package payment is shared and cannot read the table of permissions, so its table of platforms repeats these roles.
func TestWhoMayMakeManualEntriesClearsBankLines(t *testing.T) {
	home, roles := payment.Clearers(identity.VirtuOZ)
	if want := rbac.EnterTransaction.Roles; home != identity.VirtuOZ || !slices.Equal(roles, want) {
		t.Errorf("the roles %v of %s clear the lines, want %v of VirtuOZ", roles, home, want)
	}
}
