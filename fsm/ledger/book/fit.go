package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

func isUpTo(p Posting) bool { return p.UpTo }

// fitAmounts lowers each UpTo posting to the amount that its accounts allow after the earlier postings. It returns the
// amounts of all postings, and the postings whose amount is not zero. With forced, money may leave a frozen account, but
// the limits still apply: a request for "whatever is there" must not create a debt.
//
// It rejects the draft instead of lowering a posting if the postings are in several currencies. Such a draft is an
// exchange, and lowering one side would change the exchange rate.
func (c *postingContext) fitAmounts(asked []Posting, forced bool) (amounts []ledger.Amount, left []Posting, err error) {
	changes := map[store.ID]ledger.Amount{} // positive if the account's balance grows
	var firstFull, firstShort *ledger.Account
	currencies := map[string]bool{}
	for _, p := range asked {
		debit, credit, err := c.sides(&p)
		if err != nil {
			return nil, nil, err
		}
		currencies[debit.Currency] = true
		sides := [...]struct {
			account *ledger.Account
			sign    ledger.Amount
		}{{&debit, debit.Signed(-1)}, {&credit, credit.Signed(1)}}
		for _, side := range sides {
			if !p.UpTo {
				break
			}
			if side.account.Flags&ledger.Closed != 0 {
				return nil, nil, ledger.ErrClosed.With(c.nameOf(side.account), field("postings"))
			}
			room := side.account.Room(c.ctx, side.sign, changes[side.account.ID], forced)
			if room == 0 && firstFull == nil {
				firstFull = side.account
			}
			if room < p.Amount && firstShort == nil {
				firstShort = side.account
			}
			p.Amount = min(p.Amount, room)
		}
		for _, side := range sides {
			changes[side.account.ID] += side.sign * p.Amount
		}
		amounts = append(amounts, p.Amount)
	}
	left = Fitted(asked, amounts)
	if len(left) == 0 {
		return nil, nil, c.lackOfFunds(firstFull)
	}
	lowersExchange := firstShort != nil && len(currencies) > 1
	if lowersExchange && !legacyLowersOneSideOfExchange(c.ctx) {
		return nil, nil, c.lackOfFunds(firstShort).With(fsm.Text("cause", "exchange"))
	}
	return amounts, left, nil
}

func (c *postingContext) lackOfFunds(a *ledger.Account) *fsm.Rejection {
	return ledger.ErrFunds.With(c.nameOf(a), fsm.Number("available", int64(a.Spendable(c.ctx))), field("postings"))
}

func (c *postingContext) nameOf(a *ledger.Account) fsm.Detail {
	return fsm.Text("account", ledger.NameOf(c.ctx, a.ID))
}

// Fitted returns the postings that were actually booked for a draft, given the Amounts of its result.
func Fitted(asked []Posting, amounts []ledger.Amount) []Posting {
	if len(amounts) == 0 {
		return asked
	}
	booked := make([]Posting, len(asked))
	for i, p := range asked {
		booked[i] = Posting{Debit: p.Debit, Credit: p.Credit, Amount: amounts[i]}
	}
	return slices.DeleteFunc(booked, func(p Posting) bool { return p.Amount == 0 })
}
