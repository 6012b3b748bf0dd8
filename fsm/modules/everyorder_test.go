package modules_test

import (
	"slices"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
)

// staffOrders takes an account to its erasure, on a trail that is long enough for a mark,
// and leaves a role waiting.
func staffOrders(b *bank.Bank) {
	defer b.As(b.Actor)
	b.Staff("second administrator", rbac.Admin)
	admin, order := b.Staff("first administrator", rbac.Admin), member.Order{User: b.Join("leaver"), Reason: "asked for"}
	bank.By(b, admin, member.RemoveFactor, order)
	for _, status := range append(slices.Repeat([]member.Status{member.Suspended, member.Active}, 30), member.Closed, member.Erased) {
		bank.By(b, admin, member.ChangeStatus, member.StatusChange{Order: order, Status: status})
	}
	bank.By(b, admin, member.Appoint, member.Appointment{Order: member.Order{User: b.Join("nominee"), Reason: "hired"}, Role: rbac.Support})
}
