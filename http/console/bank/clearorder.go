package bank

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

// batchPrefix marks the number of a batch among the ticks, because a number may be a reference too.
const batchPrefix = "batch "

// order is a form whose texts have been looked up, so that none of them gets into the log in clear.
type order struct {
	payment.Clear
	in      *clearRequest
	rules   console.Clearing
	emails  map[string]string // the keyed hashes of the addresses that were typed
	shareOf func(store.ID) payment.Share

	line         payment.Unmatched
	ofLedger     bool
	transactions []string
	moved        ledger.Amount // by the transactions, on the side of the line
}

func (o *order) resolve(v *store.View) error {
	o.line, _ = payment.GetUnmatched(v, o.Tenant, o.ID)
	o.ofLedger = payment.IsBound(v, o.Tenant)
	switch {
	case o.line.ID == "":
		return payment.ErrNoUnmatched
	case o.As == asMatch:
		return o.resolveMatches(v)
	case o.As == payment.AsCredit, o.As == payment.AsDebit:
		return o.resolveRows(v)
	case o.As == payment.AsCharge && 0 < o.line.TakenBack && o.line.TakenBack < o.line.Amount:
		o.Portions = []payment.Portion{{Amount: o.line.TakenBack}}
	}
	return nil
}

// resolveRows reads accounts and amounts. One row may lack its amount, and gets what the others leave.
func (o *order) resolveRows(v *store.View) error {
	rest, open := o.line.Amount, -1
	for row := range payment.MaxPieces {
		number := strconv.Itoa(row)
		field, typed := "parts."+number, strings.TrimSpace(o.in.Parts[number])
		if row == 0 {
			field, typed = map[bool]string{true: "account", false: "payee"}[o.ofLedger], o.in.Payee+o.in.Account
		}
		decimal, hasAmount := o.in.Amounts[number]
		units, _ := money.ParseDecimal(decimal, money.Decimals(o.line.Currency)) // The form has checked it.
		amount := ledger.Amount(units)
		switch {
		case typed == "" && !hasAmount && row > 0:
			continue
		case hasAmount && (amount < 1 || amount > ledger.MaxAmount), !hasAmount && open >= 0:
			return api.Invalid("amounts."+number, "must be an amount above zero")
		case !hasAmount:
			open = len(o.Portions)
		}
		account, err := o.find(v, field, typed)
		if err != nil {
			return err
		}
		o.Portions = append(o.Portions, payment.Portion{Account: account, Amount: amount})
		rest -= amount
	}
	switch {
	case rest < 0 && (open >= 0 || !o.in.ChargeRest):
		return api.Invalid("amounts.0", "and the other amounts add up to "+console.Sum(-rest, o.line.Currency)+" more than the statement line’s amount")
	case open >= 0 && rest == 0:
		return api.Invalid("amounts.0", "and the other amounts already use up the statement line’s amount, so nothing is left for the row whose amount is empty; lower an amount, or clear that row")
	case open >= 0:
		o.Portions[open].Amount = rest
	}
	o.ChargeRest = o.in.ChargeRest
	if !o.ofLedger && len(o.Portions) == 1 && o.Portions[0].Amount == o.line.Amount {
		o.To = o.Portions[0].Account
		o.Portions = nil
	}
	return nil
}

// find returns an account of a ledger, or what payment.Clear.To takes. The command refuses a payee that is unknown.
func (o *order) find(v *store.View, field, typed string) (store.ID, error) {
	typed = console.Key(typed)
	switch {
	case typed == "":
		return "", api.Invalid(field, "must be given")
	case o.rules.FindPayee != nil:
		return o.rules.FindPayee(v, &o.line, typed, o.emails[typed]), nil
	case !o.ofLedger:
		return partnerOrUser(v, &o.line, typed, o.emails[typed]), nil
	}
	a, found := ledger.Named(v, o.line.Ledger(), typed)
	switch {
	case o.bound(v) == "":
		return "", api.Invalid(field, "cannot be used yet: an operator must first run coffer payment bind to add the account that mirrors the bank account in "+o.line.Currency)
	case !found:
		return "", api.Invalid(field, fmt.Sprintf("must be the name of an account of the ledger, which %.60q is not; capitals count", typed))
	case a.ID == o.bound(v):
		return "", api.Invalid(field, "must not be the account that mirrors the bank account; choose the other side of the booking")
	case a.Currency != o.line.Currency:
		return "", api.Invalid(field, "must be an account in the currency of the statement line, "+o.line.Currency)
	}
	return a.ID, nil
}

// bound is the ledger's account for the bank in the line's currency, if it has one.
func (o *order) bound(v *store.View) store.ID {
	bank, _ := book.BankOf(v, o.Tenant) // A ledger with lines has a bank account.
	bound, _ := bank.In(o.line.Currency)
	return bound.ID
}

