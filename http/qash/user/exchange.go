package user

import (
	"fmt"
	"net/http"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/product/qash/exchange"
	"coffer/http/api"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) exchangeRoutes() []api.Route {
	return []api.Route{
		api.Post("/exchange/calculate", a.calculate, api.Spec{
			Summary: "A signed quote that holds for 30 seconds", Auth: wire.User, ReadOnly: true, Rejections: exchange.OfferRejections,
			Description: "The rate is cut to 8 decimals, below 1 to 12. toAmount is fromAmount times the rate, cut to the smallest unit. " +
				"If QASH_TRM names a feed, Coffer reads it every hour, and every minute while it has no rate for today in Bogotá. Until it has one, a quote with pesos gets 503.",
			Unknown: api.IgnoreUnknown,
		}),
		api.Post("/exchange/execute", a.execute, api.Spec{
			Summary: "Execute a quote, once", Auth: wire.User, Status: http.StatusCreated, Rejections: exchange.ExecuteQuote.Rejects.And(wire.ErrBadQuote),
			Accepts: []string{"fromAsset", "toAsset", "fromAmount", "toAmount", "rate", "expiresAt"}, // A client may send the whole quote back.
		}),
	}
}

const signatureVersion = "v1"

type calculateRequest struct {
	From   string   `json:"fromAsset" validate:"required,oneof=USD COP USDC"`
	To     string   `json:"toAsset" validate:"required,oneof=USD COP USDC"`
	Amount api.JSON `json:"fromAmount" validate:"required" holds:"number" doc:"In whole units: 100.5 is USD 100.50"`

	minor int64
}

// Check reads the amount from its digits, so that nothing is rounded.
func (in *calculateRequest) Check() *api.Violation {
	var exact bool
	if in.minor, exact = money.ParseDecimal(string(in.Amount), money.Decimals(in.From)); !exact || in.minor == 0 {
		return &api.Violation{Field: "fromAmount", Reason: fmt.Sprintf("must be a positive number with at most %d decimals", money.Decimals(in.From))}
	}
	return nil
}

type terms struct {
	From       string        `json:"fromAsset"`
	To         string        `json:"toAsset"`
	FromAmount api.JSON      `json:"fromAmount" validate:"numeric" doc:"In whole units"`
	ToAmount   ledger.Amount `json:"toAmount" doc:"In the smallest unit"`
	Rate       api.JSON      `json:"rate" validate:"numeric"`
}

func termsOf(q exchange.Quote) terms {
	return terms{q.From, q.To, wire.Decimal(int64(q.Sold), money.Decimals(q.From)), q.Bought, wire.Decimal(q.Price, exchange.PriceDecimals)}
}

type quote struct {
	terms
	ExpiresAt api.Time `json:"expiresAt"`
	Signature string   `json:"signature"`
	Version   string   `json:"signatureVersion"`
}

func (a *area) calculate(c *api.Call, in calculateRequest) (wire.Data[quote], error) {
	var q exchange.Quote
	err := c.Read(func(v *store.View) (err error) {
		q, err = exchange.Offer(v, in.From, in.To, ledger.Amount(in.minor), store.TimeOf(c.Time()))
		return err
	})
	if err != nil {
		return wire.Data[quote]{}, err
	}
	signature, err := a.quotes.Sign(c.Actor().ID, q)
	return wire.OK(quote{termsOf(q), api.Time(q.ExpiresAt), signature, signatureVersion}), err
}

type executeRequest struct {
	Signature string   `json:"signature" validate:"required,max=2000"`
	Version   string   `json:"signatureVersion" validate:"required,oneof=v1"`
	From      store.ID `json:"fromAccountId,omitempty" validate:"max=100" doc:"The user's oldest account of the asset when absent"`
	To        store.ID `json:"toAccountId,omitempty" validate:"max=100" doc:"Likewise"`
}

type trade struct {
	ID     string `json:"id"`
	Status string `json:"status" validate:"oneof=COMPLETED"`
	terms
	FromAccount store.ID `json:"fromAccountId"`
	ToAccount   store.ID `json:"toAccountId"`
}

func (a *area) execute(c *api.Call, in executeRequest) (wire.Data[trade], error) {
	q, id, err := a.quotes.Verify(c.Actor().ID, in.Signature)
	if err != nil {
		return wire.Data[trade]{}, wire.ErrBadQuote
	}
	t, err := exchange.ExecuteQuote.Submit(c, a.Proposer, exchange.Order{QuoteID: id, Quote: q, From: in.From, To: in.To, Booking: wire.Booking})
	return wire.OK(trade{t.Transaction, wire.Completed, termsOf(q), t.Order.From, t.Order.To}), err
}
