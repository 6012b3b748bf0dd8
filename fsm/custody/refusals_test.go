package custody_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/custody/address"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/store"
)

// causes spoil a good input, or its circumstances.
type causes[In any] map[*fsm.Rejection]func(*desk, *In)

// ofCallers are the refusals of any permission.
var ofCallers = map[*fsm.Rejection]func(*desk){
	fsm.ErrNotPermitted:   func(d *desk) { d.As(bank.Root) },
	identity.ErrForbidden: func(d *desk) { d.Staff("sam", rbac.Support) },
	identity.ErrStepUp:    func(d *desk) { d.Advance(2 * rbac.Fresh) },
	identity.ErrWeakSession: func(d *desk) {
		d.Set("VIRTUOZ_STAFF_MFA_REQUIRED", "true")
		novice := d.LogIn(fsm.Actor{ID: string(d.Join("novice"))})
		bank.By(d.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: novice.Tenant, User: store.ID(novice.ID)}, Role: rbac.Operator})
	},
}

func refusals[In, Out any](c fsm.Command[In, Out], good func(*desk) In, own causes[In]) (cases []bank.Refusal) {
	for _, r := range c.Rejects {
		cases = append(cases, bank.On(c.Name, r.Code, func(b *bank.Bank) error {
			d := open(b)
			in := good(d)
			if spoil, ok := own[r]; ok {
				spoil(d, &in)
			} else {
				ofCallers[r](d)
			}
			return bank.Submit(b, c, in)
		}))
	}
	return cases
}

func TestRefusals(t *testing.T) {
	bank.CheckRefusals(t, "custody.", slices.Concat(
		refusals(custody.AttendDue, func(*desk) fsm.Nothing { return fsm.Nothing{} }, nil),
		refusals(custody.Allocate, func(*desk) custody.Allocation { return forBitcoin }, causes[custody.Allocation]{
			custody.ErrAsset:    func(_ *desk, a *custody.Allocation) { a.Asset = "TRX" },
			funds.ErrNoCustomer: func(d *desk, a *custody.Allocation) { a.User = d.Join("bob") },
			wallet.ErrNoRail:    func(d *desk, _ *custody.Allocation) { d.Set("AEVION_ENV", "production") },
		}),
		refusals(custody.Request, func(*desk) custody.Order { return order(large) }, causes[custody.Order]{
			custody.ErrAsset:       func(_ *desk, o *custody.Order) { o.Terms.Asset = "USD" },
			custody.ErrAddress:     func(d *desk, o *custody.Order) { o.Terms.To = d.address },
			custody.ErrAmount:      func(_ *desk, o *custody.Order) { o.Terms.Amount = ledger.MaxAmount },
			custody.ErrBeneficiary: func(_ *desk, o *custody.Order) { o.Terms.Beneficiary = "" },
			wallet.ErrInactive:     func(d *desk, _ *custody.Order) { d.Stop(bank.CustomerRef(d.ann)) },
			funds.ErrKYCRequired:   func(d *desk, _ *custody.Order) { d.Customer("bob") },
			funds.ErrLimit:         func(_ *desk, o *custody.Order) { o.Terms.Amount = 2 * coin },
			funds.ErrInsufficient:  func(_ *desk, o *custody.Order) { o.Terms.Amount = coin - fee + 1 },
			payment.ErrNotUnclaimed: func(d *desk, o *custody.Order) {
				*o = d.unclaimed()
				d.As(d.operator)
			},
			identity.ErrSecondPerson: func(d *desk, o *custody.Order) {
				*o = d.unclaimed()
				bank.By(d.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: subjectOf(d.ann), Role: rbac.Operator})
			},
		}),
		refusals(custody.Sign, func(d *desk) custody.Signature {
			w := d.request(large)
			d.judge(w, compliance.Accepted)
			d.As(d.operator)
			return signature(w)
		}, causes[custody.Signature]{
			custody.ErrNotFound: func(_ *desk, s *custody.Signature) { s.ID = "wd_0" },
			custody.ErrAddress: func(d *desk, s *custody.Signature) {
				o := order(1)
				o.Terms.To, _ = address.DeriveOn(bitcoin, address.TestKey(bitcoin), 0, 1)
				*s = signature(bank.By(d.Bank, d.ann, custody.Request, o))
				bank.By(d.Bank, d.Customer("bob"), custody.Allocate, forBitcoin)
				d.As(d.operator)
			},
			custody.ErrDigest:        func(d *desk, s *custody.Signature) { s.ID = d.request(1).ID },
			member.ErrState:          func(d *desk, s *custody.Signature) { *s = signature(d.request(large)) },
			identity.ErrSecondPerson: func(d *desk, s *custody.Signature) { bank.By(d.Bank, d.operator, custody.Sign, *s) },
		}),
		refusals(custody.RollBack, func(d *desk) custody.Rollback { d.As(d.operator); return custody.Rollback{ID: d.signed(1)} }, causes[custody.Rollback]{
			custody.ErrNotFound: func(d *desk, _ *custody.Rollback) { d.Customer("bob") },
			member.ErrState:     func(d *desk, r *custody.Rollback) { d.report(out(2, r.ID, "a", 0)) },
		}),
		refusals(custody.Ingest, func(d *desk) custody.Observation { d.As(custody.Machine); return d.in(2, "a", 1, 3) }, causes[custody.Observation]{
			identity.ErrForbidden: func(d *desk, _ *custody.Observation) { d.Staff("ada", rbac.Admin) },
			custody.ErrAsset:      func(_ *desk, o *custody.Observation) { o.Asset = "ETH" },
			custody.ErrAddress:    func(_ *desk, o *custody.Observation) { o.Address = elsewhere },
			custody.ErrAmount:     func(_ *desk, o *custody.Observation) { o.Amount = "9007199254740992" },
			custody.ErrOtherFacts: func(_ *desk, o *custody.Observation) { o.TxID = "first" },
			custody.ErrNotFound:   func(_ *desk, o *custody.Observation) { *o = failed(2, "wd_0") },
		}),
	))
}
