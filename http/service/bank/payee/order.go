package payee

import (
	"encoding/binary"
	"fmt"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// CheckOrder refuses a new payout that exports would leave out for its speed, or for what ACH says of its account.
// Every API that takes a speed calls it, with its own name of the field that has the bank's code. It returns
// payment.ErrPayeeCorrected or the refusal of a field. A tenant without a bank account is left to the command.
func CheckOrder(v *store.View, keys *personal.Keys, tenant string, p *bankfile.Payout, bankCodeField string) error {
	_, sendsACH := payment.OriginatorOf(v, tenant)
	if !sendsACH && p.Speed == payment.Standard {
		return nil
	}
	trial := bankfile.NewTrial(v, tenant, 0)
	if trial.Debtor.Number == "" {
		return nil // The sandbox takes any speed, and without it the command refuses.
	}
	fault := trial.SpeedFault(p)
	switch {
	case sendsACH && trial.HasWrongRoutingNumber(p):
		return api.Invalid(bankCodeField, "must be a US routing number of nine digits with a valid check digit")
	case p.Speed == payment.SameDay && !sendsACH && p.Currency == "USD":
		return api.Invalid("speed", "can be same_day only after an operator has run coffer payment ach")
	case fault != "":
		return api.Invalid("speed", "is not possible, because the payout "+fault)
	}
	hashes, err := keys.HashesIn(v)
	if err != nil {
		return err
	}
	by, isCorrected := payment.CorrectedBy(v, tenant, AccountKeyOf(hashes, p.To))
	switch {
	case !isCorrected:
		return nil
	case payment.IsBound(v, tenant):
		return payment.ErrPayeeCorrected.With(fsm.Text("field", "payee"), fsm.Text("payoutId", string(by)))
	}
	return payment.ErrPayeeCorrected // That payout may be another customer's.
}

// AccountKeyOf returns the key under which a notification of change stops payouts to an account in the US.
func AccountKeyOf(hashes *secret.Tokens, to payment.BankAccount) payment.AccountKey {
	// The check digit follows from the other eight, and a notification does not repeat it.
	sum := hashes.Name(fmt.Sprintf("account in the US %.8s %s %t", bankfile.RoutingNumber(to), bankfile.ACHAccount(to.Number), to.Savings))
	return payment.AccountKey(binary.BigEndian.Uint64(sum[:]) | 1)
}
