package unclaimed_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/product/qash/exchange"
	"coffer/fsm/wallet"
)

// refusalsOfBoth spoils the request for a suspended organizer's wallet, and that for their campaign.
func refusalsOfBoth(want *fsm.Rejection, spoil func(o *office, owner fsm.Actor)) []bank.Refusal {
	prepare := func(b *bank.Bank) []unclaimed.Money {
		o := officeOf(b, identity.AEVION)
		organizer, campaign := o.campaign()
		o.identify()
		o.donor("dana", campaign, 900)
		bank.By(b, o.first, donation.DisburseCampaign, donation.Disbursement{ID: campaign, Amount: 100})
		o.Suspend(organizer, true)
		listed := o.listed()
		o.As(o.first)
		spoil(o, organizer)
		return listed
	}
	return []bank.Refusal{
		bank.On(unclaimed.Pay.Name, want.Code, func(b *bank.Bank) error {
			return bank.Submit(b, unclaimed.Pay, unclaimed.Order{Account: prepare(b)[0].Account, Amount: 100})
		}),
		bank.On(unclaimed.GiveBack.Name, want.Code, func(b *bank.Bank) error {
			return bank.Submit(b, unclaimed.GiveBack, unclaimed.Return{Account: prepare(b)[1].Account})
		}),
	}
}

func refusalAtQash(want *fsm.Rejection, prepare func(*bank.Partner) unclaimed.Order) bank.Refusal {
	return bank.On(unclaimed.Pay.Name, want.Code, func(b *bank.Bank) error {
		o := officeOf(b, identity.Qash)
		p := fundedPartner(o)
		p.Deposit(p.Pesos, 900)
		order := prepare(p)
		ban(p)
		o.As(o.first)
		return bank.Submit(b, unclaimed.Pay, order)
	})
}

func TestEveryRejectionIsReached(t *testing.T) {
	bank.CheckRefusals(t, "unclaimed.", slices.Concat(
		refusalsOfBoth(identity.ErrForbidden, func(o *office, _ fsm.Actor) { o.Register("stranger@example.org") }),
		refusalsOfBoth(payment.ErrNotUnclaimed, func(o *office, owner fsm.Actor) { o.Suspend(owner, false) }),
		refusalsOfBoth(payment.ErrUnclaimedHeld, func(o *office, owner fsm.Actor) { o.Stop(bank.CustomerRef(owner)) }),
		refusalsOfBoth(identity.ErrSecondPerson, func(o *office, _ fsm.Actor) {
			o.identify() // It is the organizer's identity.
			o.goLive()
		}),
		[]bank.Refusal{
			refusalAtQash(unclaimed.ErrAmount, func(p *bank.Partner) unclaimed.Order { return unclaimed.Order{Account: p.Pesos, Amount: -1} }),
			refusalAtQash(unclaimed.ErrNoDebit, func(p *bank.Partner) unclaimed.Order {
				return unclaimed.Order{Account: p.Pesos, Amount: 1, Debit: "unknown"}
			}),
			refusalAtQash(wallet.ErrNoRail, func(p *bank.Partner) unclaimed.Order {
				p.Set("COFFER_SANDBOX", "0")
				return unclaimed.Order{Account: p.Pesos, Amount: 1}
			}),
			refusalAtQash(ledger.ErrTooLarge, func(p *bank.Partner) unclaimed.Order {
				p.WearOut()
				return unclaimed.Order{Account: p.Pesos, Amount: 1}
			}),
			refusalAtQash(exchange.ErrTooSmall, func(p *bank.Partner) unclaimed.Order {
				tokens := p.Account("USDC")
				p.Deposit(tokens, 1_000_000)
				return unclaimed.Order{Account: tokens, Amount: 9999}
			}),
		},
	))
}

// identify verifies the acting user, always as the same person.
func (o *office) identify() {
	o.Set("QPAYNET_KYC_AUTO_VERIFY", "1")
	fsmtest.Must(o.Machine, kyc.SubmitCase, kyc.Submit{FullName: "sealed", Number: "sealed", Person: "hash"})
}
