package clearing_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/store"
)

func refused[In, Out any](c fsm.Command[In, Out], with *fsm.Rejection, prepare func(*shop) In) bank.Refusal {
	return bank.On(c.Name, with.Code, func(b *bank.Bank) error { return bank.Submit(b, c, prepare(shopIn(b))) })
}

// foreign acts as another app from now on.
func foreign[In any](s *shop, in In) In {
	s.NewApp()
	return in
}

func ofRules[In, Out any](c fsm.Command[In, Out], in In) []bank.Refusal {
	return []bank.Refusal{
		refused(c, issuing.ErrNoCard, func(s *shop) In { return foreign(s, in) }),
		refused(c, issuing.ErrStatus, func(s *shop) In { s.closeAll(); return in }),
	}
}

func reused(s *shop) clearing.Message {
	return clearing.Message{Reference: s.authorize(s.purchase(1, "AED")).Reference, Facts: "others"}
}

func ofMessages() (cases []bank.Refusal) {
	for _, c := range []fsm.Command[clearing.Message, clearing.Answer]{clearing.Clear, clearing.Refund, clearing.Reverse} {
		cases = append(cases, refused(c, account.ErrReference, reused),
			refused(c, clearing.ErrMessage, func(s *shop) clearing.Message { return foreign(s, s.after(s.paid(1), 1)) }))
		if c.Name != clearing.Reverse.Name {
			cases = append(cases, refused(c, account.ErrCurrency, func(s *shop) clearing.Message { return s.byPAN(1, "CHF") }),
				refused(c, ledger.ErrTooLarge, func(s *shop) clearing.Message { return s.byPAN(ledger.MaxAmount, "USD") }))
		}
	}
	return append(cases,
		refused(clearing.Authorize, account.ErrReference, func(s *shop) clearing.Request { return clearing.Request{Message: reused(s)} }),
		refused(clearing.Authorize, account.ErrCurrency, func(s *shop) clearing.Request { return s.purchase(1, "CHF") }),
		refused(clearing.Authorize, ledger.ErrTooLarge, func(s *shop) clearing.Request { return s.purchase(ledger.MaxAmount, "USD") }),
		refused(clearing.Reverse, ledger.ErrTooLarge, func(s *shop) clearing.Message {
			cash := s.authorize(s.withdrawal(1000)).Number
			s.win(cash) // whose credit the reversal has to take back
			s.wearOut()
			return s.after(cash, 0)
		}),
		refused(clearing.Expire, fsm.ErrNotPermitted, func(*shop) fsm.Nothing { return fsm.Nothing{} }),
		refused(clearing.Decide, clearing.ErrMessage, func(s *shop) clearing.Verdict { return foreign(s, clearing.Verdict{Authorization: s.paid(1)}) }),
		refused(clearing.Decide, ledger.ErrTooLarge, func(s *shop) clearing.Verdict {
			s.askPartner(true)
			first, second := s.authorize(s.withdrawal(1000)), s.authorize(s.withdrawal(1000))
			s.wearOut()
			s.wait(store.Minute) // the leader declines what it cannot post, one at a time
			s.Equal(s.find(first.Number).Standing.Stage, clearing.Declined)
			return clearing.Verdict{Authorization: second.Number}
		}))
}

func ofDisputes() []bank.Refusal {
	ruling := func(status clearing.DisputeStatus) func(*shop) clearing.Ruling {
		return func(s *shop) clearing.Ruling { return clearing.Ruling{Dispute: s.disputed(), Status: status} }
	}
	return []bank.Refusal{
		refused(clearing.OpenDispute, account.ErrNoTransaction, func(s *shop) clearing.Claim { return foreign(s, clearing.Claim{Payment: s.paid(1)}) }),
		refused(clearing.OpenDispute, clearing.ErrOverClaim, func(s *shop) clearing.Claim { return clearing.Claim{Payment: s.paid(1), Amount: 2} }),
		refused(clearing.OpenDispute, clearing.ErrIndisputable, func(s *shop) clearing.Claim {
			defer s.Advance(121 * store.Day)
			return clearing.Claim{Payment: s.paid(1)}
		}),
		refused(clearing.DecideDispute, clearing.ErrNoDispute, func(s *shop) clearing.Ruling { return foreign(s, ruling(clearing.Won)(s)) }),
		refused(clearing.DecideDispute, clearing.ErrDisputeState, ruling(clearing.Open)),
		refused(clearing.DecideDispute, identity.ErrSecondPerson, ruling(clearing.Won)),
		refused(clearing.DecideDispute, ledger.ErrTooLarge, func(s *shop) clearing.Ruling {
			d := bank.By(s.Bank, s.Second, clearing.DecideDispute, ruling(clearing.Credited)(s))
			s.wearOut()
			return clearing.Ruling{Dispute: d.Number, Status: clearing.Lost}
		}),
	}
}

func TestEveryRejectionIsReached(t *testing.T) {
	limit := func(with *fsm.Rejection, in clearing.NewLimit) bank.Refusal {
		return refused(clearing.SetLimit, with, func(*shop) clearing.NewLimit { return in })
	}
	bank.CheckRefusals(t, "clearing.", slices.Concat(ofMessages(), ofDisputes(),
		ofRules(clearing.SetSecurity, clearing.NewSetting{Card: 1}), ofRules(clearing.SetControls, clearing.NewControls{Card: 1}),
		ofRules(clearing.SetLimit, clearing.NewLimit{Card: 1}), []bank.Refusal{
			bank.OfFirstCredential(clearing.Authorize), bank.OfFirstCredential(clearing.Clear),
			bank.OfFirstCredential(clearing.Reverse), bank.OfFirstCredential(clearing.Refund),
			bank.OfSeenKey(clearing.Reverse, func(b *bank.Bank) clearing.Message {
				s := shopIn(b)
				s.As(s.Second)
				return s.after(s.authorize(s.purchase(100, "AED")).Number, 100)
			}),
			bank.OfSeenKey(clearing.Refund, func(b *bank.Bank) clearing.Message {
				s := shopIn(b)
				s.As(s.Second)
				paid := s.authorize(s.purchase(100, "AED")).Number
				must(s, clearing.Clear, s.after(paid, 100))
				return s.after(paid, 100)
			}),
			refused(clearing.DecideDispute, fsm.ErrApproverRequired, func(s *shop) clearing.Ruling {
				paid := s.authorize(s.purchase(100, "AED"))
				fsmtest.Must(s.Machine, clearing.Clear, clearing.Message{Reference: "clearing", Authorization: paid.Number, Money: account.Money{Amount: 100}})
				d := fsmtest.Must(s.Machine, clearing.OpenDispute, clearing.Claim{Payment: paid.Number})
				s.EnterProduction()
				return clearing.Ruling{Dispute: d.Number, Status: clearing.Won}
			}),
			limit(clearing.ErrNoLimit, clearing.NewLimit{ID: 1, Type: account.Transfer}),
			limit(clearing.ErrLimitType, clearing.NewLimit{Card: 1, ID: 1, Type: account.Withdrawal}),
			limit(clearing.ErrLimitValue, clearing.NewLimit{Card: 1, ID: 1, Type: account.Purchase, Value: 5_000_001}),
		}))
}
