package custody

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/store"
)

// coin names an asset on one of its networks.
type coin struct {
	Asset   string `json:"asset" validate:"required,max=40" doc:"A currency that moves on the network"`
	Network string `json:"network" validate:"required,oneof=bitcoin ethereum tron"`
}

type allocation struct {
	coin
	User store.ID `json:"user_id" validate:"max=100" doc:"The customer; operators have to name one"`
}

type allocated struct {
	Address string `json:"address"`
	coin

	fresh bool
}

// StatusCode tells a new address from one that the customer had.
func (a allocated) StatusCode() int {
	if a.fresh {
		return http.StatusCreated
	}
	return http.StatusOK
}

func (a area) allocate(c *api.Call, in allocation) (allocated, error) {
	order := custody.Allocation{User: in.User, Asset: in.Asset, Network: in.Network}
	err := c.Read(func(v *store.View) error {
		if order.Epoch = fsm.RestoredEpoch(v); in.User == "" && rbac.IsStaff(v, c.Actor()) {
			return api.Invalid("user_id", "is required when the caller is a staff member")
		}
		return nil
	})
	if err != nil {
		return allocated{}, err
	}
	done, err := custody.Allocate.Submit(c, a.Proposer, order)
	return allocated{done.Address.Text, in.coin, done.New}, err
}
