package sample

import (
	"fmt"

	"coffer/http/ledger/client"
)

const (
	feePercent     = 5
	dailyRefunds   = 3
	dailyPreorders = 5
	// shippingDays is how long the hold of a pre-order stays open.
	shippingDays = 2
	// Every nth pre-order is cancelled instead of shipped.
	cancelEvery = 7
	// latestOrders is how many orders fill the console's list of recent activity.
	latestOrders = 20
)

// order is one purchase.
type order struct {
	number        int
	buyer, seller *customer
	amount        int64
	id            string // of its transaction, or of the hold of a pre-order
	placed        date   // of a pre-order
}

func (o *order) fee() int64 { return o.amount * feePercent / 100 }

func (o *order) proceeds() int64 { return o.amount - o.fee() }

func (o *order) reference() string { return fmt.Sprint("order-", o.number) }

func (o *order) description() string {
	return fmt.Sprintf("Order %d: %s from %s", o.number, o.seller.trade.item, o.seller.name)
}

func (o *order) postings() []client.Posting {
	return []client.Posting{
		{Debit: o.buyer.account, Credit: o.seller.account, Amount: o.proceeds()},
		{Debit: o.buyer.account, Credit: feesAccount, Amount: o.fee()},
	}
}

func (o *order) transaction() client.NewTransaction {
	return client.NewTransaction{Reference: o.reference(), Description: o.description(), Postings: o.postings()}
}

// drawOrders returns orders that their buyers can pay, and counts that money as spent.
func (c *company) drawOrders(count int) (orders []*order) {
	for len(orders) < count {
		o := &order{buyer: c.buyers[c.random.IntN(len(c.buyers))], seller: c.sellers[c.random.IntN(len(c.sellers))]}
		o.amount = o.seller.trade.price * (70 + c.random.Int64N(80)) / 1000 * 10
		if o.amount > o.buyer.available {
			continue // The morning's top-ups leave the buyers with several times what a day's orders cost.
		}
		c.orders++
		o.number = 1000 + c.orders
		o.buyer.available -= o.amount
		orders = append(orders, o)
	}
	return orders
}

// sell books a third of a day's orders. Business grows from week to week, and is slower at weekends.
func (c *company) sell(d date) error {
	count := 33 - d.ago/6 + c.random.IntN(9)
	if d.isWeekend() {
		count = count * 2 / 3
	}
	orders := c.drawOrders(count)
	batch := client.NewBatch{Atomic: true}
	for _, o := range orders {
		batch.Transactions = append(batch.Transactions, o.transaction())
	}
	results, err := c.ledger.PostBatch(c.ctx, batch)
	if err != nil {
		return err
	}
	for i, o := range orders {
		o.id = results[i].ID
		o.seller.available += o.proceeds()
	}
	c.sales = append(c.sales, orders...)
	return nil
}

// sellLatest books some orders one by one, because the console's recent activity shows a batch as one row.
func (c *company) sellLatest() error {
	for _, o := range c.drawOrders(latestOrders) {
		if _, err := c.ledger.Post(c.ctx, o.transaction()); err != nil {
			return err
		}
	}
	return nil
}

// refund reverses the first of yesterday's orders whose sellers still have the money.
func (c *company) refund(date) error {
	var refunds []*order
	for _, o := range c.sales {
		if len(refunds) < dailyRefunds && o.seller.available >= o.proceeds() {
			o.seller.available -= o.proceeds()
			o.buyer.available += o.amount
			refunds = append(refunds, o)
		}
	}
	c.sales = nil
	return together(refunds, func(o *order) error {
		reversal := client.Reversal{All: true, Reference: fmt.Sprint("refund-", o.number), Description: fmt.Sprint("Refund of order ", o.number)}
		_, err := c.ledger.Reverse(c.ctx, o.id, reversal)
		return err
	})
}

// takePreorders reserves the price of goods that are not shipped yet.
func (c *company) takePreorders(d date) error {
	orders := c.drawOrders(dailyPreorders)
	c.preorders = append(c.preorders, orders...)
	return together(orders, func(o *order) error {
		hold, err := c.ledger.PlaceHold(c.ctx, client.NewHold{
			Debit: o.buyer.account, Credit: o.seller.account, Amount: o.amount,
			Reference: o.reference(), Description: o.description(), ExpiresAt: new(d.start.Add(30 * day)),
		})
		o.id = hold.ID
		o.placed = d
		return err
	})
}

func (o *order) isCancelled() bool { return o.number%cancelEvery == 0 }

// shipPreorders captures the holds that are due, or releases them.
func (c *company) shipPreorders(d date) error {
	var due []*order
	for len(c.preorders) > 0 && c.preorders[0].placed.ago-d.ago >= shippingDays {
		o := c.preorders[0]
		c.preorders = c.preorders[1:]
		due = append(due, o)
		if o.isCancelled() {
			o.buyer.available += o.amount
		} else {
			o.seller.available += o.proceeds()
		}
	}
	return together(due, func(o *order) (err error) {
		if o.isCancelled() {
			_, err = c.ledger.ReleaseHold(c.ctx, o.id)
			return err
		}
		_, err = c.ledger.CaptureHold(c.ctx, o.id, client.Capture{Postings: o.postings(), Reference: o.reference(), Description: o.description()})
		return err
	})
}
