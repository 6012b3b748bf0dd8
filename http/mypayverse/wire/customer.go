package wire

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/access"
	"coffer/http/api"
	"coffer/store"
)

// CustomerField names the customer in the body or the query of any request.
const CustomerField = "customerId"

// CustomerHeader is the other place in which a request may name its customer.
type CustomerHeader struct {
	Named string `header:"X-Customer-Id" validate:"max=128" doc:"In place of customerId; a key needs neither"`
}

// Optional returns the customer of the member, the header, the query or the key; it is empty without any.
func (h CustomerHeader) Optional(c *api.Call, member string) (store.ID, error) {
	inQuery := c.Request().URL.Query().Get(CustomerField) // Only the input of a read has this as its member.
	id := cmp.Or(member, h.Named, inQuery)
	if cmp.Or(h.Named, id) != id || cmp.Or(inQuery, id) != id {
		return "", ErrTwoCustomers
	}
	if id == "" && c.Actor().Kind == fsm.Key {
		id = c.Actor().Tenant
	}
	if id != "" && !access.IsID(id) {
		return "", api.Invalid("customerId", "must be 24 hexadecimal digits")
	}
	c.DependsOn(id)
	return store.ID(id), nil
}

// Customer is Optional for routes that need one.
func (h CustomerHeader) Customer(c *api.Call, member string) (store.ID, error) {
	id, err := h.Optional(c, member)
	if err == nil && id == "" {
		return "", api.Invalid("customerId", Required)
	}
	return id, err
}
