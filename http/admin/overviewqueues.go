package admin

import (
	"iter"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/screening"
	"coffer/store"
)

// MaxCounted is the number at which an Overview stops counting the pending items of one kind.
const MaxCounted = 1000

// Queue counts the items of one kind that are waiting for a person's decision.
type Queue struct {
	Kind  string `json:"kind"`
	Count int    `json:"count" doc:"At most 1000"`
	Where string `json:"where" doc:"The command or the page that shows them"`
}

// queuesIn returns a Queue for each kind that has pending items. It leaves out the kinds that only staff see in the console's
// own queue, such as identity checks.
func queuesIn(r store.Reader) []Queue {
	var requests, payouts int
	var lines, ledgerPayouts, restored, files pending
	platforms := slices.Concat(identity.StaffTenants, []string{identity.Qash, identity.VaultsPay})
	for _, tenant := range slices.Concat(platforms, payment.BoundTenants(r)) {
		requests += countUpTo(approval.In(r, tenant, approval.Waiting, nil), MaxCounted-requests)
		lines.add(tenant, countUpTo(payment.AllUnmatched(r, tenant, true, nil), lines.room()))
		requested := payment.ByStatus(r, tenant, payment.Out, payment.Requested, nil)
		if slices.Contains(platforms, tenant) {
			payouts += countUpTo(requested, MaxCounted-payouts)
		} else {
			ledgerPayouts.add(tenant, countUpTo(requested, ledgerPayouts.room()))
		}
	}
	for _, tenant := range payment.BankTenants(r) {
		restored.add(tenant, countUpTo(payment.RevivedPayouts(r, tenant), restored.room()))
	}
	for _, l := range link.All(r) {
		files.add(l.Config.Tenant, len(link.Waiting(r, l.Config.Tenant)))
	}
	queues := []Queue{
		{"requests for a second operator", countUpTo(approval.In(r, "", approval.Waiting, nil), MaxCounted), "coffer approval list"},
		{"requests for a second member of staff", requests, "the console"},
		{"payouts to approve", payouts, "the console"},
		{"payouts of ledgers to approve", ledgerPayouts.count, "the console, or " + ledgerPayouts.commands("coffer payment waiting")},
		{"payouts from a restored backup", restored.count, restored.commands("coffer payment waiting")},
		{"statement lines", lines.count, lines.commands("coffer payment waiting")},
		{"bank files", files.count, files.commands("coffer payment link status")},
		{"screening cases", countUpTo(screening.Cases(r, screening.Open, nil), MaxCounted), "coffer screening case list"},
	}
	return slices.DeleteFunc(queues, func(q Queue) bool { return q.Count == 0 })
}

// pending counts the items of one kind, and notes which ledgers have them.
type pending struct {
	count   int
	ledgers []string
}

// room returns how many items are worth counting. It is at least 1, which shows whether a further ledger has any.
func (p *pending) room() int { return max(MaxCounted-p.count, 1) }

func (p *pending) add(tenant string, count int) {
	p.count = min(p.count+count, MaxCounted)
	if ledger := payment.LedgerOf(tenant); count > 0 && !slices.Contains(p.ledgers, ledger) {
		p.ledgers = append(p.ledgers, ledger)
	}
}

// commands returns a command for each of the first ledgers that have items, ready to be pasted.
func (p *pending) commands(command string) string {
	const most = 3
	var all []string
	for _, ledger := range p.ledgers[:min(len(p.ledgers), most)] {
		if ledger == identity.AEVION { // It is the default wherever it has items.
			all = append(all, command)
		} else {
			all = append(all, command+" --ledger "+ledger)
		}
	}
	if len(p.ledgers) > most {
		all = append(all, "the same for "+english.Plural(len(p.ledgers)-most, "more ledger", ""))
	}
	return strings.Join(all, ", or ")
}

func countUpTo[T any](rows iter.Seq2[store.Cursor, T], limit int) (count int) {
	for range rows {
		if count == limit {
			break
		}
		count++
	}
	return count
}
