package transactions

import (
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type entryRequest struct {
	Type funds.Type `json:"type" validate:"required,oneof=manual_credit manual_debit"`
	User store.ID   `json:"user_id" validate:"required,max=100"`
	wire.Money
	External    string   `json:"external_reference" mod:"trim" validate:"required,max=140" doc:"Once for ever. With the bank's id of a credit, no statement credits it again"`
	Description string   `json:"description" mod:"trim" validate:"required,max=500" doc:"The customer reads it"`
	Source      store.ID `json:"source_tx_id,omitempty" validate:"max=100" doc:"The transaction whose money waits in suspense"`
}

// Check refuses a debit with a source.
func (in *entryRequest) Check() *api.Violation {
	if in.Source != "" && in.Type != funds.ManualCredit {
		return &api.Violation{Field: "source_tx_id", Reason: "is allowed only when type is manual_credit"}
	}
	return nil
}

func (a *area) enter(c *api.Call, in entryRequest) (Transaction, error) {
	var key *secret.Key
	err := c.Read(func(v *store.View) (err error) {
		owner, _ := member.Get(v, in.User) // else the command refuses
		key, err = a.Personal.Find(v, owner.User.ID)
		return err
	})
	if err != nil {
		return Transaction{}, err
	}
	t, err := funds.Enter.Submit(c, a.Proposer, funds.Entry{
		Debit: in.Type == funds.ManualDebit, User: in.User, Amount: in.Minor(), Currency: in.Currency,
		External: in.External, Description: key.Seal(in.Description), Source: in.Source,
	})
	return Show(t, key.Text), err
}

type ownEntryRequest struct {
	byID
	Type        funds.Type `json:"type" validate:"required,oneof=interest capital"`
	Description string     `json:"description" mod:"trim" validate:"required,max=500" doc:"Why it is no customer's money. Only staff read it"`
}

func (a *area) enterOwn(c *api.Call, in ownEntryRequest) (Transaction, error) {
	return act(a, c, in.ID, funds.EnterOwn, func(key *secret.Key) funds.OwnEntry {
		return funds.OwnEntry{Source: in.ID, Type: in.Type, Description: key.Seal(in.Description)}
	})
}
