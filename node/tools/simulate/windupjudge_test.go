package simulate

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/http/admin"
	"coffer/http/service/books"
	"coffer/node/offline"
)

// The judge of the wind-up starts from the trial balances, so it notices money that the queue does not list.

// liability is what one account of the books owes.
type liability struct {
	ledger, name string
	amount       int64
}

// account is the id under which the console shows it.
func (l liability) account() string {
	code, rest, _ := strings.Cut(l.name, ":")
	if code == "customers" {
		return rest
	}
	return code + ":" + l.ledger + ":" + rest
}

// eachLiability visits the liability accounts in all ledgers of the API. Their opening balances are from before the story.
func (t *tenant) eachLiability(visit func(ledgerName string, row books.RowView)) {
	all, err := t.first.Ledgers(t.ctx)
	t.must(err)
	from, _ := ledger.ParseDay(firstDay.Format(time.DateOnly)) // It is a day.
	for _, l := range those(all.Items, func(l admin.Ledger) bool { return l.API == t.name || l.Name == t.name }) {
		var text strings.Builder
		t.must(t.first.Books(t.ctx, books.Request{Scope: books.Scope{Ledger: l.Name, From: from}, Report: books.TrialBalanceReport, Format: "json"}, &text))
		var trial struct{ Items []books.RowView }
		t.must(json.Unmarshal([]byte(text.String()), &trial))
		for _, row := range those(trial.Items, func(row books.RowView) bool { return row.Type == "liability" }) {
			visit(l.Name, row)
		}
	}
}

// liabilities leaves out debts, and the balances that an earlier release has left.
func (t *tenant) liabilities() (owed []liability) {
	t.eachLiability(func(name string, row books.RowView) {
		if row.Closing < row.Opening { // A trial balance shows credits below zero.
			owed = append(owed, liability{ledger: name, name: row.Name, amount: int64(row.Opening - row.Closing)})
		}
	})
	return owed
}

// inheritedAccounts have money of an earlier release's customers, which no simulated bank holds.
func (t *tenant) inheritedAccounts() (accounts []string) {
	if len(t.inherited) == 0 {
		return nil
	}
	t.eachLiability(func(name string, row books.RowView) {
		if row.Opening != 0 {
			accounts = append(accounts, liability{ledger: name, name: row.Name}.account())
		}
	})
	return accounts
}

// compareLiabilities wants one case for each balance, and one balance for each case. It pairs them by their amounts.
func (t *tenant) compareLiabilities() (err error) {
	cases := slices.Clone(t.ending.held)
	for _, l := range t.liabilities() {
		at := slices.IndexFunc(cases, func(h heldMoney) bool { return h.amount == l.amount && t.namesCase(l, h) })
		if at < 0 {
			err = errors.Join(err, fmt.Errorf("%s still owes %d in %s, and no case holds it. %s", t.name, l.amount, l.name, t.cardOf(l)))
			continue
		}
		t.logEvent("  at %s, %s holds %d in %s", t.name, cases[at].why, l.amount, l.name)
		cases = slices.Delete(cases, at, at+1)
	}
	for _, h := range cases {
		err = errors.Join(err, fmt.Errorf("%s has no balance of %d that is held by %s", t.name, h.amount, h.why))
	}
	return err
}

func (t *tenant) namesCase(l liability, h heldMoney) bool {
	return h.card == "" || t.name == ledgerName || strings.Contains(t.cardOf(l), h.card)
}

// cardOf returns what the queue says about an account. It is empty at an API without clerks.
func (t *tenant) cardOf(l liability) string {
	api, hasClerks := t.api.(interface{ openUnclaimed(string) *page })
	if !hasClerks {
		return ""
	}
	return api.openUnclaimed(l.account()).String()
}

// paidByAccount is what the bank or the blockchain has paid for good in the wind-up. Ordinary payouts have no account.
func (t *tenant) paidByAccount() map[string]int64 {
	paid := map[string]int64{}
	for _, o := range those(t.lastOrders(), func(o *order) bool { return !o.isReturned }) {
		paid[o.unclaimedIn] += int64(o.timesPaid) * o.amount
	}
	return paid
}

func (t *tenant) judgePaidSum() {
	var paid, held int64
	for _, amount := range t.paidByAccount() {
		paid += amount
	}
	for _, h := range t.ending.held {
		held += h.amount
	}
	t.logEvent("  %s owed %d, has paid %d, and holds %d", t.name, t.ending.owed, paid, held)
	if paid+held != t.ending.owed {
		t.fail(allCanLeave, "%s owed %d, has paid %d, and holds %d", t.name, t.ending.owed, paid, held)
	}
	if t.bank != nil && t.ending.bankBefore-t.bank.Balance != paid {
		t.fail(allCanLeave, "the bank of %s had %d, has paid %d, and has %d", t.name, t.ending.bankBefore, paid, t.bank.Balance)
	}
}

// judgeShares wants, for each person to whom the records owe money, an account out of which exactly that was paid.
func (t *tenant) judgeShares() {
	owed := maps.Clone(t.ending.others)
	for _, name := range customerNames {
		owed[name] = t.inWallet(name)
	}
	maps.DeleteFunc(owed, func(_ string, amount int64) bool { return amount <= 0 })
	paid := slices.Collect(maps.Values(t.paidByAccount()))
	for name, amount := range owed {
		at := slices.Index(paid, amount)
		if at < 0 {
			t.fail(allCanLeave, "%s owed %s %d, and has paid %v", t.name, name, amount, t.paidByAccount())
		}
		paid = slices.Delete(paid, at, at+1)
	}
}

func (w *world) unexpectedAlarms() (err error) {
	for _, a := range w.alarms() {
		if a.Kind == "screening_waiting" && len(w.listed) > 0 {
			continue
		}
		if a.Kind == "list_stale" {
			w.importList()
		}
		err = errors.Join(err, fmt.Errorf("the alarm %s about %s is up: %s", a.Kind, a.Node, a.Reason))
	}
	return err
}

// judgeWindUp leaves the node stopped.
func (w *world) judgeWindUp() {
	for _, t := range w.endingTenants() {
		w.await(allCanLeave, t.whatIsStuck)
		if t.bank != nil {
			t.judgeShares()
		}
	}
	w.withShop((*shop).judgeConsumers)
	w.stop()
	var report strings.Builder
	flags := offline.VerifyFlags{DataDir: w.dataDir, SaltFile: w.write("salt", []byte(w.salt())), Archive: offline.Archive{Dir: w.path("archive")}, Out: &report}
	code, err := offline.VerifyCommand(w.ctx, flags, func(string) (string, bool) { return "", false })
	w.must(err)
	if code != offline.VerifyOK {
		w.fail(allCanLeave, "the node does not verify:\n%s", &report)
	}
}
