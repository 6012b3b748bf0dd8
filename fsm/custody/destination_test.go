package custody_test

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/custody/address"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/store"
)

const zeroBitcoin = "1111111111111111111114oLvT2"

func TestNothingGoesToAnAddressFromWhichNobodyCanSpend(t *testing.T) {
	for network, list := range map[string][]string{
		address.Bitcoin: {
			zeroBitcoin, "bc1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq9e75rs", "BC1QQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQ9E75RS",
			"1BitcoinEaterAddressDontSendf59kuE", "1CounterpartyXXXXXXXXXXXXXXXUWLpVr",
		},
		address.Ethereum: {
			"0x" + strings.Repeat("0", 40), "0x" + strings.Repeat("0", 39) + "1", "0x000000000000000000000000000000000000dEaD",
			"0xdead000000000000000042069420694206942069", "0xdead" + strings.Repeat("0", 36), "0x" + strings.Repeat("e", 40), "0x" + strings.Repeat("F", 40),
		},
		address.Tron: {"T9yD14Nj9j7xAB4dbGeiX9h8unkKHxuWwb", "TLsV52sRDL79HXGGm9yzwKibb6BeruhUzy"},
	} {
		for _, to := range list {
			if fault := (custody.Destination{Network: network, Address: to}).Fault(); !strings.Contains(fault, "nobody can spend") {
				t.Errorf("%s on %s has the fault %q", to, network, fault)
			}
		}
	}
}

func TestTheContractOfEveryTokenIsRefusedOnEachOfItsNetworks(t *testing.T) {
	for _, a := range asset.All {
		for _, name := range a.Networks {
			if n, _ := asset.FindNetwork(name); n.Coin == a.Code {
				continue
			}
			at := slices.IndexFunc(asset.Contracts, func(c asset.Contract) bool { return c.Asset == a.Code && c.Network == name })
			if at < 0 {
				t.Fatalf("%s has no contract on %s", a.Code, name)
			}
			spellings := []string{asset.Contracts[at].Address}
			if name == address.Ethereum {
				spellings = append(spellings, strings.ToLower(spellings[0]))
			}
			for _, to := range spellings {
				if fault := (custody.Destination{Network: name, Address: to}).Fault(); !strings.Contains(fault, "contract") {
					t.Errorf("%s on %s has the fault %q", to, name, fault)
				}
			}
		}
	}
}

func TestAWithdrawalToNobodyFromVersion3IsNotSignedAfterTheUpgrade(t *testing.T) {
	d := open(bank.New(t, fsmtest.Options{Version: 3}))
	o := order(500)
	o.Terms.To = zeroBitcoin
	w := bank.By(d.Bank, d.ann, custody.Request, o)

	bank.By(d.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
	d.As(d.ann)
	_ = fsmtest.Rejects(d.Machine, custody.Request, o, custody.ErrAddress)
	d.As(d.operator)
	_ = fsmtest.Rejects(d.Machine, custody.Sign, signature(w), custody.ErrAddress)
	bank.By(d.Bank, d.ann, custody.RollBack, custody.Rollback{ID: w.ID})
	d.Equal(d.books().Available, coin)
}

func TestATravelRuleRecordKeepsWhatIsOnTheChain(t *testing.T) {
	d := start(t)
	onChain := func(id store.ID) (chain compliance.OnChain) {
		d.Read(func(v *store.View) {
			record, _ := compliance.GetTransfer(v, id)
			chain = record.OnChain(v)
		})
		return chain
	}
	pasted := compliance.Particulars{Beneficiary: "another", TxID: "another"}

	w := d.request(large)
	bank.By(d.Bank, d.officer, compliance.SaveTransfer, compliance.Exchange{Transfer: w.Transfer, Status: compliance.Accepted, Particulars: pasted})
	bank.By(d.Bank, d.operator, custody.Sign, signature(w))
	bank.By(d.Bank, d.officer, custody.Sign, signature(w))
	d.report(out(2, w.ID, "slow", 0))
	d.Equal(onChain(w.Transfer), compliance.OnChain{Address: elsewhere, TxID: "slow"})
	d.report(out(3, w.ID, "faster", 3))
	d.Equal(onChain(w.Transfer), compliance.OnChain{Address: elsewhere, TxID: "faster"})

	seen := d.in(4, "second", large, 3)
	seen.Parties.TxID = "sealed"
	transfer := d.report(seen).Deposit.Transfer
	bank.By(d.Bank, d.officer, compliance.SaveTransfer, compliance.Exchange{Transfer: transfer, Particulars: pasted})
	d.Equal(onChain(transfer), compliance.OnChain{TxID: "sealed"})
}
