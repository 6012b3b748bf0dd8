package history_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/outbox"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

var record = fsm.Command[[]history.Event, fsm.Nothing]{Name: "test.record/1"}

func newBank(t *testing.T) *bank.Bank {
	return bank.New(t, fsmtest.Options{}, fsm.Module{Name: "test", Commands: []fsm.Handler{
		fsm.Handle(record, func(ctx *fsm.Context, events []history.Event) (fsm.Nothing, error) {
			for _, e := range events {
				history.Record(ctx, e)
			}
			return fsm.Nothing{}, nil
		}),
	}})
}

func TestEveryPageOfALongTrailIsInOrder(t *testing.T) {
	const count = 200
	b := newBank(t)
	var events []history.Event
	for i := range int64(count) {
		events = append(events, history.Event{Kind: history.PlatformUpdated, Object: "one", Amount: i}, history.Event{Kind: history.PlatformUpdated, Object: "two"})
	}
	fsmtest.Must(b.Machine, record, events)
	b.Read(func(v *store.View) {
		for after := range count + 1 {
			page := history.TrailOf(v, "one").Page(v, uint64(after), 70)
			b.Equal(len(page), min(70, count-after))
			for i, e := range page {
				if e.Object != "one" || e.Amount != int64(after+i) || e.Sequence != uint64(after+i+1) {
					t.Fatalf("at %d behind %d stands %+v", i, after, e)
				}
			}
		}
	})
}

func TestWhoHears(t *testing.T) {
	for want, kinds := range map[string][]history.Kind{
		"owner support compliance operator auditor admin": {
			history.EscrowCreated, history.EscrowFunded, history.EscrowReleased, history.EscrowCancelled,
			history.EscrowDisputed, history.DisputeRejected, history.DisputeWithdrawn, history.EscrowResolved,
		},
		"owner compliance auditor admin": {history.EvidenceAdded, history.EvidenceDeleted, history.KYCUpdated},
		"owner":                          {history.WalletUpdated, history.SessionRevoked},
		"owner compliance operator auditor admin": {history.PayoutUpdated, history.DepositUpdated},
		"owner auditor admin":                     {history.AccountUpdated},
		"compliance operator auditor admin":       {history.TransactionUpdated},
		"compliance auditor admin":                {history.ReportUpdated, history.TravelRuleUpdated, history.KYCViewed},
		"editor operator auditor admin":           {history.PlatformUpdated},
	} {
		for _, kind := range kinds {
			e := history.Event{Kind: kind, Owner: "ann"}
			var got []string
			if e.HeardBy("ann", rbac.Customer) || e.HeardBy("ann", rbac.Admin) {
				got = append(got, "owner")
			}
			for _, role := range rbac.Roles {
				if e.HeardBy("bob", role) {
					got = append(got, role)
				}
			}
			if strings.Join(got, " ") != want {
				t.Errorf("%s is heard by %v, want %s", kind, got, want)
			}
		}
	}
}

func TestWhoIsMailed(t *testing.T) {
	b := newBank(t)
	acting := store.ID(b.Customer("ann").ID)
	fact := func(name, text string) []fsm.Detail { return []fsm.Detail{fsm.Text(name, text)} }
	for _, c := range []struct {
		event history.Event
		want  string
	}{
		{history.Event{Kind: history.EscrowFunded, Other: acting}, "bob"},
		{history.Event{Kind: history.EscrowResolved, Other: "eve"}, "bob eve"},
		{history.Event{Kind: history.EvidenceAdded}, ""},
		{history.Event{Kind: history.PayoutUpdated, Status: "submitted"}, ""},
		{history.Event{Kind: history.PayoutUpdated, Status: "failed"}, "bob"},
		{history.Event{Kind: history.DepositUpdated, Status: "posted"}, "bob"},
		{history.Event{Kind: history.TransactionUpdated, Status: "posted"}, ""},
		{history.Event{Kind: history.KYCUpdated, Status: "pending"}, ""},
		{history.Event{Kind: history.KYCUpdated, Status: "approved"}, "bob"},
		{history.Event{Kind: history.KYCViewed, Status: "approved"}, ""},
		{history.Event{Kind: history.AccountUpdated, Facts: fact("change", history.Registered)}, ""},
		{history.Event{Kind: history.AccountUpdated, Facts: fact("change", "password")}, "bob"},
		{history.Event{Kind: history.SessionRevoked}, ""},
		{history.Event{Kind: history.SessionRevoked, Facts: fact("reason", history.TokenReused)}, "bob"},
	} {
		var number uint64
		b.Read(func(v *store.View) { number = outbox.Mails(v) })
		c.event.Object, c.event.Owner = "one", "bob"
		fsmtest.Must(b.Machine, record, []history.Event{c.event})
		b.Read(func(v *store.View) {
			var got []string
			for ; number < outbox.Mails(v); number++ {
				got = append(got, string(outbox.MailAt(v, number).User))
			}
			if strings.Join(got, " ") != c.want {
				t.Errorf("%+v is mailed to %v, want %q", c.event, got, c.want)
			}
		})
	}
}
