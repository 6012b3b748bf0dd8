package bankimport

import (
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// The type codes of BAI2 for the debit of ACH credits that an account holder has sent.
const (
	achFundingCode    = "447" // ACH Disbursement Funding
	achSettlementCode = "466" // ACH Settlement, which is a sum at most banks
	achReceivedCode   = "451" // ACH Debit Received, which is also the code of any other company's direct debit
)

// achDebitDays is for how long after its day a NACHA file awaits its debit.
const achDebitDays = 31

// achBatchesSince returns the NACHA files of a tenant that are to be paid on a day or later, newest first.
func achBatchesSince(v *store.View, tenant string, day payment.Day) (found []payment.Batch) {
	const maxLead = 380 // days between the making of a batch and its day: a year, and a closed bank
	for b := range payment.Batches(v, tenant) {
		if payment.DayOf(b.At) < day.Plus(-maxLead) {
			break
		}
		if b.ACH.Created != 0 && payment.DayOf(b.Date) >= day {
			found = append(found, b)
		}
	}
	return found
}

// achSums finds the payouts behind the ACH lines of a bank account, in one view.
type achSums struct {
	view    *store.View
	tenant  string
	profile payment.ACHProfile
	// ownWords are those of the names under which the tenant sends its files.
	ownWords []string
	tried    *achTried
	isDryRun bool
	// agreed is nil unless the import follows a plan.
	agreed map[string]agreedDebit
}

// newACHSums is nil for a tenant that sends no NACHA files.
func (j *job) newACHSums(v *store.View) *achSums {
	originator, sendsACH := payment.OriginatorOf(v, j.Tenant)
	if !sendsACH {
		return nil
	}
	return &achSums{
		view: v, tenant: j.Tenant, profile: originator.Profile, ownWords: ownWordsOf(j.holder, &originator.Profile),
		tried: j.tried, isDryRun: j.Origin.DryRun, agreed: j.agreedDebits,
	}
}

// achKind is all that decides which payouts a debit may be for.
type achKind struct {
	amount ledger.Amount // below zero only for a credit for returns
	day    payment.Day
	isSum  bool // its type code makes it unlikely that it is one payout of several
	// mayBeForeign says that nothing but its amount and day tells it from another company's direct debit.
	mayBeForeign bool
	// mentioned is a payout of another amount that its text names, and which must be among its payouts.
	mentioned store.ID
}

// achDebit is a debit for ACH credits that is not that of one named payout.
type achDebit struct {
	achKind
	entry *statement.Entry
	line  payment.Line // as it is stored, if it is
	pays  *achWay      // nil until that is certain
	// triedAs is its key in the plan, if only a dry run has recorded it.
	triedAs string
}

// debitOf returns nil for an entry that is no such debit.
func (a *achSums) debitOf(e *statement.Entry) *achDebit {
	if e.Amount >= 0 || e.Reversal || len(e.Parts) > 0 || e.Currency != dollars || e.Day == 0 {
		return nil
	}
	text := strings.ToUpper(e.EndToEnd + " " + e.Name + " " + strings.ReplaceAll(e.Text, "\n", ""))
	isOwn := e.Code == achFundingCode || e.Code == achSettlementCode || a.profile.IsNamedIn(text)
	if !isOwn && (e.Code != achReceivedCode || a.namesAnotherCompany(strings.ToUpper(e.EndToEnd+" "+e.Name+" "+e.Text))) {
		return nil
	}
	n := nameOf(a.view, a.tenant, &e.Detail, true)
	if n.payout != "" || !isOwn && n.reference != "" {
		return nil
	}
	d := &achDebit{entry: e}
	d.achKind = achKind{amount: ledger.Amount(-e.Amount), day: payment.Day(e.Day), isSum: e.Code == achSettlementCode, mayBeForeign: !isOwn}
	mentions := achMentionsIn(a.view, a.tenant, &e.Detail)
	if slices.ContainsFunc(mentions, func(m achMention) bool { return m.fits(e.Amount) }) {
		return nil
	}
	if len(mentions) > 0 {
		d.mentioned = mentions[0].payout.ID
	} else if a.mayNameLostPayout(e) {
		return nil
	}
	return d
}

// mayNameLostPayout reports whether an entry has what looks like the identification number of a payout, while nobody has
// said which payouts a restore has lost.
func (a *achSums) mayNameLostPayout(e *statement.Entry) bool {
	return payment.RestoreOf(a.view, a.tenant).Open() && achID.MatchString(e.EndToEnd+" "+e.Text)
}

// split gives each new ACH debit of a file a part for each of its payouts, if it can be for no others. What only several
// lines prove together is left to settleWaitingDebits, because a file may state one line twice.
func (a *achSums) split(statements []statement.Statement) {
	if a == nil {
		return
	}
	var debits []*achDebit
	for i := range statements {
		for k := range statements[i].Entries {
			d := a.debitOf(&statements[i].Entries[k])
			if d != nil && a.isToSplit(d) {
				debits = append(debits, d)
			}
		}
	}
	if len(debits) == 0 {
		return
	}
	m := newACHMatching(a, debits)
	m.finishCutShort()
	m.matchSingly()
	for _, d := range debits {
		if d.pays == nil || a.departsFromPlan(d) {
			continue
		}
		d.entry.Parts = d.pays.partsOf(d.entry)
		if a.isDryRun {
			a.tried.addMatch(d)
		}
	}
}

// departsFromPlan reports whether a new debit has become certain only after its file was planned. It then stays one line
// that the next import can book, instead of many parts that each need a person.
func (a *achSums) departsFromPlan(d *achDebit) bool {
	isUnplanned := func(s *achShare) bool { return s.amount > 0 && a.agreed[s.digits()] != asLineOfFile }
	return a.agreed != nil && !d.line.Open && slices.ContainsFunc(d.pays.parts, isUnplanned)
}

// isToSplit looks at the stored debits of an entry's day and amount. If there is one, the entry may repeat it, and must not
// take a later file of the same sum. If an import was cut short within one, the debit gets that line.
func (a *achSums) isToSplit(d *achDebit) bool {
	isNew := true
	for l := range payment.Lines(a.view, payment.Clue{Tenant: a.tenant, Currency: dollars, Amount: -d.amount}, d.day, d.day) {
		if l.Open {
			d.line = l
			return true
		}
		isNew = isNew && l.Entry != 0
	}
	return isNew && !d.mayBeForeign // A ledger may have a transaction for a foreign debit, which recording finds.
}
