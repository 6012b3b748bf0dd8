package custody_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/store"
)

func (d *desk) restore(epoch uint32) {
	d.AsNode(func() { fsmtest.Must(d.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: epoch}) })
	d.Advance(store.Second)
}

func TestAfterARestoreOnlyTheSignerFreesWhatWasUnsigned(t *testing.T) {
	d := start(t)
	recalled, expired, declined := d.request(100), d.request(200), d.request(large)
	bank.By(d.Bank, d.ann, custody.RollBack, custody.Rollback{ID: recalled.ID, Epoch: 2}) // before it is on record
	d.restore(2)
	d.request(400) // the books know all of this one, so time frees it
	d.judge(declined, compliance.Rejected)
	d.wait(2 * store.Day)
	d.Equal(d.books().Held, 300+large+3*fee)
	d.report(out(2, recalled.ID, "a", 3))
	d.report(failed(2, expired.ID))
	d.report(failed(2, declined.ID))
	d.Equal(d.books(), books{Available: coin - 100 - fee, Custody: coin - 100})
}

func TestAForgottenWithdrawalIsRecordedAndFlaggedOnce(t *testing.T) {
	d, final := start(t), out(3, "wd_1", "0xAA", 3)
	d.restore(2)
	final.NetworkFee = "7"
	for _, o := range []custody.Observation{out(2, "wd_1", "aa", 1), final, failed(2, "wd_2")} {
		d.Equal([]bool{d.report(o).Applied, d.report(o).Applied}, []bool{true, false})
	}
	d.Equal(d.books(), books{Available: coin, Custody: coin - 7})
	var flags []string
	d.Read(func(v *store.View) {
		for _, flagged := range funds.Waiting(v, funds.FlaggedQueue, nil) {
			flags = append(flags, string(flagged.Reference.ID), flagged.External)
		}
	})
	d.Equal(flags, []string{"wd_1", "aa"})
}

func TestAFarEpochSkipsABoundedNumberOfAddresses(t *testing.T) {
	d := start(t)
	d.Set("AEVION_ENV", "production") // without a key they are only counted
	d.restore(100)
	for range 2 {
		d.Equal(d.report(custody.Observation{Type: custody.Heartbeat, Network: "tron"}).NextIndex, uint32(8000))
	}
}
