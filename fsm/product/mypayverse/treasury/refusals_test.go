package treasury_test

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
)

type firm = bank.Firm

var (
	token, hash = "0x" + strings.Repeat("7", 40), "0x" + strings.Repeat("a", 64)
	leader      = fsm.Actor{Kind: fsm.Node, ID: "node-1"}
)

// on makes the refusal of an input, after some things have happened to a new customer.
func on[In, Out any](c fsm.Command[In, Out], want *fsm.Rejection, input func(*firm) In, before ...func(*firm)) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error {
		f := b.NewFirm(true)
		for _, happen := range before {
			happen(f)
		}
		return bank.Submit(b, c, input(f))
	})
}

// guarded sends a good input as the owner of another customer, with a role that is not enough,
// and without a second factor.
func guarded[In, Out any](c fsm.Command[In, Out], unknown *fsm.Rejection, weak access.Role, input func(*firm) In) []bank.Refusal {
	as := func(role access.Role) func(*firm) In {
		return func(f *firm) In {
			in := input(f)
			if role == access.Owner {
				f = f.NewFirm(true)
			}
			who, _ := f.Hires("eve", role)
			f.As(who)
			return in
		}
	}
	return []bank.Refusal{on(c, unknown, as(access.Owner)), on(c, identity.ErrForbidden, as(weak)), on(c, identity.ErrWeakSession, passwordAlone(input))}
}

// passwordAlone asks for the second factor once a good input is made.
func passwordAlone[In any](input func(*firm) In) func(*firm) In {
	return func(f *firm) In {
		defer f.Set("MYPAYVERSE_REQUIRE_MFA", "1")
		return input(f)
	}
}

func setting(field string, s hotwallet.Settings) func(*firm) treasury.Change {
	return func(f *firm) treasury.Change { return f.Change(field, s) }
}

func twoPeople(f *firm) { f.Set("AEVION_FOUR_EYES", "1") }
func realChain(f *firm) { *f = *f.NewFirm(false) }

func withToken(f *firm) {
	fsmtest.Must(f.Machine, treasury.Configure, f.Change(treasury.Token, hotwallet.Settings{Token: token}))
}

func narrowed(f *firm) {
	fsmtest.Must(f.Machine, treasury.Configure, f.Change(treasury.Destinations, hotwallet.Settings{Destinations: []string{token}}))
}

// halted leaves a deposit and an empty hot wallet on a chain that has changed.
func halted(f *firm) {
	realChain(f)
	withToken(f)
	id, start := string(f.ID), hotwallet.Block{Number: 1, Hash: hash}
	bank.By(f.Bank, leader, hotwallet.Pin, hotwallet.Contact{Customer: id, Start: start, Chain: hotwallet.Chain{ID: 1337, Genesis: hash, TokenKnown: true}})
	bank.By(f.Bank, leader, hotwallet.Observe, hotwallet.Report{
		Customer: id, After: start, To: hotwallet.Block{Number: 2, Hash: hash}, Head: 2, PayoutCost: "1",
		Logs: []hotwallet.Log{{Hash: hash, Block: 2, From: token, To: f.Wallet, Amount: "5"}},
	})
	bank.By(f.Bank, leader, hotwallet.Note, hotwallet.Trouble{Customer: id, Raise: []hotwallet.Code{hotwallet.ChainChanged}})
}

func customerRefusals() []bank.Refusal {
	resume := setting(treasury.Paused, hotwallet.Settings{})
	sweep := func(f *firm) treasury.Sweeping { return treasury.Sweeping{Customer: f.ID} }
	wallet := func(name string) func(*firm) treasury.NewWallet {
		return func(f *firm) treasury.NewWallet { return f.NewWallet(name) }
	}
	return slices.Concat(
		guarded(treasury.Configure, access.ErrNoCustomer, access.Approver, resume),
		guarded(treasury.Provision, access.ErrNoCustomer, access.Approver, wallet("u2")),
		guarded(treasury.Rotate, access.ErrNoCustomer, access.Payer, wallet("hot/1")),
		guarded(treasury.Sweep, access.ErrNoCustomer, access.Payer, sweep),
		[]bank.Refusal{
			on(treasury.Create, identity.ErrForbidden, func(f *firm) treasury.Creation { return treasury.Creation{Profile: treasury.Profile{ID: f.ID}} }),
			on(treasury.Create, identity.ErrWeakSession, passwordAlone(func(*firm) treasury.Creation { return treasury.Creation{} })),
			on(treasury.Create, hotwallet.ErrInvalid, func(f *firm) treasury.Creation {
				return treasury.Creation{Profile: treasury.Profile{ID: "f" + f.ID[1:]}}
			}),
			on(treasury.Configure, treasury.ErrFixed, setting(treasury.Token, hotwallet.Settings{}), withToken),
			on(treasury.Configure, hotwallet.ErrInvalid, setting(treasury.AutoLimit, hotwallet.Settings{AutoLimit: "101"})),
			on(treasury.Configure, hotwallet.ErrUnread, resume, halted),
			on(treasury.Provision, hotwallet.ErrInvalid, wallet("a\x00")),
			on(treasury.Sweep, hotwallet.ErrNoGas, sweep, halted),
			on(treasury.Sweep, hotwallet.ErrInvalid, func(f *firm) treasury.Sweeping { return treasury.Sweeping{Customer: f.ID, Minimum: "x"} }),
			on(treasury.Rotate, hotwallet.ErrStale, wallet("hot/2")),
			on(treasury.Rotate, hotwallet.ErrTooMany, wallet("hot/33"), func(f *firm) {
				for i := range 32 {
					fsmtest.Must(f.Machine, treasury.Rotate, f.NewWallet(hotwallet.HotName(i+1)))
				}
			}),
		},
	)
}

