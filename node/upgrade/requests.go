package upgrade

import (
	"errors"

	"coffer/fsm"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/modules"
	"coffer/fsm/wallet"
	"coffer/ledgerchain"
	"coffer/store"
)

// LastRequest is remembered as long as the newest request of 8e3049b. That release made
// the id of a request in another way, and state does not hold the keys to make them anew.
// So the HTTP layer also asks for the old id, but only while this one is remembered.
var LastRequest = fsm.RequestID([]byte("requests 8e3049b"))

var errResult = errors.New("a stored result for an idempotency key does not belong to any command that accepts such a key")

// requests converts what a client may still repeat. Requests without an idempotency key
// have no body hash, and a random id that nobody knows after a stop.
func (c *converter) requests(name string) error {
	var newest store.Time
	retention := modules.Retention(c.batch)
	err := each(func(c *converter, r *request) (err error) {
		if r.BodyHash == [32]byte{} || r.At.Add(retention) <= c.applied.Elapsed {
			return nil
		}
		if r.BodyHash, err = c.personal.Fingerprint(c.ctx, r.BodyHash); err != nil {
			return err
		}
		if r.Outcome.Rejection == nil {
			if r.Outcome.Result, err = result(r.Outcome.Result); err != nil {
				return err
			}
		}
		newest = max(newest, r.At)
		return c.write(name, r.At, store.Encode(r))
	})(c, name)
	if err != nil || newest == 0 {
		return err
	}
	return c.write(name, newest, store.Encode(&request{ID: LastRequest, At: newest}))
}

// result is a remembered result in its present form. A row does not name its command, but
// no result of the five routes with idempotency keys can be read as that of another.
func result(old []byte) ([]byte, error) {
	if done, err := moved(old); err == nil {
		return store.Encode(&done), nil
	}
	if store.Decode(old, new(wallet.TransferredMany)) == nil || store.Decode(old, new(reputation.Added)) == nil {
		return old, nil
	}
	return nil, errResult
}

// moved reads the result of a transfer, a deposit or a withdrawal.
func moved(old []byte) (wallet.Moved, error) {
	var transferred wallet.Moved
	if store.Decode(old, &transferred) == nil {
		return transferred, nil
	}
	var paid oldPaid
	if store.Decode(old, &paid) != nil {
		return wallet.Moved{}, errResult
	}
	_, leg, _, err := ledgerchain.ParseTransactionID(paid.Transaction)
	if err != nil {
		return wallet.Moved{}, errResult
	}
	done := wallet.Moved{Currency: paid.Currency, Amount: paid.Amount, Fee: paid.Fee, Entry: paid.Entry, At: paid.At, Repeated: paid.Repeated}
	if leg == 0 { // the wallet has paid
		done.Out, done.FromBalance = paid.Transaction, paid.Balance
	} else {
		done.In, done.ToBalance = paid.Transaction, paid.Balance
	}
	return done, nil
}
