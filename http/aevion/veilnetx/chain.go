package veilnetx

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/service/chainlog"
	"coffer/store"
)

func (a *Area) chainRoutes() []api.Route {
	return []api.Route{
		a.headRoute("/chain/head", "getChainHead"),
		a.headRoute("/head", "getHead"),
		api.Get("/chain/verify", a.verify, chainlog.Guarded(api.Spec{
			Summary: "Verify the chain",
			Description: "Recomputes all entries while that takes less than a second, else the latest full background scan " +
				"plus everything after it; from and to verify a stretch of at most 65,536 entries.",
			Auth: api.PublicOrBearer,
		})),
		chainlog.SnapshotRoute(a.Export, api.Bearer),
		a.statsRoute("/stats", "getLedgerStats"),
		a.healthRoute("/health", "getLedgerHealth"),
	}
}

// legacyRoutes are the same answers under /api/veilnetx.
func (a *Area) legacyRoutes() []api.Route {
	return []api.Route{
		a.healthRoute("/health", "getLegacyHealth"), a.headRoute("/chain/head", "getLegacyChainHead"),
		a.statsRoute("/ledger/stats", "getLegacyStats"),
	}
}

const lastEntryNote = "While AEVION_PRIVATE_LEDGER is on, only staff who see money get the id and the time of the last entry."

// headFor is the end of the chain. Strangers to a private ledger learn no more from it than
// from a checkpoint: a size and hashes.
func headFor(c *api.Call, v *store.View) (ledger.Head, error) {
	h, err := ledger.HeadOf(v)
	if !wire.SeesPayments(c, v) {
		h.ID, h.At = "", 0
	}
	return h, err
}

func (a *Area) headRoute(pattern, operation string) api.Route {
	return api.Get(pattern, a.head, chainlog.Guarded(api.Spec{Summary: "Current head", Description: lastEntryNote, Operation: operation, Auth: api.PublicOrBearer}))
}

func (a *Area) statsRoute(pattern, operation string) api.Route {
	return api.Get(pattern, a.stats, wire.Private(api.Spec{Summary: "Entry counts", Operation: operation}))
}

func (a *Area) healthRoute(pattern, operation string) api.Route {
	return api.Get(pattern, a.health, api.Spec{
		Summary: "Liveness and last entry time", Description: lastEntryNote, Operation: operation, Auth: api.PublicOrBearer, Read: fsm.Stale,
	})
}

type headResponse struct {
	ID        *string  `json:"id"`
	Hash      string   `json:"hash"`
	Height    uint64   `json:"height"`
	Timestamp api.Time `json:"timestamp" nullable:"true"`
	TreeSize  uint64   `json:"treeSize"`
	RootHash  string   `json:"rootHash"`
}

func (a *Area) head(c *api.Call, _ api.Empty) (out headResponse, err error) {
	err = chainlog.Read(c, func(v *store.View) error {
		h, err := headFor(c, v)
		if err != nil {
			return err
		}
		out = headResponse{Hash: h.Hash, Height: h.Height, Timestamp: api.Time(h.At), TreeSize: h.Height, RootHash: h.Root}
		if h.ID != "" {
			out.ID = &h.ID
		}
		return nil
	})
	return out, err
}
