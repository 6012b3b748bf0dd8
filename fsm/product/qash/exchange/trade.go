package exchange

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Order is the input of ExecuteQuote. The door has checked that the quote is ours, and
// the acting user's.
type Order struct {
	QuoteID string         `cbor:"1,keyasint"` // drawn at the door
	Quote   Quote          `cbor:"2,keyasint"`
	From    store.ID       `cbor:"3,keyasint,omitempty"` // wallet; the primary one when empty
	To      store.ID       `cbor:"4,keyasint,omitempty"` // likewise
	Booking wallet.Booking `cbor:"5,keyasint"`
}

// Trade is an order that was carried out, with both its wallets named. It is two
// transactions, one in each currency, and is known by the first.
type Trade struct {
	Transaction string `cbor:"1,keyasint"`
	Tenant      string `cbor:"2,keyasint"`
	Order       Order  `cbor:"3,keyasint"`
}

var (
	trades  = store.NewTable("exchange.trades", func(t *Trade) store.Text { return store.Text(t.Transaction) })
	byQuote = store.AddUnique(trades, "quote", func(t *Trade) (store.Text, bool) { return store.Text(t.Order.QuoteID), true })
)

// TradeOf returns the trade that a movement begins.
func TradeOf(r store.Reader, m *ledger.Movement) (Trade, bool) {
	return trades.Get(r, store.Text(m.ID))
}

// Rejections of ExecuteQuote.
var (
	ErrExpired  = fsm.Reject(fsm.Invalid, "quote_expired")
	ErrExecuted = fsm.Reject(fsm.Conflict, "quote_executed")
)

// ExecuteQuote exchanges money between two wallets of the acting user, once for each quote.
var ExecuteQuote = fsm.Command[Order, Trade]{
	Name:    "exchange.execute/1",
	Rejects: fsm.Rejections{ErrExecuted, ErrExpired, ErrLimit, wallet.ErrNotFound, ledger.ErrCurrency, ledger.ErrInsufficient, ledger.ErrTooLarge},
	Words:   fsm.Words{Title: "Exchange"},
}

// TradedEvent points at the first transaction of a trade.
const TradedEvent = "exchange.traded"

var (
	customer = wallet.Side{Own: true, Missing: wallet.ErrNotFound, Inactive: wallet.ErrNotFound}
	desk     = wallet.Side{System: ledger.Exchange}

	selling = wallet.Operation{Kind: "exchange", Action: "exchange_sold", Event: TradedEvent, Payer: customer, Payee: desk}
	buying  = wallet.Operation{Kind: "exchange", Action: "exchange_bought", Payer: desk, Payee: customer}
)

func execute(ctx *fsm.Context, c Order) (Trade, error) {
	if _, used := byQuote.Get(ctx, store.Text(c.QuoteID)); used {
		return Trade{}, ErrExecuted
	}
	if c.Quote.ExpiresAt <= ctx.Clock { // log time may be ahead of the clock that made the quote
		return Trade{}, ErrExpired
	}
	transaction, err := c.move(ctx, store.ID(ctx.Actor.ID), selling, buying)
	if err != nil {
		return Trade{}, err
	}
	t := Trade{Transaction: transaction, Tenant: ctx.Actor.Tenant, Order: c}
	trades.Put(ctx, t)
	return t, take(ctx, &c.Quote)
}

// move posts both halves, and names the wallets that the order has left open.
func (c *Order) move(ctx *fsm.Context, user store.ID, selling, buying wallet.Operation) (transaction string, err error) {
	to, ok := wallet.Owned(ctx, user, c.To)
	if c.To == "" {
		to, ok = wallet.Primary(ctx, user, c.Quote.To)
	}
	if !ok {
		return "", wallet.ErrNotFound
	}
	sale := wallet.Transfer{From: c.From, Amount: c.Quote.Sold, Currency: c.Quote.From, Booking: c.Booking}
	sold, err := wallet.Move(ctx, &selling, &sale)
	if err != nil {
		return "", err
	}
	purchase := wallet.Transfer{To: to.ID, Amount: c.Quote.Bought, Currency: c.Quote.To, Booking: c.Booking}
	purchase.Booking.Numbered = false // its line is the sale's
	if _, err := wallet.Move(ctx, &buying, &purchase); err != nil {
		return "", err
	}
	if c.Booking.Numbered {
		wallet.AddLine(ctx, sold.Out, to.ID)
	}
	c.From, c.To = sale.From, to.ID
	return sold.Out, nil
}

// ToDollars changes some of a wallet's USDC into its owner's dollars, whatever the owner's standing, because only dollars can go
// to a bank. It opens a wallet for them if there is none. The caller has checked that staff may move this money.
func ToDollars(ctx *fsm.Context, from *wallet.Wallet, sold ledger.Amount, booking wallet.Booking) (Order, error) {
	quote, err := Offer(ctx, from.Currency, "USD", sold, ctx.Now)
	if err != nil {
		return Order{}, err
	}
	if _, has := wallet.Primary(ctx, from.Owner, quote.To); !has {
		if _, err := wallet.OpenIn(ctx, from.Tenant, from.Owner, quote.To, from.Suspended); err != nil {
			return Order{}, err
		}
	}
	sale, purchase := selling, buying
	for _, op := range []*wallet.Operation{&sale, &purchase} {
		op.By = from.Owner
		op.Tenant = from.Tenant
	}
	sale.Payer.Fact = true
	purchase.Payee.Fact = true
	c := Order{QuoteID: string(ctx.NewID("quote")), Quote: quote, From: from.ID, Booking: booking}
	transaction, err := c.move(ctx, from.Owner, sale, purchase)
	if err != nil {
		return Order{}, err
	}
	trades.Put(ctx, Trade{Transaction: transaction, Tenant: from.Tenant, Order: c})
	return c, nil
}
