package safeguarding

import (
	"maps"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/settings"
	"coffer/store"
)

// Cover says what stands at present behind a currency for which no bank has stated a balance. Amounts are minor units.
type Cover struct {
	API      string `json:"api"` // as in an Item
	Currency string `json:"currency"`
	// Owed leaves out the sandbox's play money.
	Owed ledger.Amount `json:"owed"`
	// OnChain is what blockchains have shown to have come in, less what has gone out.
	OnChain ledger.Amount `json:"onChain"`
	// InDollars is how much of Qash's USDC is covered by dollars at the bank that are owed to nobody.
	InDollars ledger.Amount `json:"inDollars"`
	// ByHand is what only the word of staff covers, until its statement line comes or is overdue.
	ByHand ledger.Amount `json:"byHand"`
	// Uncovered is what nothing stands behind, apart from what an Item has as its shortfall.
	Uncovered ledger.Amount `json:"uncovered"`
}

// Qash changes dollars into USDC at par, and only in its books. So those dollars have to stay at the bank.
const (
	dollars     = "USD"
	usdc        = "USDC"
	usdcPerCent = 10_000
)

// uncoveredReason names no amount, like shortReason.
const uncoveredReason = "uncovered: customers are owed money in this currency that no bank statement or blockchain shows; run coffer books safeguarding"

// NeedsCover reports whether what the payment APIs owe is checked even though no statement was ever imported.
func NeedsCover(r store.Reader) bool { return !settings.Sandbox.Of(r) }

// balance is what is owed in one currency apart from blockchains, and what is held for it.
type balance struct {
	owed ledger.Amount
	// held trusts what staff have confirmed. proven does so only until the statement line is overdue.
	held, proven ledger.Amount
	byHand       ledger.Amount // of proven, what is needed and has no line yet
	inDollars    ledger.Amount
	behindUSDC   ledger.Amount // see Item
	// isAtBank says that the bank has stated a balance or a line for it, so that a lack is a shortfall.
	isAtBank bool
	parts    Workings
}

// lack is what nothing covers. It is either a shortfall or uncovered.
func (b *balance) lack() ledger.Amount { return max(b.owed-b.inDollars-b.proven, 0) }

func (b *balance) shortfall() ledger.Amount {
	if !b.isAtBank {
		return 0
	}
	return max(b.owed-b.inDollars-b.held, 0)
}

func (b *balance) uncovered() ledger.Amount {
	return b.lack() - b.shortfall()
}

// balances has every currency of the books and of the statements at the end of a survey's day. The survey must have its positions.
func (all surveys) balances(s *survey) (map[string]*balance, error) {
	for currency := range all.account.lastDays() {
		s.of(currency)
	}
	balances := map[string]*balance{}
	for currency, f := range s.currencies {
		stated := all.account.lastDayUntil(currency, s.day)
		held, err := all.held(s, currency, stated)
		if err != nil {
			return nil, err
		}
		hasLines := all.account.imported && f.atBank && money.Of(currency).Numeric != ""
		b := &balance{isAtBank: stated != 0 || hasLines}
		b.owed = s.sum(max(s.sum(f.owed, -f.elsewhere, -f.paidOut), 0), f.unclaimed)
		b.held = max(held, 0) // An overdraft holds nothing, and is owed to no customer.
		b.proven = b.held
		b.parts = Workings{StatedDay: stated, Stated: all.account.stated[closing{currency, stated}].Closing.Amount, Unclaimed: f.unclaimed}
		b.parts.Moved = s.sum(held, -b.parts.Stated)
		b.parts.Overdraft = max(-held, 0)
		b.parts.InBooks = max(s.sum(f.owed, -f.elsewhere), 0)
		b.parts.PaidOut = s.sum(b.parts.InBooks, f.unclaimed, -b.owed)
		if stated == 0 {
			b.proven = max(b.held-max(f.overdue, 0), 0)
			withLines := max(b.proven-max(f.confirmed, 0), 0)
			b.byHand = max(min(b.owed, b.proven)-withLines, 0)
		}
		balances[currency] = b
	}
	if all.account.ledger == nil && slices.Contains(all.account.apis, identity.Qash) {
		backWithDollars(balances[usdc], balances[dollars])
	}
	return balances, nil
}

func backWithDollars(tokens, cents *balance) {
	if tokens == nil || cents == nil {
		return
	}
	tokens.isAtBank = tokens.isAtBank || cents.isAtBank
	tokens.inDollars = max(tokens.owed-tokens.proven, 0)
	cents.behindUSDC = tokens.inDollars / usdcPerCent
	if tokens.inDollars%usdcPerCent > 0 {
		cents.behindUSDC++
	}
	spare := max(cents.proven-cents.owed, 0)
	if spare <= tokens.inDollars/usdcPerCent {
		tokens.inDollars = spare * usdcPerCent
	}
}

// covers lists the currencies of the payment APIs that a blockchain, dollars or the word of staff cover, or that lack cover.
func (all surveys) covers() (covers []Cover, err error) {
	if !all.needsCover || all.account.ledger != nil {
		return nil, nil
	}
	s, err := all.now()
	if err != nil {
		return nil, err
	}
	balances, err := all.balances(s)
	if err != nil {
		return nil, err
	}
	for _, currency := range slices.Sorted(maps.Keys(balances)) {
		f, b := s.of(currency), balances[currency]
		c := Cover{API: all.account.name(), Currency: currency, OnChain: f.onChain, InDollars: b.inDollars, ByHand: b.byHand, Uncovered: b.uncovered()}
		c.Owed = s.sum(max(s.sum(f.owed, f.onChain, -f.elsewhere), 0), f.unclaimed)
		if c.Owed > 0 && (c.OnChain > 0 || c.InDollars > 0 || c.ByHand > 0 || c.Uncovered > 0) {
			covers = append(covers, c)
		}
	}
	return covers, s.err
}
