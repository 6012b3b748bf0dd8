package issuing_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
)

// causes do to an active physical card what brings a refusal about, and return the card to ask for.
var causes = map[*fsm.Rejection]func(*issuer, issuing.Card) issuing.Card{
	issuing.ErrStatus:           func(i *issuer, c issuing.Card) issuing.Card { return must(i, issuing.CloseCard, it(c)) },
	issuing.ErrType:             func(i *issuer, _ issuing.Card) issuing.Card { i.plainTier(); return i.active(issuing.Virtual) },
	issuing.ErrNoCard:           func(i *issuer, c issuing.Card) issuing.Card { i.NewApp(); return c },
	holder.ErrNoHolder:          func(i *issuer, c issuing.Card) issuing.Card { i.NewApp(); return c },
	issuing.ErrNoThreeDS:        func(i *issuer, _ issuing.Card) issuing.Card { i.plainTier(); return i.active(issuing.Virtual) },
	issuing.ErrNotOffered:       func(i *issuer, c issuing.Card) issuing.Card { i.plainTier(); return c },
	issuing.ErrActivationLocked: func(i *issuer, c issuing.Card) issuing.Card { i.wearOut(it(c)); return c },
	issuing.ErrReveals:          func(i *issuer, c issuing.Card) issuing.Card { i.wearOut(it(c)); return c },
	account.ErrNotFound:         func(i *issuer, c issuing.Card) issuing.Card { i.account = 99; return c },
	issuing.ErrWrongAccount: func(i *issuer, c issuing.Card) issuing.Card {
		i.account = i.Account(i.Holder("omar").Number, "AED").Number
		return c
	},
	account.ErrInactive: func(i *issuer, c issuing.Card) issuing.Card {
		must(i, account.UpdateAccount, account.Update{Account: i.account, Status: account.Blocked})
		return c
	},
	holder.ErrNotActive: func(i *issuer, c issuing.Card) issuing.Card {
		must(i, holder.Update, holder.Change{Holder: c.Holder, Status: holder.Blocked})
		return c
	},
	holder.ErrUnverified: func(i *issuer, c issuing.Card) issuing.Card {
		must(i, holder.Decide, holder.Decision{Holder: c.Holder, Reason: "sealed"})
		return c
	},
	issuing.ErrNoTier: func(i *issuer, c issuing.Card) issuing.Card {
		i.Set("VAULTSPAY_TIERS", `[{"id":1,"title":"Withdrawn","status":false}]`)
		return c
	},
	issuing.ErrQuota: func(i *issuer, c issuing.Card) issuing.Card {
		i.Set("VAULTSPAY_TIERS", `[{"id":1,"title":"Rare","cardLimit":1}]`)
		i.attendAt(c.Expiry.End())
		i.active(issuing.Virtual)
		return c
	},
	issuing.ErrReport: func(i *issuer, c issuing.Card) issuing.Card {
		return must(i, issuing.FileReport, issuing.Filing{Subject: it(c), Incident: issuing.Other}).Card
	},
	issuing.ErrConversion: func(i *issuer, _ issuing.Card) issuing.Card { return i.converting() },
	issuing.ErrNoPIN: func(i *issuer, _ issuing.Card) issuing.Card {
		s := it(i.converting())
		must(i, issuing.TrackManufacturing, issuing.Step{Subject: s, Stage: issuing.Manufactured})
		return must(i, issuing.TrackDelivery, issuing.Step{Subject: s, Stage: issuing.Delivered})
	},
}

func (i *issuer) plainTier() {
	i.Set("VAULTSPAY_TIERS", `[{"id":1,"title":"Plain","cardTypes":"VIRTUAL","is3DS":false}]`)
}

func (i *issuer) converting() issuing.Card {
	c := must(i, issuing.ApplyConversion, issuing.Application{Subject: it(i.active(issuing.Virtual))})
	return must(i, issuing.DecideConversion, issuing.Choice{Subject: it(c), Yes: true})
}

// trial is one refusal in the making.
type trial struct {
	*issuer
	want  *fsm.Rejection
	first issuing.Card
}

// caused returns a card for which the refusal is due, unless the input has to cause it.
func (t trial) caused() issuing.Subject {
	if cause := causes[t.want]; cause != nil {
		return it(cause(t.issuer, t.first))
	}
	return it(t.first)
}

func (t trial) reviewed() issuing.Subject {
	if t.want != issuing.ErrReport {
		t.ReportCard(t.first, issuing.Damaged)
	}
	return t.caused()
}

// but leaves a value out where that causes the refusal.
func but[T any](t trial, refusal *fsm.Rejection, value T) (zero T) {
	if t.want == refusal {
		return zero
	}
	return value
}

// each makes a case for every refusal of a command.
func each[In, Out any](c fsm.Command[In, Out], input func(trial) In) (cases []bank.Refusal) {
	for _, want := range c.Rejects {
		if want == identity.ErrScopeMissing {
			cases = append(cases, bank.OfFirstCredential(c))
			continue
		}
		if want == fsm.ErrApproverRequired { // seenKeyRefusals has these.
			continue
		}
		cases = append(cases, bank.On(c.Name, want.Code, func(b *bank.Bank) error {
			i := issuerOn(b)
			return bank.Submit(b, c, input(trial{i, want, i.active(issuing.Physical)}))
		}))
	}
	return cases
}

