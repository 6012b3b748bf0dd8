package modules_test

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/store"
)

const hotCustomer = "0123456789abcdef00000017"

func chainKey(n int) hotwallet.Key {
	return hotwallet.Key{Address: fmt.Sprintf("0x%040x", n), Fingerprint: "master"}
}

func chainBlock(n uint64) hotwallet.Block {
	return hotwallet.Block{Number: n, Hash: fmt.Sprintf("0x%064x", n)}
}

// hotWallets leaves a customer with a deposit, a payout paid and one cancelled, sweeps and a problem.
func hotWallets(b *bank.Bank) {
	defer b.As(b.Actor)
	admin := b.RegisterIn(identity.MyPayVerse, "hotwallet@example.org")
	bank.By(b, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: admin.Tenant, User: store.ID(admin.ID)}, Role: identity.Admin})
	profile, hot, anns := treasury.Profile{ID: hotCustomer, Name: "Shop"}, chainKey(1), chainKey(2<<16)
	fsmtest.Must(b.Machine, treasury.Create, treasury.Creation{Profile: profile, Opening: hotwallet.Opening{RPC: "sealed", Token: chainKey(3).Address, Hot: hot}})
	fsmtest.Must(b.Machine, treasury.Configure, treasury.Change{Profile: profile, Fields: []string{treasury.AutoLimit}, Settings: hotwallet.Settings{AutoLimit: "5"}})
	fsmtest.Must(b.Machine, treasury.Provision, treasury.NewWallet{Customer: hotCustomer, For: "ann", Key: anns})
	b.AsNode(func() { firstContact(b, hot.Address) })

	pay := func(amount hotwallet.Tokens) treasury.Subject {
		order := hotwallet.Order{Customer: hotCustomer, User: "ann", To: anns.Address, Amount: amount, Key: "key of " + string(amount)}
		return treasury.Subject{ID: fsmtest.Must(b.Machine, treasury.Pay, order).Transaction.ID}
	}
	fsmtest.Must(b.Machine, treasury.Cancel, pay("1"))
	approved := fsmtest.Must(b.Machine, treasury.Decide, treasury.Decision{Subject: pay("7.5"), Approve: true})
	b.AsNode(func() { payOnChain(b, approved.Transaction) })
	fsmtest.Must(b.Machine, treasury.Rotate, treasury.NewWallet{Customer: hotCustomer, For: hotwallet.HotName(1), Key: chainKey(4)})
	fsmtest.Must(b.Machine, treasury.Sweep, treasury.Sweeping{Customer: hotCustomer, Minimum: "0"})
}

func firstContact(b *bank.Bank, hot string) {
	chain := hotwallet.Chain{ID: 1337, Genesis: chainBlock(0).Hash, TokenKnown: true, Decimals: 6, Symbol: "USDT"}
	fsmtest.Must(b.Machine, hotwallet.Pin, hotwallet.Contact{Customer: hotCustomer, Chain: chain, Start: chainBlock(2)})
	fsmtest.Must(b.Machine, hotwallet.Rewind, hotwallet.Fork{Customer: hotCustomer, From: chainBlock(2), To: chainBlock(1)})
	fsmtest.Must(b.Machine, hotwallet.Observe, hotwallet.Report{
		Customer: hotCustomer, After: chainBlock(1), To: chainBlock(3), Accounts: []hotwallet.Account{{Address: hot, Tokens: "50000000", Coins: "900"}},
	})
}

func payOnChain(b *bank.Bank, t hotwallet.Transaction) {
	signed := hotwallet.Variant{Hash: chainBlock(99).Hash, Raw: []byte{2}}
	fsmtest.Must(b.Machine, hotwallet.Sign, hotwallet.Signing{Customer: hotCustomer, Signatures: []hotwallet.Signature{{Sender: t.From, Transaction: t.ID, Variant: signed}}})
	log := hotwallet.Log{Hash: signed.Hash, Block: 4, From: t.From, To: t.To, Amount: t.Amount}
	use := hotwallet.Use{Sender: t.From, Hash: signed.Hash, Block: 4, Fee: "21", Logs: []hotwallet.Log{log}}
	fsmtest.Must(b.Machine, hotwallet.Observe, hotwallet.Report{Customer: hotCustomer, After: chainBlock(3), To: chainBlock(4), Uses: []hotwallet.Use{use}})
	fsmtest.Must(b.Machine, hotwallet.Note, hotwallet.Trouble{Customer: hotCustomer, Raise: []hotwallet.Code{hotwallet.RPCUnavailable}})
	fsmtest.Must(b.Machine, hotwallet.Expire, fsm.Nothing{})
}
