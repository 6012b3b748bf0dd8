package custody_test

import (
	"strconv"
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/custody/address"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

const (
	bitcoin   = "bitcoin"
	elsewhere = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"

	coin  ledger.Amount = 100_000_000
	large               = coin / 4 // under the Travel Rule, for two people
	fee   ledger.Amount = 10
)

var forBitcoin = custody.Allocation{Asset: "BTC", Network: bitcoin}

// desk has a signer for bitcoin. Ann is verified, acts, and has got one coin in the transaction "first".
type desk struct {
	*bank.Bank
	ann, operator, officer fsm.Actor
	address                string
}

func start(t *testing.T) *desk { return open(bank.New(t, fsmtest.Options{})) }

func open(b *bank.Bank) *desk {
	b.Set("VIRTUOZ_XPUB_BITCOIN", address.TestKey(bitcoin))
	b.Set("VIRTUOZ_WITHDRAWAL_FEES", "BTC:0.0000001")
	d := &desk{Bank: b, operator: b.Staff("otto", rbac.Operator), officer: b.Staff("cora", rbac.Compliance), ann: b.Customer("ann")}
	bank.By(b, d.ann, compliance.SubmitKYC, b.Application(d.ann, "passport"))
	bank.By(b, d.officer, compliance.DecideKYC, compliance.Decision{User: store.ID(d.ann.ID), Status: kyc.Verified})
	d.address = bank.By(b, d.ann, custody.Allocate, forBitcoin).Address.Text
	d.report(d.in(1, "first", coin, 3))
	return d
}

func (d *desk) in(at store.Time, txID string, amount ledger.Amount, confirmations int64) custody.Observation {
	return custody.Observation{
		Type: custody.TransferIn, Network: bitcoin, At: at, TxID: txID, Asset: "BTC", Address: d.address,
		Amount: custody.Native(strconv.FormatInt(int64(amount), 10)), Confirmations: confirmations,
	}
}

func gone(at store.Time, txID string) custody.Observation {
	return custody.Observation{Type: custody.TransferInGone, Network: bitcoin, At: at, TxID: txID}
}

func out(at store.Time, id store.ID, txID string, confirmations int64) custody.Observation {
	return custody.Observation{Type: custody.TransferOut, Network: bitcoin, At: at, Withdrawal: id, TxID: txID, Confirmations: confirmations}
}

func failed(at store.Time, id store.ID) custody.Observation {
	return custody.Observation{Type: custody.TransferOutFailed, Network: bitcoin, At: at, Withdrawal: id, Reason: "sealed"}
}

func (d *desk) report(o custody.Observation) custody.Ingested {
	d.Helper()
	return bank.By(d.Bank, custody.Machine, custody.Ingest, o)
}

func order(amount ledger.Amount) custody.Order {
	return custody.Order{
		Terms:   custody.Terms{Asset: "BTC", Network: bitcoin, Amount: amount, To: elsewhere, Beneficiary: "sealed"},
		Parties: custody.Parties{Originator: "sealed", Beneficiary: "sealed"},
	}
}

func (d *desk) request(amount ledger.Amount) custody.Withdrawal {
	d.Helper()
	return bank.By(d.Bank, d.ann, custody.Request, order(amount))
}

func signature(w custody.Withdrawal) custody.Signature {
	return custody.Signature{ID: w.ID, Digest: w.Digest()}
}

func (d *desk) signed(amount ledger.Amount) store.ID {
	d.Helper()
	return bank.By(d.Bank, d.operator, custody.Sign, signature(d.request(amount))).ID
}

func (d *desk) judge(w custody.Withdrawal, s compliance.TransferStatus) {
	d.Helper()
	bank.By(d.Bank, d.officer, compliance.SaveTransfer, compliance.Exchange{Transfer: w.Transfer, Status: s})
}

func (d *desk) wait(microseconds int64) {
	d.Advance(microseconds)
	d.AsNode(func() { fsmtest.Must(d.Machine, custody.AttendDue, fsm.Nothing{}) })
}

func (d *desk) status(id store.ID) custody.Status {
	var w custody.Withdrawal
	d.Read(func(v *store.View) { w, _ = custody.GetWithdrawal(v, id) })
	return w.Status
}

func (d *desk) flagged(id store.ID) bool {
	var t funds.Transaction
	d.Read(func(v *store.View) { t, _ = funds.Get(v, id) })
	return t.Review.Status == funds.Flagged
}

// books are ann's bitcoin, and all that custody should find on the chain.
type books struct{ Available, Held, Incoming, Owed, Custody ledger.Amount }

func (d *desk) books() books {
	var b funds.Balance
	d.Read(func(v *store.View) {
		b = funds.BalancesOf(v, store.ID(d.ann.ID))[1]
		d.Equal(payment.Faults(v, identity.VirtuOZ), []string(nil))
	})
	kept := -d.house(ledger.Funding, payment.Custody) - d.house(ledger.Payout, payment.Custody)
	return books{b.Available, b.Held, b.Incoming, -d.house(ledger.Receivable, d.ann.ID), kept}
}

func (d *desk) house(code, part string) ledger.Amount {
	var a ledger.Account
	d.Read(func(v *store.View) { a, _ = ledger.Get(v, ledger.Clearing(identity.VirtuOZ, code, "BTC", part)) })
	return a.Balance()
}
