package qpaynet

import (
	"encoding/csv"
	"strconv"

	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

func (a *Area) refundRoutes() []api.Route {
	return []api.Route{
		api.Post("/admin/refund", a.refund, api.Spec{
			Summary: "Refund a transaction",
			Description: "Money goes back the way it came: a deposit to the card that paid it, a transfer to its sender, a charge to the customer. Name a transfer by the recipient's transaction, of the type transfer_in. Fees stay. A deposit by bank transfer is paid out instead, which its owner asks for. " +
				"If Stripe refuses the refund of a card payment, or cannot express its amount, the money returns to the wallet and Coffer sends an alert.",
			Auth: api.Bearer, Roles: administrators, FourEyes: "refund", Rate: api.RateMoney, Rejections: wallet.IssueRefunds.Rejects,
		}),
		api.Post("/admin/refund/bulk", a.refundMany, api.Spec{
			Summary: "Refund up to 50 transactions, each for itself", Auth: api.Bearer, Roles: administrators, FourEyes: "refund_bulk", Rate: api.RateMoney,
		}),
		api.Get("/admin/refunds", a.refunds, api.Spec{
			Summary: "Refunds, newest first", Auth: api.Bearer, Roles: administrators, Codes: []string{api.CodeInvalidCursor},
		}),
		api.Get("/admin/refunds.csv", a.refundsCSV, api.Spec{
			Summary:     "Refunds as CSV, at most 50,000 rows",
			Description: "If more follow, the file name ends in -part and Coffer-Next-Cursor has the cursor to go on with.",
			Auth:        api.Bearer, Roles: administrators, Rate: api.RateCSV, Media: []string{"text/csv"}, Codes: []string{api.CodeInvalidCursor},
			Sets: []api.Parameter{api.NextCursor},
		}),
	}
}

type refundRequest struct {
	TxID   string `json:"txId" validate:"required,id"`
	Reason string `json:"reason" mod:"trim" validate:"required,min=5,max=500" doc:"Also for whom it concerns"`
	wire.Part
	Force bool `json:"force,omitempty" doc:"Lets the balance fall below zero"`
}

type refundResponse struct {
	OK           bool     `json:"ok"`
	RefundID     string   `json:"refundId"`
	OriginalTxID string   `json:"originalTxId"`
	OwnerID      store.ID `json:"ownerId"`
	WalletID     store.ID `json:"walletId"`
	wire.RefundedSum
	wire.NewBalanceSum
	LedgerEntryID string `json:"ledgerEntryId"`
}

func (a *Area) refund(c *api.Call, in refundRequest) (refundResponse, error) {
	order := wallet.RefundOrder{Transaction: in.TxID, Amount: ledger.Amount(in.Minor()), Currency: in.Currency(), Reason: in.Reason, Force: in.Force}
	issued, err := a.issueRefunds(c, wallet.RefundOrders{Rows: []wallet.RefundOrder{order}})
	if err != nil {
		return refundResponse{}, wire.Money(err)
	}
	done := issued.Rows[0].Refunded
	return refundResponse{
		OK: true, RefundID: done.Transaction, OriginalTxID: done.Original, OwnerID: done.Owner, WalletID: done.Wallet,
		RefundedSum:   wire.RefundedSum(wire.In(done.Currency, done.Amount)),
		NewBalanceSum: wire.NewBalanceSum(wire.In(done.Currency, done.Balance)), LedgerEntryID: done.Entry,
	}, nil
}

// issueRefunds encrypts each reason under the key of the wallet's owner, whom it is
// about, and refunds.
func (a *Area) issueRefunds(c *api.Call, orders wallet.RefundOrders) (wallet.IssuedRefunds, error) {
	orders.Booking = charges
	err := c.Read(func(v *store.View) error {
		for i := range orders.Rows {
			row := &orders.Rows[i]
			m, _ := ledger.Find(v, row.Transaction)
			w, _ := wallet.Get(v, c.Actor().Tenant, m.Account)
			key, err := a.Personal.Find(v, w.Owner)
			if err != nil {
				return err
			}
			row.Reason = key.Seal(row.Reason)
		}
		return nil
	})
	if err != nil {
		return wallet.IssuedRefunds{}, err
	}
	return wallet.IssueRefunds.Submit(c, a.Proposer, orders)
}

type refundItem struct {
	TxID   string `json:"txId" validate:"required,id"`
	Reason string `json:"reason,omitempty" mod:"trim" validate:"omitempty,min=5,max=500"`
	wire.Part
}

type refundManyRequest struct {
	Items  []refundItem `json:"items" validate:"required,min=1,max=50" code:"required=items_required,min=items_required,max=too_many_items"`
	Reason string       `json:"reason,omitempty" mod:"trim" validate:"omitempty,min=5,max=500" doc:"Of items that have none"`
}

type refundedView struct {
	TxID     string `json:"txId"`
	RefundID string `json:"refundId"`
	wire.RefundedSum
}

type notRefundedView struct {
	TxID  string `json:"txId"`
	Error string `json:"error"`
}

type refundManyResponse struct {
	Requested      int               `json:"requested"`
	SucceededCount int               `json:"succeededCount"`
	FailedCount    int               `json:"failedCount"`
	Succeeded      []refundedView    `json:"succeeded"`
	Failed         []notRefundedView `json:"failed"`
}

func (a *Area) refundMany(c *api.Call, in refundManyRequest) (refundManyResponse, error) {
	orders := wallet.RefundOrders{Each: true}
	for _, item := range in.Items {
		if item.Reason == "" {
			item.Reason = in.Reason
		}
		orders.Rows = append(orders.Rows, wallet.RefundOrder{Transaction: item.TxID, Amount: ledger.Amount(item.Minor()), Currency: item.Currency(), Reason: item.Reason})
	}
	issued, err := a.issueRefunds(c, orders)
	if err != nil {
		return refundManyResponse{}, err
	}
	out := refundManyResponse{Requested: len(in.Items), Succeeded: []refundedView{}, Failed: []notRefundedView{}}
	for i, row := range issued.Rows {
		if row.Code != "" {
			out.Failed = append(out.Failed, notRefundedView{in.Items[i].TxID, codes.Answer(&api.Problem{Code: row.Code}).Code})
			continue
		}
		done := row.Refunded
		out.Succeeded = append(out.Succeeded, refundedView{done.Original, done.Transaction, wire.RefundedSum(wire.In(done.Currency, done.Amount))})
	}
	out.SucceededCount, out.FailedCount = len(out.Succeeded), len(out.Failed)
	return out, nil
}

type refundView struct {
	RefundID string   `json:"refundId"`
	WalletID store.ID `json:"walletId"`
	OwnerID  store.ID `json:"ownerId"`
	wire.AmountSum
	Description  string `json:"description"`
	OriginalTxID string `json:"originalTxId"`
	wire.OriginalSum
	OriginalType string   `json:"originalType"`
	OriginalAt   api.Time `json:"originalCreatedAt"`
	CreatedAt    api.Time `json:"createdAt"`

	amount, original int64
}

// refundOf shows a refund beside the transaction that it gives back.
func refundOf(v *store.View, row wallet.Refund, people *personal.Reader) refundView {
	m, _ := ledger.Find(v, string(row.Transaction))
	original, _ := ledger.Find(v, wallet.OriginalOf(&m))
	w, _ := wallet.Get(v, row.Tenant, m.Account)
	return refundView{
		RefundID: m.ID, WalletID: w.ID, OwnerID: w.Owner, AmountSum: wire.AmountSum(wire.In(m.Currency, m.Amount)), amount: m.Amount,
		Description: people.Text(m.PrivateText("memo")), OriginalTxID: original.ID, OriginalType: typeOf(&original),
		OriginalSum: wire.OriginalSum(wire.In(m.Currency, original.Amount)), original: original.Amount,
		OriginalAt: api.Time(original.At), CreatedAt: api.Time(m.At),
	}
}

type refundsResponse struct {
	Items []refundView `json:"items"`
	Next  api.Cursor   `json:"nextCursor,omitzero"`
}

func (a *Area) refunds(c *api.Call, in wire.Page) (refundsResponse, error) {
	out := refundsResponse{Items: []refundView{}}
	err := c.Read(func(v *store.View) (err error) {
		out.Next, err = a.eachRefund(c, v, in.After(), in.Limit, func(r refundView) { out.Items = append(out.Items, r) })
		return err
	})
	return out, err
}

// eachRefund visits so many refunds, and says where the next ones begin.
func (a *Area) eachRefund(c *api.Call, v *store.View, after store.Cursor, limit int, visit func(refundView)) (api.Cursor, error) {
	var last store.Cursor
	people, seen := a.Personal.In(v), 0
	for cursor, row := range wallet.RefundsOf(v, c.Actor().Tenant, after) {
		if seen == limit {
			return api.Cursor(last), nil
		}
		seen++
		last = append(last[:0], cursor...)
		visit(refundOf(v, row, people))
	}
	return nil, nil
}

type refundsCSVRequest struct {
	Cursor api.Cursor `query:"cursor" doc:"Coffer-Next-Cursor of the part before"`
	Excel  string     `query:"excel" validate:"omitempty,oneof=0 1" doc:"1 writes a byte order mark and parts cells at ;"`
}

func (a *Area) refundsCSV(c *api.Call, in refundsCSVRequest) (csvFile, error) {
	file, out := newCSV(c, "refunds", in.Excel == "1")
	file.add(out, "refund_id", "wallet_id", "owner_id", "refund_amount_kzt", "description", "original_tx_id", "original_amount_kzt",
		"original_type", "original_created_at", "created_at")
	err := c.Read(func(v *store.View) (err error) {
		file.next, err = a.eachRefund(c, v, in.Cursor.Store(), maxCSV, func(r refundView) { file.addRefund(out, &r) })
		return err
	})
	return file, err
}

func (f csvFile) addRefund(out *csv.Writer, r *refundView) {
	f.add(out, r.RefundID, string(r.WalletID), string(r.OwnerID), strconv.FormatInt(r.amount, 10), api.Cell(r.Description), r.OriginalTxID,
		strconv.FormatInt(r.original, 10), r.OriginalType, r.OriginalAt.Store().String(), r.CreatedAt.Store().String())
}
