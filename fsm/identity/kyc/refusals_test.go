package kyc_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity/kyc"
	"coffer/store"
)

func TestEveryRejectionOfKYCIsReached(t *testing.T) {
	ann := func(ask func(*bank.Bank) error) func(*bank.Bank) error {
		return func(b *bank.Bank) error { b.Register("ann@example.org"); return ask(b) }
	}
	bank.CheckRefusals(t, "kyc.", append(caseRefusals(),
		bank.On("kyc.submit/1", "too_many_documents", ann(func(b *bank.Bank) error {
			return bank.Submit(b, kyc.SubmitCase, kyc.Submit{Documents: make([]kyc.Document, kyc.MaxDocuments+1)})
		})),
		bank.On("kyc.submit/1", "file_not_found", ann(func(b *bank.Bank) error {
			return bank.Submit(b, kyc.SubmitCase, kyc.Submit{Documents: []kyc.Document{{File: "fil_0"}}})
		})),
		bank.On("kyc.submit/1", "auth_required", func(b *bank.Bank) error {
			return bank.Submit(b, kyc.SubmitCase, kyc.Submit{})
		}),
		bank.On("kyc.decide_submission/1", "forbidden", ann(func(b *bank.Bank) error {
			return bank.Submit(b, kyc.DecideSubmission, kyc.Decide{})
		})),
		bank.On("kyc.decide_submission/1", "not_found_or_not_pending", func(b *bank.Bank) error {
			b.As(b.Admin())
			return bank.Submit(b, kyc.DecideSubmission, kyc.Decide{User: "usr_0"})
		}),
		bank.On("kyc.submit/1", "invalid_state_transition", ann(func(b *bank.Bank) error {
			fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{})
			return bank.Submit(b, kyc.SubmitCase, kyc.Submit{})
		})),
		bank.On("kyc.decide_submission/1", "second_person_required", func(b *bank.Bank) error {
			b.As(b.Admin())
			fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{})
			return bank.Submit(b, kyc.DecideSubmission, kyc.Decide{User: store.ID(b.Actor.ID), Verify: true})
		}),
		bank.On("kyc.decide_submission/1", "iin_already_verified", func(b *bank.Bank) error {
			var twin fsm.Actor
			for _, email := range []string{"ann@example.org", "twin@example.org"} {
				twin = b.Register(email)
				fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{Person: "one"})
				b.As(b.Admin())
				if email == "ann@example.org" {
					fsmtest.Must(b.Machine, kyc.DecideSubmission, kyc.Decide{User: store.ID(twin.ID), Verify: true})
				}
			}
			return bank.Submit(b, kyc.DecideSubmission, kyc.Decide{User: store.ID(twin.ID), Verify: true})
		}),
	))
}

// withCase makes a refusal that begins with a created case, and the partner acting.
func withCase(command, code string, ask func(partner, kyc.Case) error) bank.Refusal {
	return bank.On(command, code, func(b *bank.Bank) error {
		p := newPartner(b)
		return ask(p, p.open(p.enrol("ann"), ""))
	})
}

func caseRefusals() []bank.Refusal {
	open := func(code string, before func(partner, kyc.Case)) bank.Refusal {
		return withCase(kyc.OpenCase.Name, code, func(p partner, k kyc.Case) error {
			before(p, k)
			return bank.Submit(p.Bank, kyc.OpenCase, kyc.Open{User: k.User})
		})
	}
	add := func(code string, spoil func(partner, *kyc.Papers)) bank.Refusal {
		return withCase(kyc.AddDocuments.Name, code, func(p partner, k kyc.Case) error {
			papers := p.papers(k)
			spoil(p, &papers)
			return bank.Submit(p.Bank, kyc.AddDocuments, papers)
		})
	}
	return []bank.Refusal{
		open("not_permitted", func(p partner, _ kyc.Case) { p.As(visitor) }),
		open("user_not_found", func(p partner, _ kyc.Case) { newPartner(p.Bank) }),
		open("kyc_in_progress", func(partner, kyc.Case) {}),
		open("kyc_in_progress", func(p partner, k kyc.Case) { p.Equal(p.decide(k, true), nil); p.As(p.server) }),
		add("kyc_not_found", func(p partner, _ *kyc.Papers) { newPartner(p.Bank) }),
		add("kyc_closed", func(p partner, in *kyc.Papers) { fsmtest.Must(p.Machine, kyc.AddDocuments, *in) }),
		add("too_many_documents", func(_ partner, in *kyc.Papers) { in.Documents = make([]kyc.Document, kyc.MaxDocuments+1) }),
		add("file_not_found", func(p partner, in *kyc.Papers) { in.Documents = p.papers(p.open(p.enrol("bob"), "")).Documents }),
		withCase(kyc.DecideCase.Name, "kyc_not_found", func(p partner, k kyc.Case) error {
			return bank.Submit(p.Bank, kyc.DecideCase, kyc.Decision{Case: k.ID, Verify: true})
		}),
		withCase(kyc.DecideCase.Name, "kyc_closed", func(p partner, k kyc.Case) error {
			p.Equal(p.decide(k, true), nil)
			return p.decide(k, false)
		}),
		withCase(kyc.DecideCase.Name, "kyc_state", func(p partner, k kyc.Case) error {
			p.As(bank.Ana)
			return bank.Submit(p.Bank, kyc.DecideCase, kyc.Decision{Case: k.ID, Withdraw: true})
		}),
		withCase(kyc.DecideCase.Name, "iin_already_verified", func(p partner, _ kyc.Case) error {
			p.Equal(p.decide(p.inReview("bob"), true), nil)
			return p.decide(p.inReview("twin"), true)
		}),
		bank.On(kyc.ExpireCases.Name, "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, kyc.ExpireCases, fsm.Nothing{}) }),
	}
}