func payoutRefusals() []bank.Refusal {
	order := func(amount hotwallet.Tokens) func(*firm) hotwallet.Order {
		return func(f *firm) hotwallet.Order { return f.Order(amount) }
	}
	yes := func(amount hotwallet.Tokens) func(*firm) treasury.Decision {
		return func(f *firm) treasury.Decision { return treasury.Decision{Subject: f.Pays(amount), Approve: true} }
	}
	paid := func(f *firm) treasury.Subject { return f.Pays("5") }
	return slices.Concat(
		guarded(treasury.Pay, access.ErrNoCustomer, access.Approver, order("5")),
		guarded(treasury.Decide, hotwallet.ErrNoTransaction, access.Payer, yes("500")),
		guarded(treasury.SpeedUp, hotwallet.ErrNoTransaction, access.Approver, paid),
		guarded(treasury.Cancel, hotwallet.ErrNoTransaction, access.Approver, paid),
		[]bank.Refusal{
			on(treasury.Pay, identity.ErrNoUser, func(f *firm) hotwallet.Order { return hotwallet.Order{Customer: string(f.ID), User: "u2"} }),
			on(treasury.Decide, access.ErrRelated, func(f *firm) treasury.Decision {
				twin, _ := f.Hires("twin", access.Payer)
				f.Set("MYPAYVERSE_INDEPENDENT_APPROVAL", "1")
				return treasury.Decision{Subject: treasury.Subject{ID: bank.By(f.Bank, twin, treasury.Pay, f.Order("500")).Transaction.ID}}
			}, twoPeople),
			on(treasury.Pay, hotwallet.ErrInvalid, order("0")),
			on(treasury.Pay, hotwallet.ErrNoToken, order("5"), realChain),
			on(treasury.Pay, hotwallet.ErrUnreachable, order("5"), realChain, withToken),
			on(treasury.Pay, hotwallet.ErrDestination, order("5"), narrowed),
			on(treasury.Pay, hotwallet.ErrInsufficient, order("5"), halted),
			on(treasury.Pay, hotwallet.ErrJustSent, order("500"), halted, func(f *firm) { f.Pays("500") }),
			on(treasury.Pay, hotwallet.ErrTooMany, order("500"), func(f *firm) {
				for range hotwallet.MaxOpen {
					f.Pays("500")
				}
			}),
			on(treasury.Decide, hotwallet.ErrNotWaiting, yes("5")),
			on(treasury.Decide, identity.ErrSecondPerson, yes("500"), twoPeople),
			on(treasury.Decide, identity.ErrSuspended, func(f *firm) treasury.Decision {
				payer, _ := f.Hires("payer", access.Payer)
				id := bank.By(f.Bank, payer, treasury.Pay, f.Order("500")).Transaction.ID
				f.Suspend(payer, true)
				return treasury.Decision{Subject: treasury.Subject{ID: id}, Approve: true}
			}),
			on(treasury.Decide, hotwallet.ErrInsufficient, yes("2000000")),
			on(treasury.Decide, hotwallet.ErrDestination, func(f *firm) treasury.Decision {
				defer narrowed(f)
				return yes("500")(f)
			}),
			on(treasury.Decide, hotwallet.ErrUnread, func(f *firm) treasury.Decision { return treasury.Decision{Subject: f.Pays("500")} }, halted),
			on(treasury.SpeedUp, hotwallet.ErrNotStuck, paid),
			on(treasury.Cancel, hotwallet.ErrCompleted, paid),
			on(treasury.Cancel, identity.ErrSuspended, paid, func(f *firm) { f.ImportList() }),
			on(treasury.Cancel, hotwallet.ErrUnread, func(f *firm) treasury.Subject { return f.Pays("500") }, halted),
		},
	)
}

func TestEveryRejectionIsReached(t *testing.T) {
	bank.CheckRefusals(t, "treasury.", append(customerRefusals(), payoutRefusals()...))
}
