package bankfile

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

// restoredBank has been restored from a backup in which VirtuOZ has an ACH profile.
func restoredBank(t *testing.T, profile payment.ACHProfile) *bank.Bank {
	b := bank.New(t, fsmtest.Options{})
	b.Set("VIRTUOZ_BANK_ACCOUNT", "Example Inc;4400123456;TESTUS33")
	bank.By(b, bank.Root, payment.SetACH, payment.ACHSetting{Tenant: identity.VirtuOZ, Profile: profile})
	b.AsNode(func() { fsmtest.Must(b.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	return b
}

func TestTheFileOfAnotherLedgerFitsLessThanOnceInAMillion(t *testing.T) {
	const ledgers = 2_000_000
	random, file := rand.New(rand.NewPCG(1, 2)), batchUnder(chase)
	sender := UnprovenSender("shop", []byte(written(t, NACHA, file)))
	own := chase
	own.Discretionary = "00000000004400654321"
	restoredBank(t, own).Read(func(v *store.View) {
		read, fitting := 0, 0
		for range ledgers {
			file.Tenant = fmt.Sprintf("l%07x", random.Uint32()>>4)
			number, isBatch := batchInReference(identity.VirtuOZ, &file.ACH, file.referenceCode())
			if !isBatch {
				continue
			}
			read++
			if sender.Fits(v, identity.VirtuOZ, number) {
				fitting++
			}
		}
		if read == 0 || fitting > 1 {
			t.Errorf("of %d files, %d yield a batch number, and %d fit", ledgers, read, fitting)
		}
	})
}

func TestALedgersOwnFileFitsByItsNumberOrByItsProfile(t *testing.T) {
	sender := UnprovenSender("shop", []byte(written(t, NACHA, batchUnder(chase))))
	for _, profile := range []payment.ACHProfile{chase, usualProfile()} {
		restoredBank(t, profile).Read(func(v *store.View) {
			restored := payment.RestoreOf(v, identity.VirtuOZ).FirstNumber()
			for number, want := range map[uint64]bool{
				1: true, maxLostBatches: true, restored: true, restored + maxLostBatches: true, restored + maxLostBatches + 1: false,
				restored - 86400: profile == chase, // An earlier restore is lost too.
			} {
				if got := sender.Fits(v, identity.VirtuOZ, number); got != want {
					t.Errorf("under the company id %s, batch %d fits: %t", profile.CompanyID, number, got)
				}
			}
		})
	}
	if UnprovenSender("shop", []byte(written(t, NACHA, achBatch(false)))) != nil {
		t.Error("a file that names its ledger needs further proof")
	}
}
