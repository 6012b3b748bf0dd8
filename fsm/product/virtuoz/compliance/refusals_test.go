package compliance_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/regulatory"
	"coffer/store"
)

// refusal begins with an officer acting.
func refusal[In, Out any](c fsm.Command[In, Out], want *fsm.Rejection, prepare func(desk) In) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error { return bank.Submit(b, c, prepare(newDesk(b))) })
}

// unpermitted are the refusals of another role, and of an officer without a second factor.
func unpermitted[In, Out any](c fsm.Command[In, Out]) []bank.Refusal {
	return []bank.Refusal{
		refusal(c, identity.ErrForbidden, func(d desk) (in In) { d.Staff("otto", rbac.Operator); return in }),
		refusal(c, identity.ErrWeakSession, func(d desk) (in In) {
			d.Set("VIRTUOZ_STAFF_MFA_REQUIRED", "true")
			d.hire(d.Join("novice"))
			return in
		}),
	}
}

func TestEveryRejectionOfComplianceIsReached(t *testing.T) {
	bank.CheckRefusals(t, "compliance.", slices.Concat(
		unpermitted(compliance.SubmitKYC), unpermitted(compliance.DecideKYC), unpermitted(compliance.ViewKYC),
		unpermitted(compliance.AddReport), unpermitted(compliance.ExportReport), unpermitted(compliance.SaveTransfer), kycRefusals(), recordRefusals(),
	))
}

func kycRefusals() []bank.Refusal {
	submit, decide := compliance.SubmitKYC, compliance.DecideKYC
	return []bank.Refusal{
		refusal(submit, kyc.ErrState, func(d desk) kyc.Application {
			return d.Application(d.LogIn(fsm.Actor{ID: string(d.applicant("ann", "1"))}), "2")
		}),
		refusal(submit, kyc.ErrSamePerson, func(d desk) kyc.Application {
			d.decide(approval(d.applicant("ann", "1")))
			return d.Application(d.Customer("twin"), "1")
		}),
		refusal(submit, kyc.ErrDocuments, func(d desk) kyc.Application {
			d.Customer("ann")
			return kyc.Application{Documents: make([]kyc.Document, kyc.MaxDocuments+1)}
		}),
		refusal(submit, file.ErrNoFile, func(d desk) kyc.Application { d.Customer("ann"); return kyc.Application{} }),
		refusal(decide, identity.ErrNoUser, func(desk) compliance.Decision { return approval("usr_0") }),
		refusal(decide, identity.ErrSecondPerson, func(d desk) compliance.Decision { return approval(d.hire(d.applicant("ann", "1"))) }),
		refusal(decide, compliance.ErrTerm, func(d desk) compliance.Decision {
			return compliance.Decision{User: d.applicant("ann", "1"), Status: kyc.Verified, Until: 1}
		}),
		refusal(decide, kyc.ErrState, func(d desk) compliance.Decision { return approval(d.Join("ann")) }),
		refusal(decide, kyc.ErrSamePerson, func(d desk) compliance.Decision {
			twin := d.applicant("twin", "1")
			d.decide(approval(d.applicant("ann", "1")))
			return approval(twin)
		}),
		refusal(compliance.ViewKYC, kyc.ErrNoCase, func(d desk) compliance.Look {
			look, bob := compliance.Look{User: d.applicant("ann", "1")}, d.applicant("bob", "2")
			d.Read(func(v *store.View) { look.File = kyc.Of(v, identity.VirtuOZ, bob).Documents[0].File })
			return look
		}),
	}
}

func recordRefusals() []bank.Refusal {
	add, save := compliance.AddReport, compliance.SaveTransfer
	facts := compliance.Facts{Direction: "outgoing", Asset: "BTC", Network: "bitcoin", Amount: 1, External: "theirs"}
	update := func(want *fsm.Rejection, e compliance.Exchange) bank.Refusal {
		return refusal(save, want, func(d desk) compliance.Exchange {
			bank.By(d.Bank, d.Actor, save, compliance.Exchange{Facts: facts})
			return e
		})
	}
	return []bank.Refusal{
		refusal(add, identity.ErrNoUser, func(desk) regulatory.Filing { return regulatory.Filing{Subject: "usr_0"} }),
		refusal(add, compliance.ErrNoTransaction, func(desk) regulatory.Filing { return regulatory.Filing{Transactions: []store.ID{"tx_0"}} }),
		refusal(add, compliance.ErrNoReport, func(d desk) regulatory.Filing {
			r := bank.By(d.Bank, d.Actor, add, regulatory.Filing{Subject: d.Join("ann")})
			d.hire(r.Filing.Subject)
			return regulatory.Filing{Supersedes: r.ID}
		}),
		refusal(add, compliance.ErrSuperseded, func(d desk) regulatory.Filing {
			first := bank.By(d.Bank, d.Actor, add, regulatory.Filing{})
			return bank.By(d.Bank, d.Actor, add, regulatory.Filing{Supersedes: first.ID}).Filing
		}),
		refusal(compliance.ExportReport, compliance.ErrNoReport, func(d desk) compliance.Export {
			r := bank.By(d.Bank, d.Actor, add, regulatory.Filing{Subject: d.Join("ann")})
			d.hire(r.Filing.Subject)
			return compliance.Export{Report: r.ID}
		}),
		update(compliance.ErrNoTransfer, compliance.Exchange{Transfer: "trv_0", Facts: facts}),
		update(compliance.ErrVersion, compliance.Exchange{Facts: facts, Version: 1}),
		update(compliance.ErrFactsChanged, compliance.Exchange{Facts: compliance.Facts{External: "theirs", Amount: 2}}),
		update(compliance.ErrIncomplete, compliance.Exchange{Facts: facts, Status: compliance.Accepted}),
	}
}
