package disputes

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type openRequest struct {
	Transaction wire.TransactionID `json:"transactionId" validate:"required,max=36"`
	Reason      string             `json:"reason" validate:"required,oneof=FRAUD NOT_RECEIVED NOT_AS_DESCRIBED DUPLICATE CANCELLED OTHER"`
	Amount      api.Integer        `json:"amount,omitempty" null:"money" validate:"min=1" doc:"All that is cleared and not refunded, unless given"`
	Description string             `json:"description" validate:"required,max=120"`
}

func (a *area) open(c *api.Call, in openRequest) (dispute, error) {
	claim := clearing.Claim{Reason: in.Reason, Amount: ledger.Amount(in.Amount.Value)}
	err := c.Read(func(v *store.View) error {
		t, _ := account.FindTransaction(v, c.Actor().Tenant, string(in.Transaction))
		paying, _ := account.Get(v, c.Actor().Tenant, t.Account)
		key, err := a.Personal.Find(v, paying.Owner)
		if err == nil {
			claim.Payment, claim.Description = t.Number, key.Seal(in.Description)
		}
		return err
	})
	if err != nil {
		return dispute{}, err
	}
	d, err := clearing.OpenDispute.Submit(c, a.Proposer, claim)
	return disputeOf(d, in.Description), err
}

type decideRequest struct {
	wire.ByID
	Status  clearing.DisputeStatus `json:"status" validate:"required,oneof=CREDITED WON LOST WITHDRAWN"`
	Remarks string                 `json:"remarks,omitempty" validate:"max=120"`
}

func (a *area) decide(c *api.Call, in decideRequest) (dispute, error) {
	ruling, description := clearing.Ruling{Dispute: uint64(in.ID), Status: in.Status}, ""
	err := c.Read(func(v *store.View) error {
		d, _ := clearing.DisputeOf(v, c.Actor().Tenant, ruling.Dispute)
		key, err := a.Personal.Find(v, d.User)
		if err == nil {
			ruling.Remarks, description = key.Seal(in.Remarks), a.Personal.In(v).Text(d.Description)
		}
		return err
	})
	if err != nil {
		return dispute{}, err
	}
	d, err := clearing.DecideDispute.Submit(c, a.Proposer, ruling)
	return disputeOf(d, description), err
}

type filter struct {
	Status clearing.DisputeStatus `query:"status" validate:"omitempty,oneof=OPEN CREDITED WON LOST WITHDRAWN"`
	Card   wire.ID                `query:"cardId"`
	User   wire.ID                `query:"userId"`
}

func (f filter) admits(d clearing.Dispute) bool {
	return cmp.Or(f.Status, d.Status) == d.Status && cmp.Or(uint64(f.Card), d.Card) == d.Card && cmp.Or(uint64(f.User), d.Holder) == d.Holder
}

type listQuery struct {
	filter
	wire.Paging
}

func (a *area) list(c *api.Call, in listQuery) (page wire.List[dispute], err error) {
	err = c.Read(func(v *store.View) (err error) {
		tenant, texts := c.Actor().Tenant, a.Personal.In(v)
		if _, ok := issuing.Get(v, tenant, uint64(in.Card)); !ok && in.Card != 0 {
			return issuing.ErrNoCard
		}
		if _, ok := holder.Get(v, tenant, uint64(in.User)); !ok && in.User != 0 {
			return holder.ErrNoHolder
		}
		rows := wire.Rows[clearing.Dispute]{
			List: clearing.Disputes.In(tenant), At: func(d clearing.Dispute) store.Time { return d.CreatedAt },
			Get: func(number uint64) clearing.Dispute {
				d, _ := clearing.DisputeOf(v, tenant, number)
				return d
			},
		}
		if in.filter != (filter{}) {
			rows.Keep = in.admits
		}
		page, err = wire.Page(c, v, in.Paging, rows, func(d clearing.Dispute) dispute { return disputeOf(d, texts.Text(d.Description)) })
		return err
	})
	return page, err
}
