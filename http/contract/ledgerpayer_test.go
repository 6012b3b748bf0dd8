package contract

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm/screening"
	ledger "coffer/http/ledger/client"
	"coffer/http/service/screening/cases"
	"coffer/store"
)

func payoutFor(payer, reference string) ledger.NewPayout {
	order := payoutTo("Bob Example", 10)
	order.Reference = reference
	order.Payer = ledger.Payer{Name: payer}
	return order
}

// exportedPayers exports a pain.001, and returns the names in its UltmtDbtr.
func (b boundBooks) exportedPayers() (names []string) {
	var file bytes.Buffer
	if _, err := b.outside.operator.ExportPayouts(b.t.Context(), "shop", "pain.001", 0, &file); err != nil {
		return nil
	}
	for _, rest := range strings.Split(file.String(), "<UltmtDbtr>")[1:] {
		name, _, _ := strings.Cut(strings.TrimPrefix(strings.TrimSpace(rest), "<Nm>"), "<")
		names = append(names, name)
	}
	return names
}

// caseAbout waits for the open case of a payout.
func (b boundBooks) caseAbout(c *ledger.Client, payout string) (found ledger.Case) {
	b.t.Helper()
	eventually(b.t, "a case is open", func() bool {
		for each, err := range c.Cases(b.t.Context(), nil) {
			if err != nil {
				b.t.Fatal(err)
			}
			if each.Subject == payout && each.Status == "open" {
				found = each
			}
		}
		return found.ID != ""
	})
	return found
}

func TestAPayoutKeepsItsPayerAndThePayeesAddress(t *testing.T) {
	t.Parallel()
	b := openBoundBooks(t)
	c, ctx := b.through(nil, 0), t.Context()
	var log notes
	order := payoutFor("Acme Ltd", "1")
	order.Payer.HolderType = "business"
	order.Payee.Street, order.Payee.Postcode, order.Payee.State, order.Payee.Town, order.Payee.Country = "1 Main St", "12207", "NY", "Albany", "US"
	first, err := c.OrderPayout(ctx, order)
	again, errAgain := c.OrderPayout(ctx, order)
	log.add(errors.Join(err, errAgain), first.NewPayout == order, again == first)
	for _, change := range []func(*ledger.NewPayout){
		func(o *ledger.NewPayout) { o.Payer.Name = "Zenith Ltd" },
		func(o *ledger.NewPayout) { o.Payer = ledger.Payer{} },
		func(o *ledger.NewPayout) { o.Payee.State = "NJ" },
		func(o *ledger.NewPayout) { o.Payer.Name = "" },
		func(o *ledger.NewPayout) { o.Payer.Name = "12" },
		func(o *ledger.NewPayout) { o.Payer.Birth = "yesterday" },
		func(o *ledger.NewPayout) { o.Payee.Town, o.Payee.Country = "", "" },
	} {
		other := order
		change(&other)
		_, err := c.OrderPayout(ctx, other)
		log.add(err)
	}
	log.add(nil, b.exportedPayers())
	const conflict, invalid = "reference_conflict", "invalid_request"
	log.are(t, "true true", conflict, conflict, conflict, invalid, invalid, invalid, invalid, "[Acme Ltd]")
	checkHealth(t, b.node)
}

func TestAListedPayerStopsAPayoutAtTheOrderAndAfterANewList(t *testing.T) {
	t.Parallel()
	b := openBoundBooks(t)
	importList(t, b.node, sanctioned)
	c, ctx := b.through(nil, 0), t.Context()
	var log notes
	order := func(o ledger.NewPayout) string {
		p, err := c.OrderPayout(ctx, o)
		if err != nil {
			t.Fatal(err)
		}
		return p.ID
	}
	later := order(payoutFor("Osk Berrowin", "1"))
	namesake := payoutFor("Temur Vorlane", "2") // The payee's birth clears only the payee.
	namesake.Payee.Name, namesake.Payee.Birth = "Temur Vorlane", "1999-01-01"
	listed := b.caseAbout(c, order(namesake))
	shown := must[struct {
		Hits []struct{ Checked struct{ Field string } }
	}](t, b.client, "GET", "/cases/"+listed.ID, b.key, "")
	log.add(nil, shown.Hits)
	look(t, b.node, func(v *store.View) {
		stored, _ := screening.CaseOf(v, store.ID(listed.ID))
		facts := cases.FactsOf(v, b.node.Personal().In(v), stored.Subject)
		log.add(nil, strings.Contains(fmt.Sprint(facts.Lines()), "{Payer [Temur Vorlane]}"))
	})
	importList(t, b.node, sanctioned+"3,person,Osk Berrowin,,\n")
	log.add(nil, b.exportedPayers())
	b.decide(b.caseAbout(c, later).ID, screening.FalseAlarm)
	var payers []string
	eventually(t, "the cleared payout leaves", func() bool {
		payers = b.exportedPayers()
		return payers != nil
	})
	log.add(nil, payers)

	fromAnotherAccount := payoutFor("Osk Berrowin", "3")
	fromAnotherAccount.Debit = "sales"
	b.caseAbout(c, order(fromAnotherAccount))
	log.are(t, "[{{payer}}]", "true", "[]", "[Osk Berrowin]")
	checkHealth(t, b.node)
}
