package access

import (
	"slices"

	"coffer/fsm/outbox"
	"coffer/fsm/serial"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
)

type deletedCredential struct {
	wire.Deleted
	Stopped []uint64 `json:"stoppedEndpoints,omitempty" doc:"The webhook endpoints that have stopped with it. To keep one, PATCH its url with another credential"`
	Unowned []uint64 `json:"endpointsWithoutCredential,omitempty" doc:"Older endpoints, which go on although it may have added them. Check their URLs"`
}

// describeDeletion reads this node's own state, so that a deletion never waits or fails for it.
func (d *Door) describeDeletion(c *api.Call, number uint64) deletedCredential {
	out := deletedCredential{Deleted: wire.Deleted{ID: number, Deleted: true}}
	v := d.Latest()
	defer v.Close()
	for _, s := range slices.Backward(outbox.Endpoints(v, c.Actor().Tenant)) {
		switch {
		case s.Holder == "":
			out.Unowned = append(out.Unowned, s.Number)
		case serial.Of(v, s.Holder) == number:
			out.Stopped = append(out.Stopped, s.Number)
		}
	}
	return out
}
