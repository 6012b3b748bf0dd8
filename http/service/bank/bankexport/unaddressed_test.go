package bankexport_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

const (
	london = "GB29NWBK60161331926819"
	qrIBAN = "CH4431999123000889012"
)

// desk is a partner with money, on a platform whose bank is in Germany.
type desk struct {
	*bank.Partner
	keys *personal.Keys
	key  *secret.Key
}

type reader struct{ *bank.Bank }

func (r reader) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	r.Bank.Read(func(v *store.View) { err = read(v) })
	return err
}

func (d *desk) must(err error) {
	d.Helper()
	if err != nil {
		d.Fatal(err)
	}
}

func newDesk(t *testing.T, began uint32) *desk {
	t.Helper()
	d := &desk{Partner: bank.New(t, fsmtest.Options{Version: began}).NewPartner().OnBankRail()}
	d.Set("QASH_BANK_ACCOUNT", "Qash SAS;DE89370400440532013000;COBADEFFXXX")
	d.Book(payment.Funded, 10_000, "seed")
	d.Deposit(d.Pesos, 10_000)
	given, err := secret.NewDataKeys("the-data-key-of-the-export-tests!!")
	d.must(err)
	d.keys, err = personal.New(personal.Options{Given: given, Reader: reader{d.Bank}})
	d.must(err)
	first, err := d.keys.First()
	d.must(err)
	d.AsNode(func() { fsmtest.Must(d.Machine, identity.UseKeyVersion, first) })
	d.key, err = d.keys.Of(t.Context(), "")
	d.must(err)
	return d
}

func (d *desk) pay(to payment.BankAccount) store.ID {
	to.Owner = "Ann Example"
	order := bank.Payout(400, fmt.Sprint(len(d.History())))
	order.Payout.Destination = personal.SealValue(d.key, to)
	return fsmtest.Must(d.Machine, payment.OrderPayout, order).ID
}

func (d *desk) finalize(version uint32) {
	bank.By(d.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: version})
}

func (d *desk) setHolderAddress() { d.Set("QASH_HOLDER_ADDRESS", ";;;Bonn;DE") }

// export makes the next pain.001, and returns its batch with the payouts in it and those that are left out.
func (d *desk) export() (b payment.Batch, file string, chosen, unfit []store.ID) {
	var plan bankexport.Plan
	var err error
	d.Read(func(v *store.View) {
		plan, err = bankexport.Order{Tenant: identity.Qash, Format: bankfile.Pain001}.Plan(v, d.keys, d.Clock)
	})
	d.must(err)
	for _, u := range plan.Unfit {
		unfit = append(unfit, store.ID(u.Payout))
	}
	if plan.NoneFit != nil {
		return b, "", nil, unfit
	}
	b = bank.By(d.Bank, bank.Root, payment.ExportPayouts, plan.Export)
	var written []byte
	d.Read(func(v *store.View) { written, err = bankexport.File(v, d.keys, b, bankfile.Pain001) })
	d.must(err)
	return b, string(written), plan.Export.Only, unfit
}

var leeds = money.Address{Town: "Leeds", Country: "GB"}

func TestAPayoutWithoutAddressLeavesAnOldLedgerInABatchOfItsOwnInVersion6(t *testing.T) {
	d := newDesk(t, 2)
	d.finalize(6)
	d.setHolderAddress()
	bare, whole := d.pay(payment.BankAccount{Number: london}), d.pay(payment.BankAccount{Number: london, Address: leeds})
	b, _, chosen, unfit := d.export()
	d.Equal([]any{b.Unaddressed, chosen, len(unfit)}, []any{false, []store.ID{whole}, 0})
	b, file, chosen, _ := d.export()
	d.Equal([]any{b.Unaddressed, chosen, strings.Contains(file, london)}, []any{true, []store.ID{bare}, true})
}

func TestAPayoutWithoutAddressLeavesOnlyOnceStaffSupplyIt(t *testing.T) {
	d := newDesk(t, 6)
	d.Set("COFFER_PAYOUTS_WITHOUT_ADDRESS", "1")
	d.finalize(fsm.NewestVersion)
	d.setHolderAddress()
	bare := d.pay(payment.BankAccount{Number: london})
	_, _, _, unfit := d.export()
	d.Equal(unfit, []store.ID{bare})
	bank.By(d.Bank, bank.Root, payment.SupplyAddress, payment.Addressed{Tenant: identity.Qash, Payout: bare, Address: personal.SealValue(d.key, leeds)})
	b, file, _, _ := d.export()
	d.Equal([]bool{b.Unaddressed, strings.Contains(file, "<TwnNm>Leeds<")}, []bool{false, true})
}
