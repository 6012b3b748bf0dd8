//go:build linux

package release

import (
	"coffer/fsm/custody"
	"coffer/fsm/custody/address"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/compliance"
	members "coffer/fsm/product/virtuoz/member"
	"coffer/fsm/wallet"
)

var custodyLoopholes = []loophole{
	{name: "TravelRuleScreened", prepare: signAfterRecordHasChanged, refusal: members.ErrState},
	{name: "VIRTUOZ_BRANCH_AFTER_RESTORE", prepare: allocateOnOldBranch, isUnsafe: resultShows(custody.Allocate, func(a custody.Allocated) bool {
		return a.Address.Branch == 0
	})},
	{name: "VIRTUOZ_REQUIRE_ACCOUNT_KEY", prepare: allocateFromMasterKey, refusal: wallet.ErrNoRail},
}

// These are the extended public keys of depth 0 and 3 from the first test vector of BIP-32.
const (
	masterKey  = "xpub661MyMwAqRbcFtXgS5sYJABqqG9YLmC4Q1Rdap9gSE8NqtwybGhePY2gZ29ESFjqJoCu1Rupje8YtGqsefD265TMg7usUDFdp6W1EGMcet8"
	accountKey = "xpub6D4BDPcP2GT577Vvch3R8wDkScZWzQzMMUm3PWbmWvVJrZwQY4VUNgqFJPMM3No2dFDFGTsxxpG5uJh7n7epu4trkrX7x7DogT5Uv6fcLW5"
)

var forBitcoin = custody.Allocation{Asset: "BTC", Network: address.Bitcoin}

// openCustody sets the signer's keys, and gives Fay one bitcoin.
func (s *story) openCustody() {
	s.Set("VIRTUOZ_XPUB_BITCOIN", accountKey)
	s.Set("VIRTUOZ_XPUB_ETHEREUM", masterKey)
	bank.By(s.Bank, custody.Machine, custody.Ingest, custody.Observation{
		Type: custody.TransferIn, Network: address.Bitcoin, At: 1, TxID: "first", Asset: "BTC", Amount: "100000000", Confirmations: 3,
		Address: bank.By(s.Bank, s.fay, custody.Allocate, forBitcoin).Address.Text,
	})
}

func signAfterRecordHasChanged(s *story) func() {
	named := s.seal(map[string]string{"name": "Fay Example"})
	w := bank.By(s.Bank, s.fay, custody.Request, custody.Order{
		Terms:   custody.Terms{Asset: "BTC", Network: address.Bitcoin, Amount: 25_000_000, To: "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", Beneficiary: named},
		Parties: custody.Parties{Originator: named, Beneficiary: named},
	})
	bank.By(s.Bank, s.officer, compliance.SaveTransfer, compliance.Exchange{Transfer: w.Transfer, Status: compliance.Accepted})
	s.PassChecks()
	return func() {
		bank.By(s.Bank, s.officer, compliance.SaveTransfer, compliance.Exchange{Transfer: w.Transfer})
		bank.By(s.Bank, s.operator, custody.Sign, custody.Signature{ID: w.ID, Digest: w.Digest()})
	}
}

func allocateOnOldBranch(s *story) func() {
	newcomer := s.Customer("Ned")
	s.PassChecks()
	return func() { bank.By(s.Bank, newcomer, custody.Allocate, forBitcoin) }
}

func allocateFromMasterKey(s *story) func() {
	return func() {
		bank.By(s.Bank, s.fay, custody.Allocate, custody.Allocation{Asset: "ETH", Network: address.Ethereum})
	}
}
