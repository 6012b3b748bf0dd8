package qpaynet

import (
	"cmp"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

func (a *Area) transactionRoutes() []api.Route {
	return []api.Route{
		api.Get("/transactions", a.transactions, api.Spec{
			Summary:     "Own transaction history, newest first",
			Description: "A call examines at most 5,000 rows, so a filtered page may be short and still carry nextCursor.",
			Auth:        api.Bearer, Rejections: fsm.Rejections{wallet.ErrNotFound}, Codes: []string{api.CodeInvalidCursor},
		}),
		api.Get("/transactions.csv", a.transactionsCSV, api.Spec{
			Summary:     "History as CSV, at most 50,000 rows",
			Description: "If more follow, the file name ends in -part and Coffer-Next-Cursor has the cursor to go on with. Excel wants excel=1.",
			Auth:        api.Bearer, Rate: api.RateCSV, Media: []string{"text/csv"}, Codes: []string{api.CodeInvalidCursor},
			Sets:       []api.Parameter{api.NextCursor},
			Rejections: fsm.Rejections{wallet.ErrNotFound},
		}),
		api.Get("/transactions/{id}", a.transaction, api.Spec{
			Summary: "One own transaction", Auth: api.Bearer,
			Rejections: fsm.Rejections{wallet.ErrNoTransaction}, NotFound: wallet.ErrNoTransaction,
		}),
		api.Get("/transactions/{id}/receipt", a.receipt, api.Spec{
			Summary: "Receipt with chain reference, JSON or HTML", Auth: api.Bearer, Media: []string{"application/json", "text/html"},
			Rejections: fsm.Rejections{wallet.ErrNoTransaction}, NotFound: wallet.ErrNoTransaction,
		}),
	}
}

type transactionView struct {
	ID        string   `json:"id"`
	WalletID  store.ID `json:"walletId"`
	Type      string   `json:"type"`
	Kind      string   `json:"kind" doc:"The same as type"`
	Direction string   `json:"direction"`
	wire.AmountSum
	wire.FeeSum
	Currency             string    `json:"currency"`
	Memo                 string    `json:"memo"`
	CounterpartyWalletID *store.ID `json:"counterpartyWalletId"`
	RefTxID              *string   `json:"refTxId"`
	PaymentRef           *string   `json:"paymentRef"`
	MerchantKeyID        *string   `json:"merchantKeyId"`
	Status               string    `json:"status"`
	LedgerEntryID        *string   `json:"ledgerEntryId"`
	CreatedAt            api.Time  `json:"createdAt"`
}

// typeOf is the contract's word for what a movement is to its wallet.
func typeOf(m *ledger.Movement) string {
	switch m.Kind {
	case "withdrawal":
		return "withdraw"
	case "escrow-lock":
		return "payout"
	case "escrow-release":
		return "payout_reversal"
	case "transfer":
		if m.Net < 0 {
			return "transfer_out"
		}
		return "transfer_in"
	case "settlement":
		switch {
		case strings.HasPrefix(string(m.Legs[0].Account), ledger.Treasury):
			return "disbursement"
		case m.Net < 0:
			return "merchant_charge"
		case ledger.IsSystem(m.Legs[0].Account): // it has waited for this wallet
			return "mask_credit"
		}
		return "merchant_credit"
	case wallet.CardCharge:
		if m.Net < 0 {
			return "mask_charge"
		}
		return "mask_credit"
	}
	return m.Kind
}

// directionOf says whether a movement has brought money into its wallet or taken it out.
func directionOf(m *ledger.Movement) string {
	if m.Net < 0 {
		return "out"
	}
	return "in"
}

// feeOf is what the wallet of this movement paid on top, or got back.
func feeOf(m *ledger.Movement) int64 {
	if m.Net > 0 && m.Kind != "escrow-release" { // which gives it back
		return 0
	}
	return m.PublicNumber("fee")
}

// statusOf is the state that a transaction is in now.
func statusOf(v *store.View, m *ledger.Movement) string {
	if m.Kind == "escrow-lock" {
		p, _ := payment.OfMovement(v, m)
		return settling[words[p.Status]]
	}
	if m.Amount > 0 && int64(wallet.RefundedOf(v, m)) == m.Amount {
		return "refunded"
	}
	return "completed"
}

// current shows a movement in its present state.
func current(v *store.View, m *ledger.Movement, people *personal.Reader) transactionView {
	t := transactionOf(m, people)
	t.Status = statusOf(v, m)
	return t
}

// transactionOf shows a movement as it was when it happened. A memo is read with its
// writer's key.
func transactionOf(m *ledger.Movement, people *personal.Reader) transactionView {
	t := transactionView{
		ID: m.ID, WalletID: m.Account, Type: typeOf(m), Kind: typeOf(m), Direction: directionOf(m), Currency: m.Currency,
		AmountSum: wire.AmountSum(wire.In(m.Currency, m.Amount)), FeeSum: wire.FeeSum(wire.In(m.Currency, feeOf(m))),
		Memo: people.Text(m.PrivateText("memo")), Status: "completed", LedgerEntryID: &m.Entry, CreatedAt: api.Time(m.At),
	}
	if other := 1 - m.Leg; m.Leg < 2 && !ledger.IsSystem(m.Legs[other].Account) { // the first two legs are who pays and who gets
		sibling := m.Sibling(other)
		t.CounterpartyWalletID, t.RefTxID = &m.Legs[other].Account, &sibling
	}
	if paidByMask(m) {
		t.CounterpartyWalletID = nil
	}
	if m.Kind == "refund" {
		original := wallet.OriginalOf(m)
		t.RefTxID = &original
	}
	if asked(m) {
		t.PaymentRef, t.MerchantKeyID = given(m.PrivateText("paymentRef")), given(m.PrivateText("merchantKeyId"))
	}
	return t
}

// paidByMask tells that the other side of a movement has paid by card: a merchant does not
// learn whose wallet it was.
func paidByMask(m *ledger.Movement) bool {
	return m.PublicText(wallet.ChargeID) != "" && (m.Kind == "refund") == (m.Net < 0)
}

// asked tells whose side has asked for a movement: references and keys are theirs, and
// the other side does not see them.
func asked(m *ledger.Movement) bool {
	if m.Kind == "deposit" || m.Kind == "settlement" || m.Kind == wallet.CardCharge {
		return m.Net > 0
	}
	return m.Net < 0
}

// given is a text, or null for none.
func given[T ~string](text T) *T { return wire.Given(text) }

type historyRequest struct {
	wire.Page
	historyFilter
}

// historyFilter is which transactions a list or an export has.
type historyFilter struct {
	WalletID store.ID  `query:"walletId" validate:"omitempty,id"`
	Type     string    `query:"type" validate:"omitempty,oneof=deposit withdraw payout payout_reversal transfer_in transfer_out merchant_charge merchant_credit donation donation_in disbursement mask_charge mask_credit refund"`
	Kind     string    `query:"kind" validate:"omitempty,oneof=deposit withdraw payout payout_reversal transfer_in transfer_out merchant_charge merchant_credit donation donation_in disbursement mask_charge mask_credit refund" doc:"The same as type, which counts if both are given"`
	Since    api.Bound `query:"since" doc:"Or a date (UTC)"`
	Until    api.Bound `query:"until" doc:"Or a date (UTC); inclusive"`
}

func (f *historyFilter) keep(m *ledger.Movement) bool {
	wanted, last := cmp.Or(f.Type, f.Kind), f.Until.Last(api.UTC)
	return (wanted == "" || typeOf(m) == wanted) && (last == 0 || m.At <= last)
}

type historyResponse struct {
	Transactions []transactionView `json:"transactions"`
	Next         api.Cursor        `json:"nextCursor,omitzero"`
}

func (a *Area) transactions(c *api.Call, in historyRequest) (historyResponse, error) {
	out := historyResponse{Transactions: []transactionView{}}
	err := c.Read(func(v *store.View) error {
		history, err := in.history(v, user(c))
		if err != nil {
			return err
		}
		examined := 0
		page, next, err := history.Page(in.After(), in.Limit, func(m *ledger.Movement) bool {
			examined++
			return in.keep(m)
		})
		if err != nil {
			return err
		}
		c.Examined(examined)
		people := a.Personal.In(v)
		for i := range page {
			out.Transactions = append(out.Transactions, current(v, &page[i], people))
		}
		out.Next = api.Cursor(next)
		return nil
	})
	return out, err
}

// history is that of one own wallet, or of all.
func (f *historyFilter) history(v *store.View, owner store.ID) (ledger.History, error) {
	if f.WalletID == "" {
		return ledger.HistoryOfOwner(v, owner).Since(f.Since.First(api.UTC)), nil
	}
	if _, ok := wallet.Owned(v, owner, f.WalletID); !ok {
		return ledger.History{}, wallet.ErrNotFound
	}
	return ledger.HistoryOf(v, f.WalletID).Since(f.Since.First(api.UTC)), nil
}

type transactionRequest struct {
	ID string `path:"id" validate:"id"`
}

func (a *Area) transaction(c *api.Call, in transactionRequest) (out transactionView, err error) {
	err = c.Read(func(v *store.View) error {
		m, err := ownMovement(v, user(c), in.ID)
		if err != nil {
			return err
		}
		out = current(v, &m, a.Personal.In(v))
		return nil
	})
	return out, err
}

func ownMovement(v *store.View, owner store.ID, id string) (ledger.Movement, error) {
	m, ok := ledger.Find(v, id)
	if !ok {
		return ledger.Movement{}, wallet.ErrNoTransaction
	}
	if _, own := wallet.Owned(v, owner, m.Account); !own {
		return ledger.Movement{}, wallet.ErrNoTransaction
	}
	return m, nil
}
