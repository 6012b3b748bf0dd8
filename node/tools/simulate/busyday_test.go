package simulate

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"coffer/http/service/bank/banklink/double"
)

// A busy firm has the volume of an ordinary marketplace. Its amounts are round and repeat, and its payers write the same texts.

const (
	busyDayName = "busy-day"

	statementsOfBusyDay = 4 // A bank in the US writes only one.
	creditsOfBusyDay    = 190
	payoutsOfBusyDay    = 10
)

var roundAmounts = []int64{1000, 2000, 2500, 5000, 10_000}

// invoice is money that the program has posted on the bank account before a statement had it.
type invoice struct {
	id, reference, customer string
	amount                  int64
	isPaid                  bool // its payer's transfer has reached the bank
	hasLine                 bool // a line names it, or staff have matched one with it
}

// busyDay is one day's business. It keeps what staff can find out about a line by asking its payer.
type busyDay struct {
	*shop
	random *rand.Rand
	payers map[string]string // by the bank's reference
	count  int               // of the references that the program has given out
}

func (s *shop) haveBusyDay(next step) {
	d := busyDay{shop: s, random: rand.New(rand.NewPCG(uint64(next.number(0)), 2)), payers: map[string]string{}}
	unpaid := those(s.invoices, func(i *invoice) bool { return !i.isPaid })
	d.orderPayouts()
	for i := range creditsOfBusyDay {
		if i < len(unpaid) {
			d.payVaguely(unpaid[i])
		} else {
			d.receiveOne()
		}
		endsStatement := (i+1)%(creditsOfBusyDay/statementsOfBusyDay+1) == 0
		if endsStatement && !s.isInUS() {
			s.writeStatement()
			d.importOutbox()
		}
	}
	s.passDays(1)
	d.importOutbox()
	d.clearAsSuggested()
	s.judgeInvoices()
	s.importAll()
}

func (d *busyDay) anyCustomer() string { return customerNames[d.random.IntN(len(customerNames))] }
func (d *busyDay) anyAmount() int64    { return roundAmounts[d.random.IntN(len(roundAmounts))] }

func (d *busyDay) nextReference(kind string) string {
	d.count++
	return fmt.Sprint(d.reference(kind), "-", d.count)
}

func (d *busyDay) orderPayouts() {
	for range payoutsOfBusyDay {
		o := &order{reference: d.nextReference("payout"), customer: d.anyCustomer(), amount: d.anyAmount(), payee: payeeNames[d.random.IntN(len(payeeNames))]}
		if d.submit(o) {
			d.noteLeaving(o.customer, o.reference)
			d.addOrder(o)
		}
	}
	d.send(handling{})
}

// receiveOne lets one payer pay. Most write their pay-in reference, and about two a day need a person.
func (d *busyDay) receiveOne() {
	customer, amount := d.anyCustomer(), d.anyAmount()
	switch draw := d.random.IntN(1000); {
	case draw < 2:
		d.arrive(customer, double.Movement{Amount: amount, Text: "Thank you"})
	case draw < 3:
		d.postInvoice(customer, amount) // It is paid on the next busy day.
	case draw < 7:
		d.payVaguely(d.postInvoice(customer, amount))
	case draw < 80:
		i := d.postInvoice(customer, amount)
		d.arrive(customer, i.payByID())
	default:
		d.arrive(customer, double.Movement{Amount: amount, Text: "Top-up " + d.payInText(customer)})
	}
}

func (d *busyDay) postInvoice(customer string, amount int64) *invoice {
	i := &invoice{reference: d.nextReference("inv"), customer: customer, amount: amount}
	var posted struct{ ID string }
	if !d.program.post("/transactions", object{"reference": i.reference, "postings": posting("bank", accountOf(customer), amount)}, &posted) {
		i.hasLine = true // The payment counts as a plain deposit.
		return i
	}
	i.id = posted.ID
	d.invoices = append(d.invoices, i)
	d.move("", customer, amount)
	return i
}

// payByID returns a transfer that has the invoice's reference as its end-to-end id, which needs no person.
func (i *invoice) payByID() double.Movement {
	i.isPaid = true
	i.hasLine = true
	return double.Movement{Amount: i.amount, Text: "Thank you", EndToEnd: i.reference}
}

// payVaguely pays an invoice with a text that no rule matches with it.
func (d *busyDay) payVaguely(i *invoice) {
	texts := []string{"Payment " + i.reference, "Thank you", "Top-up " + d.payInText(i.customer)}
	i.isPaid = true
	d.arrive(i.customer, double.Movement{Amount: i.amount, Text: texts[d.random.IntN(len(texts))]})
}

func (d *busyDay) arrive(customer string, m double.Movement) {
	m.Payer = fullNames[customer]
	m = d.bank.Book(m)
	d.noteCredit(customer, m)
	d.payers[m.Reference] = customer
}

func (d *busyDay) importOutbox() {
	files := d.bank.Outbox
	d.bank.Outbox = nil
	d.importNew(files)
}

// judgeInvoices comes once the day's lines are cleared. Staff may have matched a line with another invoice of the same customer
// and amount, but no more invoices may lack a line than are unpaid. The records then count only those as money beside the bank's.
func (s *shop) judgeInvoices() {
	type kind struct {
		customer string
		amount   int64
	}
	surplus := map[kind]int{}
	for _, i := range s.invoices {
		if !i.hasLine {
			surplus[kind{i.customer, i.amount}]++
		}
		if !i.isPaid {
			surplus[kind{i.customer, i.amount}]--
		}
	}
	for _, i := range s.invoices {
		if !i.hasLine && i.isPaid && surplus[kind{i.customer, i.amount}] > 0 {
			s.fail(depositsReach, "%s has got the money of %s twice, because the console did not suggest that transaction for its line", i.customer, i.reference)
		}
		if i.hasLine && i.id != "" {
			s.move(i.customer, "", i.amount)
			i.id = ""
		}
	}
	s.invoices = slices.DeleteFunc(s.invoices, func(i *invoice) bool { return i.hasLine && i.isPaid })
}

// inTransit is what the program has posted on the bank account without a line.
func (s *shop) inTransit() (sum int64) {
	for _, i := range those(s.invoices, func(i *invoice) bool { return !i.hasLine }) {
		sum += i.amount
	}
	return sum
}

// payLastInvoices lets the payers of the last busy day pay, so that nothing stays in transit.
func (s *shop) payLastInvoices() {
	unpaid := those(s.invoices, func(i *invoice) bool { return !i.isPaid })
	if len(unpaid) == 0 {
		return
	}
	d := busyDay{shop: s, random: rand.New(rand.NewPCG(0, 2)), payers: map[string]string{}}
	for _, i := range unpaid {
		d.payVaguely(i)
	}
	s.passDays(1)
	d.importOutbox()
	d.clearAsSuggested()
	s.judgeInvoices()
}