func (o *order) resolveMatches(v *store.View) error {
	var payouts []store.ID
	for _, typed := range slices.Concat(o.in.Matches, o.in.IDs) {
		typed = console.Key(typed)
		if o.addTransaction(v, typed) {
			continue
		}
		if p, isElsewhere := o.payoutElsewhere(v, typed); isElsewhere {
			const reason = "contains %.40q, a payout that leaves from the bank account %s; a line can be matched only with payouts of its own bank account"
			return api.Invalid("ids", fmt.Sprintf(reason, typed, payment.BankAccountOf(p.Tenant)))
		}
		found := o.payoutsOf(v, typed)
		if len(found) == 0 || len(payouts) > payment.MaxBatch {
			return api.Invalid("ids", fmt.Sprintf("contains %.40q, which is not a known transaction or payout, nor a batch that the bank has yet to debit", typed))
		}
		payouts = append(payouts, slices.DeleteFunc(found, func(id store.ID) bool { return slices.Contains(payouts, id) })...)
	}
	for typed := range strings.FieldsFuncSeq(o.in.Further, func(r rune) bool { return r == ';' }) {
		typed = strings.TrimSpace(typed)
		unsigned, isReturn := strings.CutPrefix(strings.Replace(typed, "−", "-", 1), "-")
		amount, err := money.ReadAmount(unsigned, o.line.Currency)
		if err != nil {
			return api.Invalid("further", fmt.Sprintf("contains %.40q, which %v", typed, err))
		}
		if isReturn {
			amount = -amount
		}
		o.Amounts = append(o.Amounts, ledger.Amount(amount))
	}
	if (len(payouts)+len(o.Amounts) == 0) == (len(o.transactions) == 0) {
		return api.Invalid("ids", "must, together with the ticked items, name at least one transaction or payout, and must not mix transactions with payouts")
	}
	o.As = payment.AsSplit
	isNamed := len(payouts) == 1 && payouts[0] == o.line.Payment && !o.line.MayBeSplit(v)
	if isNamed || len(payouts) == 1 && !o.line.Debit && o.line.Payment == "" {
		o.As = payment.AsPayout
	}
	for _, id := range payouts {
		o.Payouts = append(o.Payouts, o.shareOf(id))
	}
	return nil
}

// addTransaction reports whether a text is the id or the reference of one of the ledger's transactions.
func (o *order) addTransaction(v *store.View, typed string) bool {
	if height, isReference := book.ByReference(v, o.line.Ledger(), typed); isReference {
		typed = new(ledger.FactAt(v, height-1)).TransactionID()
	}
	f, err := book.FindEntry(v, o.line.Ledger(), typed)
	if err != nil || !o.ofLedger {
		return false
	}
	if !slices.Contains(o.transactions, f.TransactionID()) {
		bank, _ := book.BankOf(v, o.Tenant)
		o.transactions = append(o.transactions, f.TransactionID())
		o.moved = o.moved.PlusCapped(o.side() * bank.Movement(f.Legs, o.line.Currency))
	}
	return true
}

func (o *order) side() ledger.Amount {
	if o.line.Debit {
		return -1
	}
	return 1
}

// payoutElsewhere returns the payout with an id or a reference, if it leaves from another bank account of the line's ledger.
func (o *order) payoutElsewhere(v *store.View, typed string) (payment.Payment, bool) {
	name := o.line.Ledger()
	for _, id := range []store.ID{store.ID(typed), payment.PayoutID(v, name, typed)} {
		if p, found := payment.GetInLedger(v, name, id); found {
			return p, o.ofLedger && p.Tenant != o.Tenant
		}
	}
	return payment.Payment{}, false
}

// payoutsOf returns the payout that an id, a reference or 32 digits name, or those that await their debit in a batch.
// A batch is named by its number or its MsgId. A payment API takes payment.MaxParts of it, and the rest of the line waits.
func (o *order) payoutsOf(v *store.View, typed string) (ids []store.ID) {
	byID, _ := payment.Get(v, o.Tenant, store.ID(typed))
	byReference, _ := payment.Get(v, o.Tenant, payment.PayoutID(v, payment.LedgerOf(o.Tenant), typed))
	byDigits, _ := payment.PayoutByDigits(v, o.Tenant, typed)
	if id := cmp.Or(byID.ID, byReference.ID, byDigits.ID); id != "" {
		return []store.ID{id}
	}
	number, _ := bankimport.BatchNumberOf(v, o.Tenant, strings.TrimPrefix(typed, batchPrefix))
	for _, p := range payment.InBatch(v, o.Tenant, number) {
		hasRoom := o.ofLedger || len(ids) < payment.MaxParts
		if hasRoom && p.Currency == o.line.Currency && p.AwaitsDebit(v) {
			ids = append(ids, p.ID)
		}
	}
	return ids
}
