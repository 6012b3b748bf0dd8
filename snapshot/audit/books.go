package audit

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"coffer/ledgerchain"
)

// books sums up postings. It allocates for a new account, never for an entry. The zero value is empty.
type books struct {
	sums map[string]*int64 // by currency, a zero byte and account, both as canonical JSON strings
	key  []byte
	nets []net // of the entry at hand
}

// net is what the postings of one entry sum to in one currency.
type net struct {
	currency []byte
	amount   int64
}

func malformedPostings() *Finding {
	return found(ExitAccounts, "malformed_postings", "[account, amount] with a currency", "something else")
}

// addChecked refuses an overflow, by which postings could make money and still sum to zero.
func addChecked(sum *int64, amount int64) *Finding {
	next := *sum + amount
	if next > *sum != (amount > 0) || next == -1<<63 {
		return found(ExitAccounts, "amount_overflow", "sums within 64 bits", "a larger one")
	}
	*sum = next
	return nil
}

// post adds the postings of a canonical payload, which must sum to zero in each currency.
func (b *books) post(payload []byte) *Finding {
	currency, postings := postingsOf(payload)
	if postings == nil || bytes.HasPrefix(postings, []byte("[]")) {
		return nil
	}
	if !begins(postings, '[') {
		return malformedPostings()
	}
	b.nets = b.nets[:0]
	for more := true; more; more = begins(postings, ',') {
		parts, ok := [3][]byte{2: currency}, false
		if postings, ok = cutPosting(postings[1:], &parts); !ok {
			return malformedPostings()
		}
		if wrong := b.postOne(parts[0], parts[1], parts[2]); wrong != nil {
			return wrong
		}
	}
	for _, n := range b.nets {
		if n.amount != 0 {
			return found(ExitAccounts, "unbalanced_postings", "a sum of 0 in "+string(n.currency), n.amount)
		}
	}
	return nil
}

func (b *books) postOne(account, digits, currency []byte) *Finding {
	amount, ok := ledgerchain.ParseInt(digits)
	if !ok || !begins(account, '"') || !begins(currency, '"') {
		return malformedPostings()
	}
	b.key = append(append(append(b.key[:0], currency...), 0), account...)
	return cmp.Or(addChecked(b.netOf(currency), amount), addChecked(b.sumOf(b.key), amount))
}

func (b *books) netOf(currency []byte) *int64 {
	for i := range b.nets {
		if bytes.Equal(b.nets[i].currency, currency) {
			return &b.nets[i].amount
		}
	}
	b.nets = append(b.nets, net{currency: currency})
	return &b.nets[len(b.nets)-1].amount
}

func (b *books) sumOf(key []byte) *int64 {
	if sum, ok := b.sums[string(key)]; ok {
		return sum
	}
	if b.sums == nil {
		b.sums = map[string]*int64{}
	}
	sum := new(int64)
	b.sums[string(key)] = sum
	return sum
}

// accountOf returns the sum that belongs to the account of a balance.
func (b *books) accountOf(balance ledgerchain.Balance) *int64 {
	b.key = ledgerchain.AppendString(append(ledgerchain.AppendString(b.key[:0], balance.Currency), 0), balance.Account)
	return b.sumOf(b.key)
}

func booksOf(balances []ledgerchain.Balance) *books {
	b := new(books)
	for _, balance := range balances {
		*b.accountOf(balance) = balance.Amount
	}
	return b
}

// undo takes the postings of other books back.
func (b *books) undo(other *books) *Finding {
	for key, amount := range other.sums {
		if wrong := addChecked(b.sumOf([]byte(key)), -*amount); wrong != nil {
			return wrong
		}
	}
	return nil
}

// balances lists those that are not zero, in the order of balances.jsonl.
func (b *books) balances() (all []ledgerchain.Balance) {
	for key, amount := range b.sums {
		if *amount == 0 {
			continue
		}
		currency, account, _ := strings.Cut(key, "\x00")
		balance := ledgerchain.Balance{Amount: *amount}
		balance.Currency, _ = ledgerchain.ParseString([]byte(currency))
		balance.Account, _ = ledgerchain.ParseString([]byte(account))
		all = append(all, balance)
	}
	slices.SortFunc(all, compareBalances)
	return all
}
