package bankimport_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/node/tools/testenv"
)

type waits = map[string]ledger.Amount

func TestEachBookingCountsOnce(t *testing.T) {
	const uetr = "0b9d7c1e-2f3a-4c5d-8e6f-7a8b9c0d1e2f"
	with := func(e entry, change func(*entry)) entry {
		change(&e)
		return e
	}
	traced := func(e entry) entry { return with(e, func(e *entry) { e.uetr = uetr }) }
	recall := func(day int, amount int64, ref string) entry {
		return entry{day: day, amount: -amount, ref: ref, reversal: true}
	}
	batch := func(ref string, parts ...entry) entry {
		e := entry{day: 2, ref: ref, parts: parts}
		for _, part := range parts {
			e.amount += part.amount
		}
		return e
	}
	plain, total := topUp(2, 100, ""), entry{day: 2, amount: 300, ref: "C", count: 2}
	split := batch("C", topUp(2, 100, "P1"), topUp(2, 200, "P2"))
	for name, c := range map[string]struct {
		files    []string
		credited ledger.Amount
		waiting  waits
	}{
		"a standing order has one reference each day": {
			[]string{statementOf(1, 0, topUp(2, 100, "SO")), statementOf(2, 100, topUp(3, 100, "SO"))}, 200, nil},
		"a standing order comes in notices and statements": {
			[]string{notice("N1", topUp(2, 100, "SO")), statementOf(1, 0, topUp(2, 100, "SO")), notice("N2", topUp(3, 100, "SO")), statementOf(2, 100, topUp(3, 100, "SO"))}, 200, nil},
		"the bank numbers the entries of each day": {
			[]string{statementOf(1, 0, entry{day: 2, amount: 40, ref: "1"}), statementOf(2, 40, entry{day: 3, amount: 65, ref: "1"})}, 0, waits{payment.NoPartner: 105}},
		"a batch and an entry share a reference": {
			[]string{statementOf(1, 0, batch("RUN", topUp(2, 100, ""), topUp(2, 200, "")), topUp(2, 700, "RUN"))}, 1000, nil},
		"only the notice gives the parts references": {
			[]string{notice("N", split), statementOf(1, 0, batch("C", topUp(2, 100, ""), topUp(2, 200, "")))}, 300, nil},
		"the parts come after their sum":   {[]string{statementOf(1, 0, total), notice("N", split)}, 300, nil},
		"the sum comes after its parts":    {[]string{notice("N", split), statementOf(1, 0, total)}, 300, nil},
		"a sum without its parts waits":    {[]string{statementOf(1, 0, total)}, 0, waits{payment.BatchTotal: 300}},
		"the parts come as single notices": {[]string{notice("N1", topUp(2, 100, "P1")), statementOf(1, 0, split), notice("N2", topUp(2, 200, "P2"))}, 300, nil},
		"a batch comes after a credit of its sum": {
			[]string{statementOf(1, 0, topUp(2, 300, "C")), notice("N", split)}, 300, waits{payment.Doubtful: 300}},
		"two references have one UETR": {
			[]string{notice("N", traced(topUp(2, 100, "A"))), statementOf(1, 0, traced(topUp(3, 100, "B")))}, 100, nil},
		"two references and nothing else are doubtful": {
			[]string{notice("N", topUp(2, 100, "A")), statementOf(1, 0, topUp(2, 100, "B"))}, 100, waits{payment.Doubtful: 100}},
		"a reference on a near day in another format is doubtful": {
			[]string{notice("N", topUp(2, 100, "A")), statementOf(1, 0, topUp(4, 100, "A"))}, 100, waits{payment.Doubtful: 100}},
		"unless the value day is the same": {
			[]string{notice("N", with(topUp(2, 100, "A"), func(e *entry) { e.valueDay = 4 })), statementOf(1, 0, with(topUp(4, 100, "A"), func(e *entry) { e.valueDay = 4 }))}, 100, nil},
		"a twin with another reference comes first in the statement": {
			[]string{notice("N", topUp(2, 100, "A")), statementOf(1, 0, topUp(2, 100, "B"), topUp(2, 100, "A"))}, 200, nil},
		"reports without references grow during the day": {
			[]string{report("R1", plain), report("R2", plain, plain), statementOf(1, 0, plain, plain, plain)}, 300, nil},
		"a second notice that only looks alike waits":    {[]string{notice("N1", plain), notice("N2", plain)}, 100, waits{payment.Doubtful: 100}},
		"the statement shows that both notices are true": {[]string{notice("N1", plain), notice("N2", plain), statementOf(1, 0, plain, plain)}, 200, nil},
		"the balances say that a twin is other money": {
			[]string{statementOf(1, 0, plain), statementOf(2, 100, plain)}, 100, waits{payment.Doubtful: 100}},
		"only the statement has the payer's text": {
			[]string{notice("N", entry{day: 2, amount: 100, ref: "A"}), statementOf(1, 0, topUp(2, 100, "A"))}, 100, nil},
		"MT940 words the text differently": {
			[]string{statementOf(1, 0, plain), ":20:X\n:25:37040044/532013000\n:28C:1\n:60F:C260301COP0,\n:61:260302C1,00NTRFNONREF\n:86:SEPA PAYIN\n:62F:C260302COP1,00\n-\n"}, 100, nil},
		"a credit, its fee and its recall share a reference": {
			[]string{statementOf(1, 0, topUp(2, 500, "IN"), entry{day: 2, amount: -3, ref: "IN"}), statementOf(2, 497, recall(3, 500, "IN"))}, 0, waits{payment.NoPayout: -3}},
		"a recall stands before its credit": {[]string{statementOf(1, 0, recall(2, 500, "IN"), topUp(2, 500, "IN"))}, 0, nil},
		"a recall has only the UETR":        {[]string{notice("N1", traced(topUp(2, 500, "A"))), notice("N2", traced(recall(3, 500, "B")))}, 0, nil},
		"a part of a credit is recalled":    {[]string{notice("N1", topUp(2, 500, "A")), notice("N2", recall(3, 200, "A"))}, 300, nil},
		"a recall fits none of the credits with its reference": {
			[]string{notice("N1", topUp(2, 500, "1"), topUp(3, 400, "1")), notice("N2", recall(4, 200, "1"))}, 900, waits{payment.NoPayout: -200}},
		"a list without dates repeats a statement": {[]string{statementOf(1, 0, topUp(2, 100, "A")), csv("A,100,COP,PAYIN")}, 100, nil},
		"a statement repeats a list, and then its order goes on": {
			[]string{csv("A,100,COP,PAYIN"), statementOf(1, 0, topUp(2, 100, "A")), statementOf(2, 100, topUp(3, 100, "A"))}, 200, nil},
		"a list has a reference again with another amount": {
			[]string{csv("A,100,COP,PAYIN"), csv("A,150,COP,PAYIN")}, 100, waits{payment.OtherFacts: 150}},
		"statements of one day come out of order": {
			[]string{statementOf(1, 0, plain), statementOf(3, 101, plain), statementOf(2, 100, topUp(2, 1, ""))}, 101, waits{payment.Doubtful: 100}},
		"a statement that adds up to nothing is corrected": {[]string{
			statementOf(1, 0, topUp(2, 100, "A"), entry{day: 2, amount: -100, ref: "B"}),
			statementOf(1, 0, topUp(2, 100, "A"), entry{day: 2, amount: -100, ref: "B"}, topUp(2, 7, "C")),
		}, 107, waits{payment.NoPayout: -100}},
		"the statement before adds up to nothing": {
			[]string{statementOf(1, 0, plain, entry{day: 2, amount: -100}), statementOf(2, 0, plain)}, 100, waits{payment.Doubtful: 100, payment.NoPayout: -100}},
		"two pages have the same payment": {[]string{page(1, false, plain), page(2, true, plain)}, 200, nil},
		"a statement is issued again with other references": {
			[]string{statementOf(1, 0, topUp(2, 100, "A")), statementOf(1, 0, topUp(2, 100, "B"))}, 100, nil},
		"a statement is issued again with references on its parts": {
			[]string{statementOf(1, 0, batch("C", topUp(2, 100, ""), topUp(2, 200, ""))), statementOf(1, 0, split)}, 300, nil},
		"a notice of a batch repeats that of one payment": {[]string{notice("N1", topUp(2, 100, "P1")), notice("N2", split)}, 300, nil},
		"two notices have one reference and two texts": {
			[]string{notice("N1", topUp(2, 100, "R", "Ann")), notice("N2", topUp(2, 100, "R", "Bob"))}, 100, waits{payment.Doubtful: 100}},
		"two notices have one UETR": {[]string{notice("N1", traced(topUp(2, 100, "A"))), notice("N2", traced(topUp(2, 100, "B")))}, 100, nil},
		"two formats differ in the day and have no reference": {
			[]string{notice("N", plain), statementOf(1, 0, topUp(3, 100, ""))}, 100, waits{payment.Doubtful: 100}},
		"the notice is gross and the statement net": {
			[]string{notice("N", topUp(2, 100, "A")), statementOf(1, 0, topUp(2, 98, "A"))}, 100, waits{payment.Doubtful: 98}},
		"a spreadsheet has dropped the zeros of a reference": {[]string{csv("0004711,100,COP,PAYIN"), csv("4711,100,COP,PAYIN")}, 100, nil},
		"an export numbers its rows": {
			[]string{"date," + csv("2026-03-02,7,100,COP,PAYIN"), "date," + csv("2026-03-02,1,100,COP,PAYIN")}, 100, waits{payment.Doubtful: 100}},
		"a recall is imported before its credit": {[]string{statementOf(2, 500, recall(3, 500, "IN")), statementOf(1, 0, topUp(2, 500, "IN"))}, 0, nil},
		"a credit that waits is recalled": {
			[]string{notice("N1", entry{day: 2, amount: 500, ref: "IN"}), notice("N2", recall(3, 500, "IN"))}, 0, waits{payment.Recalled: 500, payment.NoPayout: -500}},
		"a list does not say that a credit is a return": {
			[]string{notice("N", with(topUp(2, 100, "A"), func(e *entry) { e.reversal = true })), csv("A,100,COP,PAYIN")}, 0, waits{payment.NoPartner: 100}},
		"an entry is not in the currency of its account": {
			[]string{strings.Replace(statementOf(1, 0, plain), `<Ntry><Amt Ccy="COP">`, `<Ntry><Amt Ccy="USD">`, 1)}, 0, waits{payment.OtherCurrency: 100}},
		"one file has a notice and its statement": {[]string{notice("N", split, plain) + statementOf(1, 0, split, plain, plain)}, 500, nil},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			for range 2 {
				for _, file := range c.files {
					b.take(file)
				}
				b.Equal(b.standing(), partnerMoney{c.credited, c.waiting})
			}
		})
	}
}

