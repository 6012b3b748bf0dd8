package rules

import (
	"encoding/base64"
	"fmt"
	"slices"
	"testing"

	"coffer/ledgerchain"
)

func rowOf(kind, payload string) ledgerchain.Row {
	entry := ledgerchain.Entry{Kind: kind, Time: parseDay("2026-03-02") * secondsPerDay * microsPerSecond}
	return ledgerchain.Row{Entry: entry.Append(nil), Opening: append(make([]byte, ledgerchain.BlindSize), payload...)}
}

// story is a chain that its company signs whatever it holds, with what the company states beside it.
type story struct {
	Stated
	rows     []ledgerchain.Row
	balances map[string]int64
}

// newStory has a shop with three named accounts, and two wallets of a built-in ledger.
func newStory() *story {
	s := &story{balances: map[string]int64{}, Stated: Stated{ListsAccounts: true}}
	for _, name := range []string{"a", "b"} {
		s.Accounts = append(s.Accounts, &Account{Title: Title{ID: "wal_" + name, Ledger: "aevion", Type: "liability", Currency: "EUR", Decimals: 2, Owner: "usr_" + name}})
	}
	return s.open("book:1", "shop", "ann").open("book:2", "shop", "bob").open("book:3", "mill", "ann")
}

func (s *story) add(kind, payload string, values ...any) *story {
	s.rows = append(s.rows, rowOf(kind, fmt.Sprintf(payload, values...)))
	return s
}

func (s *story) open(id, ledger, name string) *story {
	return s.add(ledgerchain.KindAccount, `{"currency":"EUR","module":"ledger","private":{"account":%q,"decimals":2,"ledger":%q,"name":%q,"type":"liability"}}`, id, ledger, name)
}

func (s *story) move(kind, debit, credit, date string) *story {
	s.balances[debit] -= 5
	s.balances[credit] += 5
	return s.add(kind, `{"currency":"EUR","postings":[[%q,-5],[%q,5]],"private":{"date":%q}}`, debit, credit, date)
}

func (s *story) post(date string) *story {
	return s.move(ledgerchain.KindPosting, "book:1", "book:2", date)
}

func (s *story) transfer() *story { return s.move("transfer", "wal_a", "wal_b", "") }

// close commits to the balances of the first accounts of the shop or of the built-in ledger.
func (s *story) close(ledger, through string, balances ...int64) *story {
	names := map[string][]string{"shop": {"ann", "bob"}, "aevion": {"customers:wal_a", "customers:wal_b"}}[ledger]
	var leaves []ledgerchain.Hash
	for i, balance := range balances {
		leaf := ledgerchain.ClosingBalance{Ledger: ledger, Account: names[i], Currency: "EUR", Decimals: 2, Through: through, Balance: balance}
		leaves = append(leaves, leaf.Leaf(ledgerchain.ClosingSalts("key")(names[i])))
	}
	s.Closings = append(s.Closings, ClosingKey{ledger, through, "key"})
	return s.add(ledgerchain.KindClosing, `{"module":"audit","private":{"accounts":%d,"ledger":%q,"root":%q,"through":%q}}`, len(leaves), ledger, ledgerchain.RootOf(leaves), through)
}

func (s *story) stated() (all []ledgerchain.Balance) {
	for id, amount := range s.balances {
		all = append(all, ledgerchain.Balance{Account: id, Currency: "EUR", Amount: amount})
	}
	ledgerchain.SortBalances(all)
	return all
}

func (s *story) seal(private string) *story {
	root := ledgerchain.BalancesRoot(s.stated(), &s.SealKey)
	return s.add(ledgerchain.KindSeal, `{"meta":{"balances":%d,"root":%q,"size":%d},"private":{%s}}`, len(s.balances), base64.StdEncoding.EncodeToString(root[:]), len(s.rows), private)
}

func (s *story) sealOwners() *story {
	return s.seal(fmt.Sprintf(`"owners":%q,"source":"system"`, OwnersHash(s.Accounts)))
}

func (s *story) empty(index int) *story {
	s.rows[index].Opening = nil
	return s
}

func (s *story) record(indexes string) *story {
	return s.add(ledgerchain.KindErasure, `{"module":"audit","private":{"entries":[%s]}}`, indexes)
}

func (s *story) setZone() *story {
	return s.add(ledgerchain.KindCalendar, `{"meta":{"shifts":[[0,-3600]]},"module":"audit"}`)
}

func (s *story) replay() *Books {
	each := func(from, to uint64, visit func(*Entry)) {
		var e Entry
		for index := from; index < to; index++ {
			e.Read(index, s.rows[index])
			visit(&e)
		}
	}
	b := NewBooks(Given{Stated: s.Stated, Reread: each})
	for _, balance := range s.stated() {
		b.State(balance)
	}
	each(0, uint64(len(s.rows)), func(e *Entry) { _ = b.Add(e) })
	return b
}

const january, february, march = "2026-01-31", "2026-02-28", "2026-03-01"

