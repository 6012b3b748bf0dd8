package custody_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/custody/address"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/store"
)

// etherDesk is a desk that also has a signer for Ethereum.
type etherDesk struct {
	*desk
	to  string
	now store.Time // of the scanner
}

func openEther(t *testing.T, version uint32) *etherDesk {
	d := open(bank.New(t, fsmtest.Options{Version: version}))
	d.Set("VIRTUOZ_XPUB_ETHEREUM", address.TestKey(address.Ethereum))
	return &etherDesk{desk: d, to: bank.By(d.Bank, d.ann, custody.Allocate, custody.Allocation{Asset: "ETH", Network: address.Ethereum}).Address.Text}
}

func (d *etherDesk) deposit(txID string, confirmations int64) custody.DepositStatus {
	d.now++
	seen := d.report(custody.Observation{
		Type: custody.TransferIn, Network: address.Ethereum, At: d.now, TxID: txID, Asset: "ETH", Address: d.to,
		Amount: "1000000000000000000", Confirmations: confirmations,
	})
	return seen.Deposit.Status()
}

func (d *etherDesk) withdraw() store.ID {
	terms := custody.Terms{Asset: "ETH", Network: address.Ethereum, Amount: 1000, To: "0x1234567890abcdef1234567890abcdef12345678"}
	return bank.By(d.Bank, d.operator, custody.Sign, signature(bank.By(d.Bank, d.ann, custody.Request, custody.Order{Terms: terms}))).ID
}

func (d *etherDesk) sent(id store.ID, confirmations int64) custody.Observation {
	d.now++
	return custody.Observation{Type: custody.TransferOut, Network: address.Ethereum, At: d.now, Withdrawal: id, TxID: string(id), Confirmations: confirmations}
}

func TestEtherIsFinalAfterThreeEpochs(t *testing.T) {
	d := openEther(t, fsm.NewestVersion)
	d.Equal(d.deposit("a", 95), custody.Incoming)
	d.Equal(d.deposit("a", 96), custody.Credited)
	id := d.withdraw()
	d.Equal(d.report(d.sent(id, 95)).Withdrawal.Status, custody.Broadcast)
	d.Equal(d.report(d.sent(id, 96)).Withdrawal.Status, custody.Confirmed)
}

func TestWhatVersion6TookForFinalStaysFinal(t *testing.T) {
	d := openEther(t, 6)
	d.Equal([]custody.DepositStatus{d.deposit("a", 32), d.deposit("b", 31)}, []custody.DepositStatus{custody.Credited, custody.Incoming})
	paid, pending := d.withdraw(), d.withdraw()
	d.Equal(d.report(d.sent(paid, 32)).Withdrawal.Status, custody.Confirmed)
	bank.By(d.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})

	d.Equal([]custody.DepositStatus{d.deposit("a", 40), d.deposit("b", 40)}, []custody.DepositStatus{custody.Credited, custody.Incoming})
	for _, confirmations := range []int64{40, 96} {
		d.Equal(d.report(d.sent(paid, confirmations)).Withdrawal.Status, custody.Confirmed)
	}
	unfinalized := d.sent(pending, 60)
	d.Read(func(v *store.View) { unfinalized.Finalize(v, false) })
	d.Equal(d.report(unfinalized).Withdrawal.Status, custody.Broadcast)
}
