package bankimport

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/payee"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

const dollars = "USD"

// achRow is an entry of a NACHA file that answers a payout.
type achRow struct {
	payment.ACHAnswer
	entry *statement.ACHEntry
	key   string // in a plan
}

// achAnswers records the returns, rejects and notifications of change in the file. What matches no payout is told, and holds up nothing.
func (j *job) achAnswers() error {
	tried := triedAnswers{}
	for i := range j.file.ACH {
		file := &j.file.ACH[i]
		rows, err := j.rowsOf(file)
		if err != nil {
			return err
		}
		for some := range slices.Chunk(rows, StepLines) {
			if err := j.recordACHAnswers(some, tried); err != nil {
				return err
			}
		}
	}
	return j.refuseForeignRejects()
}

// refuseForeignRejects refuses an unattended NACHA file with rejects if it is about no known payout, because nobody would
// read the notes. Such a file has recorded nothing.
func (j *job) refuseForeignRejects() error {
	if !j.Unattended || len(j.answered)+len(j.file.Statements)+len(j.file.Outcomes)+len(j.file.Reports) > 0 {
		return nil
	}
	for i := range j.file.ACH {
		file := &j.file.ACH[i]
		if slices.ContainsFunc(file.Entries, func(e statement.ACHEntry) bool { return e.IsReject() }) {
			return refuse(file.Place, "the NACHA file has rejected entries, and none of them matches a payout of this bank account: "+
				"ask the bank which payments it has rejected")
		}
	}
	return nil
}

func (j *job) rowsOf(file *statement.ACHFile) (rows []achRow, err error) {
	hashes, err := j.Personal.Hashes(j.ctx)
	if err != nil {
		return nil, err
	}
	err = j.view(func(v *store.View) error {
		m := achMatcher{job: j, view: v, people: j.Personal.In(v), hasher: hasher{hashes}, file: returnFileOf(v, hasher{hashes}, file)}
		m.people.Auditor = true // The owner may have left since.
		m.addSiblings()
		orders := 0
		for i := range file.Entries {
			e := &file.Entries[i]
			if e.Code == "" {
				orders++
				continue
			}
			if e.IsReject() && !e.IsCredit() { // It is the offset of a balanced file.
				continue
			}
			answer, isMatched, err := m.answerOf(e)
			if err != nil {
				return err
			}
			if isMatched {
				rows = append(rows, achRow{ACHAnswer: answer, entry: e, key: fmt.Sprintf("%s of payout %s", e.Code, answer.Payout)})
			}
		}
		m.leaveOutRepeats(rows)
		if orders > 0 || len(file.Entries) == 0 {
			j.result.note("The NACHA file has %d returns, rejects and notifications of change. Its %d other entries move no money.", len(file.Entries)-orders, orders)
		}
		return nil
	})
	return rows, err
}

func returnFileOf(v *store.View, h hasher, file *statement.ACHFile) payment.ACHReturnFile {
	f := payment.ACHReturnFile{ID: h.of("returns " + hex.EncodeToString(file.Digest[:])), Day: cmp.Or(payment.Day(file.Day), payment.DayOf(v.Applied().Time))}
	for i := range file.Entries {
		if e := &file.Entries[i]; isCreditedBack(e) {
			f.Sum += ledger.Amount(e.Amount)
		}
	}
	return f
}

func isCreditedBack(e *statement.ACHEntry) bool {
	return strings.HasPrefix(e.Code, "R") && !e.IsReject() && e.IsCredit()
}

// achMatcher finds the payouts that the entries of one file answer, in one view.
type achMatcher struct {
	*job
	view   *store.View
	people *personal.Reader
	hasher hasher
	file   payment.ACHReturnFile

	batches []payment.Batch               // the NACHA files that may still be answered, once they are needed
	traces  map[uint64]map[int64]store.ID // of those that have been read, by their numbers and then by ACHEntry.Sequence

	webCredits map[string][]webCredit // of those files by their accounts, once they are needed

	siblings   []*achMatcher // for the other bank accounts that the file concerns
	siblingSum ledger.Amount // of the returns that are theirs, and that the bank therefore credits to them
}

// leaveOutRepeats takes the returns that an earlier file has brought out of this file's sum. Some banks repeat them
// in each file, and credit only the new ones.
func (m *achMatcher) leaveOutRepeats(rows []achRow) {
	sum := m.file.Sum - m.siblingSum
	for i := range rows {
		p, _ := payment.Get(m.view, m.Tenant, rows[i].Payout)
		if first := p.Out.ACH.ReturnedIn.ID; first != 0 && first != m.file.ID && !rows[i].IsDisputed() {
			sum -= rows[i].Amount
		}
	}
	for i := range rows {
		if !rows[i].IsChange() {
			rows[i].File.Sum = sum
		}
	}
}