func (t trial) choice() issuing.Choice { return issuing.Choice{Subject: t.caused(), Yes: true} }
func (t trial) step() issuing.Step     { return issuing.Step{Subject: t.caused(), Stage: issuing.Failed} }

func (t trial) visit() issuing.Visit {
	purpose := issuing.ToActivate
	switch t.want {
	case issuing.ErrReveals:
		purpose = issuing.ToView
	case issuing.ErrWeakPIN:
		purpose = issuing.ToSetPIN
	}
	l := must(t.issuer, issuing.MakeLink, issuing.NewLink{Subject: it(t.first), Purpose: purpose})
	t.caused()
	return issuing.Visit{Link: but(t, issuing.ErrNoLink, l.ID)}
}

func TestRefusals(t *testing.T) {
	bank.CheckRefusals(t, "issuing.", slices.Concat(
		each(issuing.BlockCard, trial.caused), each(issuing.ResumeCard, trial.caused), each(issuing.ToggleFreeze, trial.caused),
		each(issuing.CloseCard, trial.caused), each(issuing.DeclineReport, trial.caused), each(issuing.RenewCard, trial.reviewed),
		each(issuing.EnrolCard, trial.choice), each(issuing.DecideConversion, trial.choice),
		each(issuing.TrackManufacturing, trial.step), each(issuing.TrackDelivery, trial.step), each(issuing.UseLink, trial.visit),
		[]bank.Refusal{bank.OfFirstCredential(issuing.RevealBatch)}, seenKeyRefusals(),
		each(issuing.AttendDue, func(trial) fsm.Nothing { return fsm.Nothing{} }),
		each(issuing.ActivateCard, func(t trial) issuing.Activation { return issuing.Activation{Subject: t.caused()} }),
		each(issuing.RevealCard, func(t trial) issuing.Look { return issuing.Look{Subject: t.caused(), At: issuing.ItsCVV} }),
		each(issuing.FileReport, func(t trial) issuing.Filing { return issuing.Filing{Subject: t.caused(), Incident: issuing.Lost} }),
		each(issuing.MakeLink, func(t trial) issuing.NewLink {
			return issuing.NewLink{Subject: t.caused(), Purpose: issuing.ToActivate}
		}),
		each(issuing.SetPIN, func(t trial) issuing.NewPIN {
			return issuing.NewPIN{Subject: t.caused(), PIN: but(t, issuing.ErrWeakPIN, t.first.PIN)}
		}),
		each(issuing.ReplaceCard, func(t trial) issuing.Replacement {
			return issuing.Replacement{Subject: t.reviewed(), PANs: but(t, issuing.ErrNoPAN, t.PANs())}
		}),
		each(issuing.ChangeAccount, func(t trial) issuing.NewAccount {
			s := t.caused()
			return issuing.NewAccount{Subject: s, Account: t.account}
		}),
		each(issuing.ApplyConversion, func(t trial) issuing.Application {
			t.first = t.active(issuing.Virtual)
			return issuing.Application{Subject: t.caused()}
		}),
		each(issuing.ReviewReport, func(t trial) issuing.Subject {
			unreported := t.ordered()
			t.caused()
			return it(unreported)
		}),
		each(issuing.ProduceCard, func(t trial) issuing.Subject {
			if t.want == issuing.ErrNoPIN {
				return it(t.ordered())
			}
			return t.caused()
		}),
		each(issuing.IssueCard, func(t trial) issuing.Order {
			t.caused()
			o := t.order(issuing.Physical)
			o.Name, o.PANs = but(t, issuing.ErrName, o.Name), but(t, issuing.ErrNoPAN, o.PANs)
			return o
		}),
	))
}

func ofSeenKey[In, Out any](c fsm.Command[In, Out], input func(*issuer) In) bank.Refusal {
	return bank.OfSeenKey(c, func(b *bank.Bank) In {
		i := issuerOn(b)
		i.As(i.Second)
		return input(i)
	})
}

func seenKeyRefusals() []bank.Refusal {
	return []bank.Refusal{
		ofSeenKey(issuing.RevealCard, func(i *issuer) issuing.Look {
			return issuing.Look{Subject: it(i.active(issuing.Virtual)), At: issuing.ItsCVV}
		}),
		ofSeenKey(issuing.MakeLink, func(i *issuer) issuing.NewLink {
			return issuing.NewLink{Subject: it(i.active(issuing.Virtual)), Purpose: issuing.ToView}
		}),
		ofSeenKey(issuing.SetPIN, func(i *issuer) issuing.NewPIN {
			card := i.active(issuing.Physical)
			return issuing.NewPIN{Subject: it(card), PIN: i.card(card.Number).PIN}
		}),
		ofSeenKey(issuing.ChangeAccount, func(i *issuer) issuing.NewAccount {
			card := i.active(issuing.Virtual)
			return issuing.NewAccount{Subject: it(card), Account: i.Account(card.Holder, "AED").Number}
		}),
		ofSeenKey(issuing.ActivateCard, func(i *issuer) issuing.Activation { return i.Ship(i.ordered()) }),
		ofSeenKey(issuing.RevealBatch, func(i *issuer) issuing.Batch { return issuing.Batch{Cards: []uint64{i.ordered().Number}} }),
	}
}