func TestHonestStoriesPassAndNameTheirGaps(t *testing.T) {
	for name, c := range map[string]struct {
		*story
		gaps int
	}{
		"periods that are closed long after their postings": {newStory().post(march).post(february).post(january).close("shop", january, -5, 5).post(february).close("shop", february, -15, 15), 0},
		"an account that is opened during a closing":        {newStory().post(january).open("book:4", "shop", "aaron").close("shop", january, -5, 5), 0},
		"a built-in ledger":           {newStory().transfer().close("aevion", march, 0, 0).sealOwners(), 0},
		"a recorded erasure":          {newStory().transfer().sealOwners().empty(3).record("3").transfer(), 2},
		"an erasure before version 5": {newStory().transfer().seal("").empty(3), 3},
		"closings after an erasure":   {newStory().transfer().seal("").empty(3).record("3").close("shop", march, 0, 0).close("aevion", march, 0, 0), 3},
	} {
		b := c.replay()
		if err := b.Finish().Err(); err != nil || len(b.Gaps()) != c.gaps {
			t.Errorf("%s: %v, and the gaps %v", name, err, b.Gaps())
		}
	}
}

func TestSignedStoriesThatBreakARuleAreRefused(t *testing.T) {
	for name, c := range map[string]struct {
		tell   func(*story)
		reason string
	}{
		"a posting into a closed period":    {func(s *story) { s.close("shop", january, 0, 0).post(january) }, "period_closed"},
		"a closing with swapped balances":   {func(s *story) { s.post(january).close("shop", january, 5, -5) }, "closing_mismatch"},
		"a closing that omits a balance":    {func(s *story) { s.post(january).close("shop", january, -5) }, "closing_mismatch"},
		"a closing that moves a lock back":  {func(s *story) { s.close("shop", february, 0, 0).close("shop", january, 0, 0) }, "malformed_closing"},
		"a closing of today":                {func(s *story) { s.close("aevion", "2026-03-02", 0, 0) }, "malformed_closing"},
		"another zone after a closing":      {func(s *story) { s.close("aevion", march, 0, 0).setZone() }, "calendar_mismatch"},
		"another zone than the stated one":  {func(s *story) { s.setZone().close("aevion", january, 0, 0) }, "calendar_mismatch"},
		"a posting without a date":          {func(s *story) { s.post("") }, "malformed_postings"},
		"a posting of an erasable kind":     {func(s *story) { s.move("transfer", "book:1", "book:2", march) }, "malformed_postings"},
		"money between two ledgers":         {func(s *story) { s.move(ledgerchain.KindPosting, "book:1", "book:3", march) }, "two_ledgers"},
		"an account that nobody has opened": {func(s *story) { s.move(ledgerchain.KindPosting, "book:1", "book:9", march) }, "unknown_account"},
		"a wallet that is not listed":       {func(s *story) { s.move("transfer", "wal_a", "wal_c", "") }, "unknown_account"},
		"an account that is opened again":   {func(s *story) { s.open("book:1", "shop", "cy") }, "malformed_account"},
		"two accounts of one name":          {func(s *story) { s.open("book:4", "shop", "ann") }, "chart_mismatch"},
		"an emptied posting":                {func(s *story) { s.post(march).seal("").empty(3).record("3") }, "opening_needed"},
		"an emptied account":                {func(s *story) { s.seal("").empty(0) }, "opening_needed"},
		"an emptied transfer":               {func(s *story) { s.transfer().sealOwners().empty(3) }, "erasure_unsigned"},
		"the same under an old seal":        {func(s *story) { s.transfer().seal("").record("").empty(3) }, "erasure_unsigned"},
		"an erasure that has not happened":  {func(s *story) { s.transfer().seal("").record("3") }, "erasure_undone"},
		"another owner":                     {func(s *story) { s.transfer().sealOwners().transfer().Accounts[1].Owner = "usr_c" }, "owners_mismatch"},
		"a false seal behind an erasure": {func(s *story) {
			s.transfer().post(march)
			s.balances["book:1"]--
			s.balances["book:2"]++
			s.seal("").empty(3)
		}, "balance_mismatch"},
	} {
		s := newStory()
		c.tell(s)
		if fault := s.replay().Finish(); fault == nil || fault.Reason != c.reason {
			t.Errorf("%s: %v, want %s", name, fault.Err(), c.reason)
		}
	}
}

// FuzzBooks replaces the payload of one entry by any bytes. Books that pass must still balance.
func FuzzBooks(f *testing.F) {
	tell := func() *story {
		return newStory().post(january).transfer().close("shop", january, -5, 5).setZone().seal("").record("")
	}
	for i, row := range tell().rows {
		f.Add(uint8(i), row.Payload())
		f.Add(uint8(i), row.Payload()[:len(row.Payload())-9])
	}
	f.Fuzz(func(t *testing.T, index uint8, payload []byte) {
		s := tell()
		s.rows[int(index)%len(s.rows)].Opening = rowOf("any", string(payload)).Opening
		b := s.replay()
		differs := func(a *Account) bool { return a.Credits-a.Debits != s.balances[a.ID] }
		if b.Finish() == nil && slices.ContainsFunc(b.Accounts, differs) {
			t.Error("other balances pass")
		}
	})
}

func TestInOrderKeepsTheOrderStopsAndPassesAPanicOn(t *testing.T) {
	for cores := 1; cores <= 4; cores++ {
		var seen []uint64
		run := func(last uint64) {
			prepare := func(result *uint64, number uint64) {
				if number == 9 {
					panic("nine")
				}
				*result = number
			}
			InOrder(cores, 5, 1000, prepare, func(result *uint64) bool {
				seen = append(seen, *result)
				return *result < last
			})
		}
		run(7)
		fault := panicOf(func() { run(20) })
		if fault != "nine" || !slices.Equal(seen, []uint64{5, 6, 7, 5, 6, 7, 8}) {
			t.Errorf("%d cores: %v, then %v", cores, seen, fault)
		}
	}
}