var achID = regexp.MustCompile(`\b[0-9a-fA-F]{15}\b`)

// answerOf tells of an entry that matches no payout.
func (m *achMatcher) answerOf(e *statement.ACHEntry) (a payment.ACHAnswer, isMatched bool, err error) {
	a = payment.ACHAnswer{Code: e.Code}
	digits := strings.ToLower(achID.FindString(e.ID))
	p, isOwn := m.ownPayoutOf(e, digits, a.IsChange())
	if m.leavesToSibling(e, digits, a.IsChange(), isOwn) {
		return a, false, nil
	}
	if !isOwn {
		m.result.note("The %s on line %d, of %s %s with the trace number %s, matches no payout of this bank account, and moves no money. "+
			"Ask the bank which payment it is about.",
			e.Code, e.Line, money.Format(ledger.Amount(e.Amount), dollars), dollars, e.OriginalTrace)
		return a, false, nil
	}
	a.Payout = cmp.Or(p.ID, store.ID("po_"+digits))
	a.Refused = p.RefusedUnder(m.view, e.OriginalTrace)
	if a.IsReject() {
		return a, true, nil
	}
	key, err := m.Personal.Find(m.view, p.Owner) // whom the answer is about
	if err != nil {
		return a, false, err
	}
	if !a.IsChange() {
		a.Amount = ledger.Amount(e.Amount)
		a.Reason = cmp.Or(key.Seal(strings.TrimSpace(e.Code+" "+e.Words)), e.Code)
		a.File = m.file
		a.HasNoReference = hasNoReference(m.view, m.people, &p)
		return a, true, nil
	}
	old := bankexport.PayeeOf(m.view, m.people, &p)
	if old.Number == "" {
		old = payment.BankAccount{Number: e.Account, BankCode: e.OriginalBank, Savings: accountTypeOf(e.TransactionCode) == savings}
	}
	details, corrected := correct(old, e.Corrected)
	a.Details = personal.SealValue(key, details)
	a.New = payee.AccountKeyOf(m.hasher.Tokens, corrected)
	if details.BankCode != "" && !money.IsRoutingNumber(details.BankCode) {
		m.result.note("The %s on line %d names a routing number with a wrong check digit, so the payee's old bank details stay in use. "+
			"Ask the bank for the right number.", e.Code, e.Line)
		return a, true, nil
	}
	if oldKey := payee.AccountKeyOf(m.hasher.Tokens, old); oldKey != a.New {
		a.Old = oldKey
	}
	return a, true, nil
}

const savings = "savings"

// accountTypeOf is empty for the transaction code of any other account.
func accountTypeOf(transactionCode int) string {
	return map[int]string{2: "checking", 3: savings}[transactionCode/10]
}

// correct returns what a notification changes, and the account as it is afterwards.
func correct(old payment.BankAccount, c statement.Corrected) (payment.CorrectedDetails, payment.BankAccount) {
	details := payment.CorrectedDetails{Number: c.Account, BankCode: c.Routing, AccountType: accountTypeOf(c.TransactionCode)}
	corrected := payment.BankAccount{Number: cmp.Or(c.Account, old.Number), BankCode: cmp.Or(c.Routing, old.BankCode), Savings: old.Savings}
	if details.AccountType != "" {
		corrected.Savings = details.AccountType == savings
	}
	return details, corrected
}

// ownPayoutOf is like payoutOf, but also reports true if the entry is about a payout that a restore has lost.
func (m *achMatcher) ownPayoutOf(e *statement.ACHEntry, digits string, isChange bool) (payment.Payment, bool) {
	p, isKnown := m.payoutOf(e, digits, isChange)
	isLost := digits != "" && e.IsCredit() && payment.IsBound(m.view, m.Tenant) && payment.IsLostAt(m.view, m.Tenant, digits)
	return p, isKnown || isLost
}

