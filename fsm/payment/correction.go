package payment

import (
	"coffer/fsm"
	"coffer/store"
)

// Correction is the latest ACH notification of change for a payout. A sender must use the corrected details from then on.
// Coffer never redirects money by itself, so it rejects further payouts to the old account instead.
type Correction struct {
	Code    string `cbor:"1,keyasint,omitempty"` // such as C01
	Details string `cbor:"2,keyasint,omitempty"` // a CorrectedDetails as JSON, encrypted like the payee
}

// CorrectedDetails are those parts of an account that a notification has changed.
type CorrectedDetails struct {
	Number      string `json:"number,omitempty"`
	BankCode    string `json:"bankCode,omitempty"`
	AccountType string `json:"accountType,omitempty"` // checking or savings
}

// AccountKey is a keyed hash of the routing number, the number and the type of an account in the US.
type AccountKey uint64

// correctedAccount is an account to which a ledger or a payment API must send no further payout, from any of its bank accounts.
type correctedAccount struct {
	Tenant string     `cbor:"1,keyasint"`
	Key    AccountKey `cbor:"2,keyasint"`
	Payout store.ID   `cbor:"3,keyasint"` // the payout that received the correction
}

func correctedAt(tenant string, key AccountKey) numbered {
	return store.PairOf(store.Text(LedgerOf(tenant)), store.Uint64(key))
}

var correctedAccounts = store.NewTable("payment.corrected_accounts", func(c *correctedAccount) numbered { return correctedAt(c.Tenant, c.Key) }).Since(5)

// ErrPayeeCorrected rejects a payout to an account that a notification of change has replaced.
var ErrPayeeCorrected = fsm.Reject(fsm.Conflict, "payee_corrected")

// CorrectedBy returns the payout whose correction has replaced an account.
func CorrectedBy(r store.Reader, tenant string, key AccountKey) (payout store.ID, isCorrected bool) {
	c, isCorrected := correctedAccounts.Get(r, correctedAt(tenant, key))
	return c.Payout, isCorrected
}

// HasCorrections reports whether a notification has replaced any account that a tenant pays to.
func HasCorrections(r store.Reader, tenant string) bool {
	for range correctedAccounts.Scan(r, store.Text(LedgerOf(tenant)), nil) {
		return true
	}
	return false
}

// correct stores a notification of change in the payout, and blocks the old account for further payouts. It also unblocks
// the new account, because a bank may undo an earlier correction by sending the opposite one.
func (p *Payment) correct(ctx *fsm.Context, a *ACHAnswer) {
	p.Out.ACH.Correction = Correction{Code: a.Code, Details: a.Details}
	p.save(ctx)
	if a.Old != 0 {
		correctedAccounts.Put(ctx, correctedAccount{Tenant: LedgerOf(p.holder()), Key: a.Old, Payout: p.ID})
	}
	correctedAccounts.Delete(ctx, correctedAt(p.holder(), a.New))
}
