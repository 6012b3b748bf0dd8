package hotwallet_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// report is what an honest rail would say now. It rewinds first where the chain has forked.
func (s *shop) report() hotwallet.Report {
	var known []hotwallet.Block
	s.Read(func(v *store.View) { known = hotwallet.Checkpoints(v, customer) })
	fork := known[slices.IndexFunc(known, func(b hotwallet.Block) bool { return s.at(b.Number) == b })]
	if fork != known[0] {
		must(s, hotwallet.Rewind, hotwallet.Fork{Customer: customer, From: known[0], To: fork})
	}
	r := hotwallet.Report{Customer: customer, After: fork, To: s.head(), Head: s.head().Number, PayoutCost: "10", Uses: s.usesAfter(fork.Number)}
	for _, u := range r.Uses {
		r.Logs, r.Blocks = append(r.Logs, u.Logs...), append(r.Blocks, s.at(u.Block))
	}
	for _, wallet := range append(s.customer().HotWallets(), anns) {
		r.Accounts = append(r.Accounts, s.account(wallet))
	}
	return r
}

func (s *shop) observe(edits ...func(*hotwallet.Report)) {
	r := s.report()
	for _, edit := range edits {
		edit(&r)
	}
	must(s, hotwallet.Observe, r)
}

// confirm mines one block and reads it.
func (s *shop) confirm(txs ...sent) {
	s.mine(txs...)
	s.observe()
}

func (s *shop) settle(txs ...sent) {
	s.mine(txs...)
	for range finality - 1 {
		s.mine()
	}
	s.observe()
}

func (s *shop) signing(sender string, id store.ID) hotwallet.Signing {
	var w hotwallet.Wallet
	s.Read(func(v *store.View) { w, _ = hotwallet.WalletAt(v, customer, sender) })
	return hotwallet.Signing{Customer: customer, Signatures: []hotwallet.Signature{
		{Sender: sender, Nonce: w.Nonce, Transaction: id, Variant: hotwallet.Variant{Hash: s.newHash(), Raw: []byte{1}}},
	}}
}

func (s *shop) trySign(id store.ID) (sent, error) {
	t := s.get(id)
	in := s.signing(t.From, id)
	tx := sent{hash: in.Signatures[0].Variant.Hash, from: t.From, to: t.To, nonce: in.Signatures[0].Nonce, amount: t.Amount}
	return tx, bank.Submit(s.Bank, hotwallet.Sign, in)
}

func (s *shop) sign(id store.ID) sent {
	s.Helper()
	tx, err := s.trySign(id)
	if err != nil {
		s.Fatal(err)
	}
	return tx
}

// vary signs a transaction again, and tells whether that was stored.
func (s *shop) vary(tx sent, filler bool) (sent, bool) {
	in := s.signing(tx.from, "")
	v := &in.Signatures[0]
	v.Nonce, v.Replaces, v.Variant.Filler = tx.nonce, tx.hash, filler
	if tx.hash = v.Variant.Hash; filler {
		tx.amount = ""
	}
	return tx, bank.Submit(s.Bank, hotwallet.Sign, in) == nil
}

func refusalOf[In any](c fsm.Command[In, fsm.Nothing], want *fsm.Rejection, in In) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error {
		if want != fsm.ErrNotPermitted {
			openShop(b, want == hotwallet.ErrNoCustomer, token)
		}
		return bank.Submit(b, c, in)
	})
}

func TestEveryRejectionIsReached(t *testing.T) {
	start := hotwallet.Block{Hash: new(chain).newHash()}
	uncounted := hotwallet.Signature{Sender: hot, Variant: hotwallet.Variant{Hash: start.Hash, Raw: []byte{1}}}
	cases := []bank.Refusal{
		refusalOf(hotwallet.Expire, fsm.ErrNotPermitted, fsm.Nothing{}),
		refusalOf(hotwallet.Observe, hotwallet.ErrStale, hotwallet.Report{Customer: customer, After: start, To: start}),
		refusalOf(hotwallet.Rewind, hotwallet.ErrStale, hotwallet.Fork{Customer: customer, From: hotwallet.Block{Number: 1}, To: start}),
		refusalOf(hotwallet.Sign, hotwallet.ErrStale, hotwallet.Signing{Customer: customer, Signatures: []hotwallet.Signature{uncounted}}),
	}
	for _, want := range []*fsm.Rejection{fsm.ErrNotPermitted, hotwallet.ErrNoCustomer, hotwallet.ErrInvalid} {
		cases = append(cases,
			refusalOf(hotwallet.Pin, want, hotwallet.Contact{Customer: customer}),
			refusalOf(hotwallet.Observe, want, hotwallet.Report{Customer: customer}),
			refusalOf(hotwallet.Rewind, want, hotwallet.Fork{Customer: customer}),
			refusalOf(hotwallet.Note, want, hotwallet.Trouble{Customer: customer, Clear: []hotwallet.Code{hotwallet.Restored}}),
			refusalOf(hotwallet.Sign, want, hotwallet.Signing{Customer: customer, Signatures: []hotwallet.Signature{{}}}))
	}
	bank.CheckRefusals(t, "hotwallet.", cases, desk)
}