// week is random entries that are much alike. References are missing, shared, or numbered by the day.
func week(random *rand.Rand) (entries []entry, owed ledger.Amount) {
	style := random.IntN(4)
	for day := 2; day < 6; day++ {
		for n := range 1 + random.IntN(5) {
			payment := func() entry { return topUp(day, 100*int64(1+random.IntN(2)), "", fmt.Sprint("order ", random.IntN(2))) }
			e := payment()
			if random.IntN(5) == 0 {
				e.parts = []entry{payment(), payment()}
				e.amount = e.parts[0].amount + e.parts[1].amount
			}
			e.ref = []string{"", fmt.Sprint("R", len(entries)), fmt.Sprint(n + 1), "RUN"}[style]
			entries, owed = append(entries, e), owed+ledger.Amount(e.amount)
		}
	}
	return entries, owed
}

// deal writes entries into statements that cover all days and may overlap, into notices of which
// some come twice, and into reports of the start of a day.
func deal(random *rand.Rand, entries []entry) (files []string) {
	between := func(first, last int) (opening int64, some []entry) {
		for _, e := range entries {
			if e.day < first {
				opening += e.amount
			} else if e.day <= last {
				some = append(some, e)
			}
		}
		return opening, some
	}
	for day := 2; day < 6; day++ {
		opening, some := between(day-random.IntN(2), day+random.IntN(2))
		files = append(files, statementOf(day, opening, some...))
		_, today := between(day, day)
		for range random.IntN(3) {
			files = append(files, report(fmt.Sprint("R", len(files)), today[:1+random.IntN(len(today))]...))
		}
	}
	for _, at := range random.Perm(len(entries))[:random.IntN(len(entries))] {
		files = append(files, slices.Repeat([]string{notice(fmt.Sprint("N", at), entries[at])}, 1+random.IntN(2))...)
	}
	random.Shuffle(len(files), func(i, j int) { files[i], files[j] = files[j], files[i] })
	return files
}

// However the bookings of a week are dealt into files, the partner never has more than was paid,
// and what is missing waits. Once all files have been seen in the light of the others, it has all.
func TestMoneyIsCreditedOnceInAnyOrderAndOverlap(t *testing.T) {
	firstSeed := testenv.SeedOr(t, *chosenSeed)
	for i := range *weeks {
		seed := cmp.Or(*chosenSeed, firstSeed+uint64(i))
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random, b := rand.New(rand.NewPCG(seed, 0)), newBooks(t, fsmtest.Options{})
			entries, owed := week(random)
			files := deal(random, entries)
			t.Log(strings.Join(files, ""))
			for _, file := range files {
				if b.take(file); b.standing().Credited > owed {
					t.Fatalf("%+v, but only %d was paid", b.standing(), owed)
				}
			}
			first := b.standing()
			b.Equal(first.Credited+first.Waiting[payment.Doubtful], owed)
			for _, file := range files {
				b.take(file)
			}
			b.Equal(b.standing(), partnerMoney{Credited: owed})
		})
	}
}

var (
	weeks      = flag.Int("weeks", 25, "how many random weeks are dealt")
	chosenSeed = flag.Uint64("seed", 0, "of the week; random when zero")
)
