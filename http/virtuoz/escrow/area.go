// Package escrow is the contracts of VirtuOZ with their disputes and evidence.
package escrow

import (
	"fmt"
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type area struct{ api.Services }

// New makes the area.
func New(s api.Services) []api.Area {
	a := &area{s}
	routes := slices.Concat(a.contractRoutes(), a.readRoutes(), a.disputeRoutes(), a.evidenceRoutes())
	for i := range routes {
		if spec := &routes[i].Spec; slices.Contains(spec.Rejections, escrow.ErrNotFound) {
			spec.NotFound = escrow.ErrNotFound
		}
	}
	return []api.Area{wire.Area("escrow", "Escrow", codes, routes...)}
}

var codes = api.Codes{
	escrow.ErrNotFound.Code:        wire.NotFound,
	escrow.ErrAmount.Code:          wire.AmountInvalid,
	escrow.ErrCounterparty.Code:    wire.ValidationFailed,
	escrow.ErrShares.Code:          wire.ValidationFailed,
	escrow.ErrTooMuchEvidence.Code: wire.LimitExceeded,
	file.ErrNoFile.Code:            wire.NotFound,
	file.ErrTooMany.Code:           {Status: http.StatusTooManyRequests, Code: api.CodeRateLimit, Message: "Too many requests; try again later."},
}

var notFound = fsm.Rejections{escrow.ErrNotFound}

type contractPath struct {
	ID store.ID `path:"escrow_id" validate:"id"`
}

// read shows a contract to a caller who may see it.
func read(c *api.Call, id store.ID, look func(*store.View, *escrow.Contract, escrow.Side) error) error {
	return c.Read(func(v *store.View) error {
		contract, side, err := escrow.Find(v, c.Actor(), id)
		if err != nil {
			return err
		}
		return look(v, &contract, side)
	})
}

func (a *area) ownKey(c *api.Call) (*secret.Key, error) {
	return a.Personal.Of(c, store.ID(c.Actor().ID))
}

// submit runs a command on a contract and shows its result.
func submit[In any](a *area, c *api.Call, command fsm.Command[In, escrow.Shown], in In) (Escrow, error) {
	done, err := command.Submit(c, a.Proposer, in)
	if err != nil {
		return Escrow{}, err
	}
	keys, err := a.keysOf(c, done.Contract.Buyer, done.Contract.Seller)
	return Show(done, c.Actor(), keys.text), err
}

// keyring reads the texts of a result without a view. Only open contracts take commands,
// and their parties cannot leave, so no key of theirs is locked.
type keyring []*secret.Key

// keysOf is asked after a command, so its failure must not say that nothing has changed.
func (a *area) keysOf(c *api.Call, users ...store.ID) (keyring, error) {
	keys := make(keyring, len(users))
	for i, user := range users {
		var err error
		if keys[i], err = a.Personal.Of(c, user); err != nil {
			return nil, fmt.Errorf("%w: find the key of a result: %v", api.ErrOutcomeUnknown, err)
		}
	}
	return keys, nil
}

func (keys keyring) text(stored string) string {
	id, sealed := secret.KeyOf(stored)
	for _, key := range keys {
		if !sealed || key.ID() == id {
			return key.Text(stored)
		}
	}
	return ""
}
