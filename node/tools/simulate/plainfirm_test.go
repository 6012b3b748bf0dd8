package simulate

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// A plain firm has a bank that makes no mistake, and staff who clear no line.

// plainChoices are what differs between firms anywhere, beside the habits of their banks.
var plainChoices = [][]string{
	{"one-operator", "dual-control"},
	{"files-by-hand", "files-by-link"},
	{"files-in-order", "files-reversed"},
	{"states-every-day", "rests-on-weekends"},
	{"round-amounts", "equal-files-daily", "equal-files-twice-a-day"},
}

var plainUSChoices = [][]string{
	usHabits[0].words, usHabits[1].words, usHabits[2].words,
	{"no-other-debits", "other-companies-debit"},
}

// europeanChoices end with what the bank does with a file.
var europeanChoices = [][]string{
	{"camt", "camt-with-notices", "mt940"},
	{
		"paid-singly", "paid-as-one-sum", "paid-as-a-nameless-sum", "paid-with-cut-ids", "first-rejected-in-sum", "first-debited-and-back",
		"first-back-then-report", "first-rejected-as-ms03",
	},
}

// plainAmounts has one that makes a payout by ACH one of the same day.
var plainAmounts = []int64{1000, 2000, 3000, 5000, 10_000}

// quietDays end a story, so that the bank debits and states all that it has.
const quietDays = 3

// plainFirm writes the story of one firm.
type plainFirm struct {
	region, api string
	habits      []string
	random      *rand.Rand
	steps       story
}

// plainFirmsOf returns so many firms that each habit has one. The seed decides which habits meet. Odd seeds use the ledger API.
func plainFirmsOf(seed uint64) (firms []*plainFirm) {
	random := rand.New(rand.NewPCG(seed, 5))
	deal := func(region string, apis []string, choices [][]string) {
		count := len(slices.MaxFunc(choices, func(a, b []string) int { return len(a) - len(b) }))
		habits := make([][]string, count)
		for _, choice := range choices {
			for i, firm := range random.Perm(count) {
				habits[firm] = append(habits[firm], choice[i%len(choice)])
			}
		}
		for _, own := range habits {
			f := &plainFirm{region: region, api: ledgerName, habits: possibleHabits(own), random: rand.New(rand.NewPCG(seed, random.Uint64()))}
			if seed%2 == 0 {
				f.api = apis[1+random.IntN(len(apis)-1)]
				f.habits = those(f.habits, func(habit string) bool { return habit != "sums-returns" && habit != "blanks-ids" }) // as in planUSBank
			}
			firms = append(firms, f)
		}
	}
	deal("US", usAPIs, slices.Concat(plainUSChoices, usChoices, plainChoices))
	deal("Europe", bankAPIs, slices.Concat(europeanChoices, plainChoices))
	return firms
}

func (f *plainFirm) has(habit string) bool { return slices.Contains(f.habits, habit) }

// chosen returns the firm's habit among some, or else the first.
func (f *plainFirm) chosen(choice []string) string {
	return choice[max(0, slices.IndexFunc(choice, f.has))]
}

// do adds a step at the firm's API.
func (f *plainFirm) do(name string, arguments ...any) {
	f.steps = append(f.steps, step{name: name, arguments: append([]string{f.api}, strings.Fields(fmt.Sprintln(arguments...))...)})
}

func (f *plainFirm) story(days int64) story {
	f.open()
	for day := range days + quietDays {
		switch {
		case day == 0: // If the very first files are equal, they cannot show whether the bank debits early.
			f.do("deposit", f.anyCustomer(), 6999, "with-reference")
			f.sendFirstFile()
		case day < days:
			f.doBusiness()
		}
		f.steps = append(f.steps, step{name: nightName, arguments: []string{"1"}})
		if f.has("files-reversed") {
			f.do("import", "reversed")
		} else {
			f.do("import", "in-order")
		}
		f.do(askName)
		f.do(watchName)
	}
	f.do(countName)
	return f.steps
}

func (f *plainFirm) open() {
	if f.region == "US" {
		f.do(inTheUSName, f.chosen(usHabits[0].words), f.chosen(usHabits[1].words), f.chosen(usHabits[2].words))
		f.steps = append(f.steps, usHabitSteps(f.api, f.habits)...)
	}
	f.do(openName)
	for _, trait := range [][2]string{{"rests-on-weekends", restsName}, {"mt940", "bank-writes-mt940"}, {"camt-with-notices", "bank-gives-notices"}} {
		if f.has(trait[0]) {
			f.do(trait[1])
		}
	}
	if f.has("files-by-link") {
		f.do("use-link", "holding-files")
	}
	if f.has("dual-control") {
		f.steps = append(f.steps, step{name: "switch-dual-control-on"})
	}
}

func (f *plainFirm) anyCustomer() string { return customerNames[f.random.IntN(len(customerNames))] }

// anyAmount is one less than a round amount, because a step adds one.
func (f *plainFirm) anyAmount() int64 { return plainAmounts[f.random.IntN(len(plainAmounts))] - 1 }

func (f *plainFirm) doBusiness() {
	for range 1 + f.random.IntN(3) {
		f.do("deposit", f.anyCustomer(), f.anyAmount(), "with-reference")
	}
	for range f.random.IntN(4) - 1 {
		f.do("bank-returns-payout", f.random.IntN(8))
	}
	if f.has("other-companies-debit") && f.random.IntN(3) == 0 {
		f.do(directDebitName, f.anyAmount())
	}
	switch {
	case f.has("equal-files-daily"):
		f.sendFile(9999)
	case f.has("equal-files-twice-a-day"):
		f.sendFile(999, 1999)
		f.sendFile(999, 1999)
	default:
		for range 1 + f.random.IntN(2) {
			amounts := []int64{f.anyAmount(), f.anyAmount(), f.anyAmount(), f.anyAmount()}
			f.sendFile(amounts[f.random.IntN(len(amounts)):]...)
		}
	}
}

// sendFirstFile sends one payout of an amount that no later one has.
func (f *plainFirm) sendFirstFile() {
	f.do("order-payout", f.anyCustomer(), 700, payeeNames[0])
	f.do(approveName)
	f.do("send-batch", "paid-singly", "once")
}

// sendFile orders payouts, and takes them to the bank. A bank rejects a payout in some files only.
func (f *plainFirm) sendFile(amounts ...int64) {
	for _, amount := range amounts {
		f.do("order-payout", f.anyCustomer(), amount, payeeNames[f.random.IntN(len(payeeNames))])
	}
	f.do(approveName)
	how, odds := "first-rejected", 6
	if f.region != "US" {
		how, odds = f.chosen(europeanChoices[1]), 2
	}
	if h := handlings[how]; h.RejectsFirst && f.random.IntN(odds) > 0 {
		how = "paid-singly"
		if h.AsOneSum {
			how = "paid-as-one-sum"
		}
	}
	f.do("send-batch", how, "once")
}
