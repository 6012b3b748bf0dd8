package custody_test

import (
	"strconv"
	"testing"

	"github.com/btcsuite/btcd/btcutil/v2/hdkeychain"
	"github.com/btcsuite/btcd/chaincfg/v2"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/custody/address"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

var olga = fsm.Actor{Kind: fsm.Operator, ID: "olga"}

// restoredAfter is a restore of the same backup each time, since test machines begin alike.
func restoredAfter(t *testing.T, microseconds int64) *desk {
	d := start(t)
	d.Advance(microseconds)
	d.restore(2)
	return d
}

func (d *desk) newAddress(name string) custody.Address {
	return bank.By(d.Bank, d.Customer(name), custody.Allocate, forBitcoin).Address
}

func (d *desk) alarms() (list []string) {
	d.Read(func(v *store.View) {
		for _, a := range modules.Alarms(v) {
			if a.Kind == modules.WrongKeyDepth {
				list = append(list, a.Kind+" "+a.Node)
			}
		}
	})
	return list
}

func TestRestoresOfOneBackupShareNoAddress(t *testing.T) {
	given := map[string]bool{}
	for _, d := range []*desk{start(t), restoredAfter(t, 0), restoredAfter(t, store.Second/100), restoredAfter(t, 400*store.Day)} {
		for i := range 3 {
			a := d.newAddress("customer" + strconv.Itoa(i))
			d.Equal(given[a.Text], false)
			given[a.Text] = true
		}
		d.Equal(bank.By(d.Bank, d.LogIn(d.ann), custody.Allocate, forBitcoin).Address.Text, d.address)
	}
}

func TestTheSignerLearnsOfEachBranch(t *testing.T) {
	d := restoredAfter(t, 0)
	first := d.newAddress("bob")
	d.restore(3)
	second := d.newAddress("eve")
	heard := d.report(custody.Observation{Type: custody.Heartbeat, Network: bitcoin})
	d.Equal(heard.NextIndex, uint32(1001))
	d.Equal(heard.Branches, []custody.Branch{{Number: first.Branch, NextIndex: 1001, Epoch: 2}, {Number: second.Branch, NextIndex: 1, Epoch: 3}})
	d.address = second.Text
	d.Equal(d.report(d.in(2, "a", 5, 3)).Deposit.User, second.Owner)
}

func TestCoinsAtAnAddressOfALostHistoryWaitInSuspense(t *testing.T) {
	bobs := restoredAfter(t, 0).newAddress("bob")
	d := restoredAfter(t, store.Day)
	d.newAddress("carol")
	for i, path := range []custody.Path{{Branch: bobs.Branch, Index: bobs.Index}, {Index: 5000}} {
		var err error
		d.address, err = address.DeriveOn(bitcoin, address.TestKey(bitcoin), path.Branch, path.Index)
		d.Equal(err, nil)
		o := d.in(2, strconv.Itoa(i), 700, 3)
		for _, wrong := range []custody.Path{{}, {Branch: path.Branch, Index: path.Index + 1}, {Branch: 1 << 31}} {
			o.Path = wrong
			d.As(custody.Machine)
			_ = fsmtest.Rejects(d.Machine, custody.Ingest, o, custody.ErrAddress)
		}
		o.Path = path
		got := d.report(o).Deposit
		d.Equal([]any{got.User, d.flagged(got.Transaction)}, []any{store.ID(""), true})
	}
}

func TestAnUpgradedLedgerBranchesOnceItIsAskedTo(t *testing.T) {
	d := open(bank.New(t, fsmtest.Options{Version: 1}))
	d.restore(2)
	d.Equal(d.newAddress("bob").Index, uint32(1001))
	bank.By(d.Bank, olga, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	d.Equal(d.newAddress("carol").Index, uint32(1002))
	d.Set(settings.LegacyBranchAfterRestore.Name, "1")
	a := d.newAddress("eve")
	d.Equal([]any{a.Branch > 1, a.Index}, []any{true, uint32(0)})
}

// keyAt is the extended public key at a path.
func keyAt(t *testing.T, path ...uint32) string {
	key, err := hdkeychain.NewMaster(make([]byte, 32), &chaincfg.MainNetParams)
	for i := 0; err == nil && i < len(path); i++ {
		key, err = key.Derive(path[i])
	}
	if err == nil {
		key, err = key.Neuter()
	}
	if err != nil {
		t.Fatal(err)
	}
	return key.String()
}

func setKey(key string) settings.Update {
	return settings.Update{Changes: []settings.Change{{Name: settings.BitcoinKey.Name, Text: key}}}
}

func TestANewLedgerTakesAddressesOnlyFromTheKeyOfAnAccount(t *testing.T) {
	const h = hdkeychain.HardenedKeyStart
	d := start(t)
	d.As(olga)
	for _, path := range [][]uint32{nil, {h + 84, h}, {h + 84, h, 0}, {h + 84, h, h, 0}} {
		_ = fsmtest.Rejects(d.Machine, settings.UpdateSettings, setKey(keyAt(t, path...)), settings.ErrInvalid)
	}
	fsmtest.Must(d.Machine, settings.UpdateSettings, setKey(keyAt(t, h+84, h, h)))
	d.Equal(d.alarms(), []string(nil))

	d.AsNode(func() { fsmtest.Must(d.Machine, settings.UpdateSettings, setKey(keyAt(t))) }) // from its environment
	d.Equal(d.alarms(), []string{"wrong_key_depth VIRTUOZ_XPUB_BITCOIN"})
	d.As(d.Customer("bob"))
	_ = fsmtest.Rejects(d.Machine, custody.Allocate, forBitcoin, wallet.ErrNoRail)
}

func TestAKeyOfAnotherDepthGivesNewAddressesOnlyBeforeVersion7(t *testing.T) {
	d := open(bank.New(t, fsmtest.Options{Version: 1}))
	bank.By(d.Bank, olga, settings.UpdateSettings, setKey(keyAt(t)))
	bank.By(d.Bank, olga, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	bobs := d.newAddress("bob")
	d.Equal(bobs.Index, uint32(1))
	d.Equal(d.alarms(), []string{"wrong_key_depth VIRTUOZ_XPUB_BITCOIN"})
	d.Set(settings.LegacyRequireAccountKey.Name, "0")

	finalize(d.Bank)
	d.Equal(d.alarms(), []string{"wrong_key_depth VIRTUOZ_XPUB_BITCOIN"})
	d.As(d.Customer("eve"))
	_ = fsmtest.Rejects(d.Machine, custody.Allocate, forBitcoin, wallet.ErrNoRail)
	d.address = bobs.Text
	d.Equal(d.report(d.in(2, "a", 5, 3)).Deposit.User, bobs.Owner)

	const h = hdkeychain.HardenedKeyStart
	bank.By(d.Bank, olga, settings.UpdateSettings, setKey(keyAt(t, h+84, h, h)))
	d.Equal([]any{d.newAddress("carol").Index, d.alarms()}, []any{uint32(2), []string(nil)})
}