// payoutOf goes by the identification number and the amount, or else by the trace number, the account and the amount,
// because a bank may replace trace numbers. A notification has no amount.
func (m *achMatcher) payoutOf(e *statement.ACHEntry, digits string, isChange bool) (payment.Payment, bool) {
	fits := func(p *payment.Payment) bool {
		return p.Rail == payment.Bank && p.Currency == dollars && (isChange || int64(p.Amount) == e.Amount)
	}
	if !e.IsCredit() {
		return payment.Payment{}, false
	}
	if p, found := payment.PayoutByDigits(m.view, m.Tenant, digits); found && fits(&p) {
		return p, true
	}
	// The entry of a lost payout may have a trace number that a later file has got again. Fifteen decimal digits
	// are more likely a number of the bank's own.
	namesAnother := strings.ContainsAny(digits, "abcdef")
	if namesAnother || digits != "" && payment.IsLost(m.view, digits) {
		return payment.Payment{}, false
	}
	for _, id := range m.tracedAs(e.OriginalTrace) {
		p, _ := payment.Get(m.view, m.Tenant, id)
		hasTrace := p.Out.ACH.Trace == e.OriginalTrace || e.IsReject() // The code of a reject replaces the first eight digits.
		hasTrace = hasTrace || p.RefusedUnder(m.view, e.OriginalTrace) != 0
		if hasTrace && fits(&p) && e.Account != "" && bankfile.BareACHAccount(bankexport.PayeeOf(m.view, m.people, &p).Number) == bankfile.BareACHAccount(e.Account) {
			return p, true
		}
	}
	return m.webPayoutOf(e, fits)
}

func (m *achMatcher) answerableBatches() []payment.Batch {
	if m.traces == nil {
		m.traces = map[uint64]map[int64]store.ID{}
		m.batches = achBatchesSince(m.view, m.Tenant, m.file.Day.Plus(-lateReturnDays))
	}
	return m.batches
}

// tracedAs returns the payouts of the last lateReturnDays whose trace numbers end like this one, newest first. It reads a batch at most once.
func (m *achMatcher) tracedAs(trace string) (ids []store.ID) {
	sequence := (&payment.ACHEntry{Trace: trace}).Sequence()
	for _, b := range m.answerableBatches() {
		if sequence > b.ACH.LastTrace || sequence <= b.ACH.LastTrace-payment.MaxACHTraces {
			continue
		}
		if m.traces[b.Number] == nil {
			m.traces[b.Number] = map[int64]store.ID{}
			for _, p := range payment.InBatch(m.view, m.Tenant, b.Number) {
				m.traces[b.Number][p.Out.ACH.Sequence()] = p.ID
			}
			for _, e := range payment.FormerEntries(m.view, m.Tenant, b.Number) {
				m.traces[b.Number][e.ACH.Sequence()] = e.Payout
			}
		}
		if id, found := m.traces[b.Number][sequence]; found {
			ids = append(ids, id)
		}
	}
	return ids
}

func (j *job) recordACHAnswers(all []achRow, tried triedAnswers) error {
	rows := slices.DeleteFunc(slices.Clone(all), tried.has)
	j.result.Known += int64(len(all) - len(rows))
	if len(rows) == 0 {
		return nil
	}
	answers := make([]payment.ACHAnswer, len(rows))
	keys := make([]string, len(rows))
	for i := range rows {
		answers[i] = rows[i].ACHAnswer
		keys[i] = rows[i].key
	}
	done, err := submit(j, payment.RecordACHAnswers, payment.ACHAnswers{Tenant: j.Tenant, Rows: answers, Plan: j.planFor(keys)})
	if err != nil {
		return err
	}
	for i, result := range done.Rows {
		j.tellACH(&rows[i], result)
		j.answered = append(j.answered, rows[i].ACHAnswer)
		if j.Origin.DryRun {
			tried.add(&rows[i], result)
			j.tried.addAnswer(&rows[i], result)
		}
	}
	return j.followPayouts(keys, done.Followed)
}

func (j *job) tellACH(row *achRow, result payment.ACHResult) {
	switch result {
	case payment.ACHKnown:
		j.result.Known++
	case payment.ACHKept:
		j.result.note("The %s on line %d is about a payout that was lost in a restore from backup. "+
			"It takes effect when your application orders that payout again.", row.Code, row.entry.Line)
	case payment.ACHUnbooked:
		j.result.note("The %s could not be booked, so it moves no money, and raises the alarm %s. The alarm says why.", row.key, payment.ACHReturnUnclear)
	case payment.ACHDoubted:
		j.result.New++
		j.result.note("The bank has rejected the entry of payout %s (%s). The payout is in doubt and its money stays held, because the code may mean a duplicate. "+
			"Ask the bank. If it will not pay, import a CSV of outcomes (payout_id,outcome,reference,reason).", row.Payout, row.Code)
	case payment.ACHBooked:
		j.result.New++
		if row.IsChange() {
			j.result.note("The bank has sent a notification of change for payout %s (%s). "+
				"The payout's field correction shows the new bank details: use them for further payouts.", row.Payout, row.Code)
		} else {
			j.result.note("The bank has returned payout %s (%s), so its amount is refunded.", row.Payout, row.Code)
		}
	}
}
