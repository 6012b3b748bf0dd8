package transfers

import (
	"cmp"
	"context"

	"coffer/fsm"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/payee"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) contactRoutes() []api.Route {
	const path = "/direct-payment-contact"
	return []api.Route{
		api.Post("/validate-iban", a.validateIBAN, api.Spec{
			Summary: "Check an IBAN and look up its title", Scope: wire.Transfer, ReadOnly: true, Rejections: fsm.Rejections{errIBAN},
			Description: "A wrong number is refused with code 1010, and valid says nothing about the name. For an account that is held here, nameMatch compares accountTitle " +
				"with the holder, whose name stays masked. CLOSE_MATCH means another order of words, initials, a middle name more or less, or up to two typos. " +
				"For another bank's account, or without accountTitle, nameMatch is NOT_CHECKED. No transfer is refused for a mismatch.",
		}),
		api.Post(path, a.addContact, api.Spec{Summary: "Keep an IBAN to pay to", Scope: wire.Transfer, Rejections: transfer.AddContact.Rejects.And(errIBAN)}),
		api.Get(path, a.listContacts, api.Spec{Summary: "List contacts", Scope: wire.Read, Rejections: fsm.Rejections{holder.ErrNoHolder}}),
		api.Delete(path+"/{id}", a.removeContact, api.Spec{
			Summary: "Remove a contact", Scope: wire.Transfer, Rejections: transfer.RemoveContact.Rejects, Unknown: api.AcceptUnknown,
		}),
	}
}

type contactRequest struct {
	Title string `json:"title" mod:"trim" validate:"required,max=120"`
	ibanRequest
	User    wire.ID        `json:"userId,omitempty" null:"strict" doc:"Without one it serves all accounts of the app"`
	BIC     string         `json:"swiftCode,omitempty" mod:"trim" validate:"max=30" doc:"Counts for a bank that is not in the directory"`
	Address *payee.Address `json:"address,omitempty" doc:"Of the payee; banks need it for most transfers abroad"`
	Birth   string         `json:"dob,omitempty" mod:"trim" validate:"max=10" doc:"A date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it"`
}

// Check wants a BIC that a bank can read, and a birth that screening can.
func (in *contactRequest) Check() *api.Violation {
	return cmp.Or(payee.CheckBIC("swiftCode", in.BIC), payee.CheckBirth("dob", in.Birth))
}

type paymentContact struct {
	ID      uint64       `json:"id"`
	Title   string       `json:"title"`
	User    *uint64      `json:"userId"`
	Details payeeDetails `json:"details"`
	Status  bool         `json:"status"`
}

// hashIBAN differs from app to app, so state does not show whom two of them pay.
func (a *area) hashIBAN(ctx context.Context, tenant, number string) (string, error) {
	return a.Personal.Hash(ctx, personal.Facts, tenant+" "+number)
}

func (a *area) addContact(c *api.Call, in contactRequest) (paymentContact, error) {
	var to payment.BankAccount
	var key *secret.Key
	err := c.Read(func(v *store.View) (err error) {
		if to, err = a.lookUp(v, in.ibanRequest); err != nil {
			return err
		}
		owner, ok := holder.Get(v, c.Actor().Tenant, uint64(in.User))
		if !ok {
			owner, _ = holder.Own(v, c.Actor().Tenant)
		}
		key, err = a.Personal.Find(v, owner.User)
		return err
	})
	if err != nil {
		return paymentContact{}, err
	}
	bic, _ := money.ReadBIC(in.BIC) // Check has read it
	to.BIC, to.Address = cmp.Or(to.BIC, bic), in.Address.Stored()
	to.Birth = in.Birth
	made := transfer.Contact{Holder: uint64(in.User), Title: key.Seal(in.Title), Payee: personal.SealValue(key, to)}
	if made.IBAN, err = a.hashIBAN(c, c.Actor().Tenant, to.Number); err != nil {
		return paymentContact{}, err
	}
	made, err = transfer.AddContact.Submit(c, a.Proposer, made)
	return paymentContact{made.Number, in.Title, wire.OrNull(made.Holder), detailsOf(to), true}, err
}

type contactsRequest struct {
	User wire.ID `query:"userId"`
	IBAN string  `query:"iban" validate:"max=120"`
	wire.Paging
}

func (a *area) listContacts(c *api.Call, in contactsRequest) (out wire.List[paymentContact], err error) {
	tenant, hash := c.Actor().Tenant, ""
	if in.IBAN != "" {
		number, _ := money.ParseIBAN(in.IBAN) // no contact has one that is not valid
		if hash, err = a.hashIBAN(c, tenant, string(number)); err != nil {
			return out, err
		}
	}
	err = c.Read(func(v *store.View) error {
		if _, ok := holder.Get(v, tenant, uint64(in.User)); !ok && in.User != 0 {
			return holder.ErrNoHolder
		}
		numbers, err := in.find(c, v, hash)
		people := a.Personal.In(v)
		out = wire.Slice(v, in.Paging, numbers, nil, func(number uint64) paymentContact {
			row, _ := transfer.ContactOf(v, tenant, number)
			return paymentContact{number, people.Text(row.Title), wire.OrNull(row.Holder), detailsOf(personal.Value[payment.BankAccount](people, row.Payee)), true}
		})
		return err
	})
	return out, err
}

// find returns the numbers of all contacts that are asked for. It reads none of their rows.
func (in *contactsRequest) find(c *api.Call, v *store.View, hash string) (numbers []uint64, err error) {
	seen, dates := 0, in.Dates(v)
	for at, number := range transfer.Contacts(v, c.Actor().Tenant, uint64(in.User), hash) {
		if at < dates.First {
			break
		}
		if seen++; seen > wire.MaxFiltered {
			return nil, api.Invalid("userId", "is required unless iban or startDate is sent, because the search would cover more than 100000 contacts")
		}
		if dates.Covers(at) {
			numbers = append(numbers, number)
		}
	}
	c.Examined(seen)
	return numbers, nil
}

func (a *area) removeContact(c *api.Call, in wire.ByID) (wire.Deleted, error) {
	_, err := transfer.RemoveContact.Submit(c, a.Proposer, transfer.Removal{Contact: uint64(in.ID)})
	return wire.Deleted{ID: uint64(in.ID), Deleted: true}, err
}
