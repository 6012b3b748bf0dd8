package bankexport_test

import (
	"fmt"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

func (d *desk) stranded() (all []bankfile.Unfit) {
	d.Read(func(v *store.View) { all = bankexport.Stranded(v, d.keys) })
	return all
}

func TestFinalizingStrandsWhatOnlyTheOldReleaseCanExport(t *testing.T) {
	payees := map[string]payment.BankAccount{
		"no address": {Number: london},
		"a QR-IBAN":  {Number: qrIBAN},
		"no account": {Number: "no number"}, // Only pacs.008 has ever taken such a text.
	}
	for _, c := range []struct {
		began, version uint32
		want           []string
	}{
		{1, 1, []string{"a QR-IBAN", "no account", "no address"}},
		{2, 2, []string{"a QR-IBAN", "no account", "no address"}},
		{2, 3, nil}, // That release has left them all out.
		{2, 4, []string{"no account", "no address"}},
		{2, 5, []string{"no account", "no address"}},
		{2, 6, []string{"no account", "no address"}},
		{3, 6, nil},
		{2, fsm.NewestVersion, nil},
	} {
		t.Run(fmt.Sprintf("begun at version %d, now at %d", c.began, c.version), func(t *testing.T) {
			d := newDesk(t, c.began)
			if c.version > c.began {
				d.finalize(c.version)
			}
			names := map[string]string{}
			for name, to := range payees {
				names[string(d.pay(to))] = name
			}
			var got []string
			for _, u := range d.stranded() {
				got = append(got, names[u.Payout])
			}
			slices.Sort(got)
			d.Equal(got, c.want)
		})
	}
}

func TestAStrandedPayoutHasTheCauseForWhichItIsThenLeftOut(t *testing.T) {
	d := newDesk(t, 6)
	d.setHolderAddress()
	bare := d.pay(payment.BankAccount{Number: london})
	d.pay(payment.BankAccount{Number: london, Address: leeds})
	d.Equal(d.stranded(), []bankfile.Unfit(nil))
	d.Set("COFFER_PAYOUTS_WITHOUT_ADDRESS", "1")
	d.Equal(d.stranded(), []bankfile.Unfit{{Payout: string(bare), Reason: "lacks the payee's address with town and country, which the bank requires"}})
	d.finalize(fsm.NewestVersion)
	_, _, _, unfit := d.export()
	d.Equal(unfit, []store.ID{bare})
}

func TestAWrongRoutingNumberStrandsAPayoutOnlyWhereItIsNotCheckedYet(t *testing.T) {
	d := newDesk(t, 4)
	d.setHolderAddress()
	wrong := d.pay(payment.BankAccount{Number: "4400123456", BankCode: "123456789", Country: "US", Address: money.Address{Town: "Boston", Country: "US"}})
	d.Equal(d.stranded(), []bankfile.Unfit(nil))
	d.Set("COFFER_STRICT_REQUESTS", "1")
	d.Equal(d.stranded(), []bankfile.Unfit{{Payout: string(wrong), Reason: bankfile.WrongRoutingNumber}})
	d.finalize(5)
	d.Equal(d.stranded(), []bankfile.Unfit(nil))
}
