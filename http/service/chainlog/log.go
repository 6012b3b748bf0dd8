package chainlog

import (
	"encoding/base64"
	"errors"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/store"
)

var (
	errPending = fsm.Reject(fsm.Conflict, "checkpoint_pending")
	errTile    = fsm.Reject(fsm.NotFound, "tile_not_found")
	errTree    = fsm.Reject(fsm.NotFound, "tree_not_found")
)

const (
	mediaText  = "text/plain; charset=utf-8"
	mediaBytes = "application/octet-stream"

	cacheBriefly = "public, max-age=1"
	cacheForGood = "public, max-age=31536000, immutable"
)

// logRoutes serve the Merkle log in the formats of C2SP.
func (a *log) logRoutes() []api.Route {
	text := []string{"text/plain"}
	routes := []api.Route{
		api.Get("/checkpoint", a.checkpoint, api.Spec{
			Summary: "The latest signed tree head", Description: "C2SP tlog-checkpoint, with the cosignatures that have arrived.",
			Auth: a.Credential, Media: text, Rejections: fsm.Rejections{errPending},
		}),
		api.Get("/tile/{path...}", a.tile, a.Declare(api.Spec{
			Summary: "A tile of hashes or entries", Description: "C2SP tlog-tiles, such as 0/x001/234, 1/000.p/7 or entries/000.", Operation: "getTile",
			Media: []string{mediaBytes}, Rejections: fsm.Rejections{errTile}, NotFound: errTile,
		}, false)),
		api.Get("/consistency", a.consistency, api.Spec{
			Summary: "Proof that one tree extends another", Description: "The hashes of RFC 6962, one in base64 on each line.",
			Auth: a.Credential, Media: text, Rejections: fsm.Rejections{errTree},
		}),
		api.Get("/entries/{id}/proof", a.receipt, a.Declare(api.Spec{
			Summary: "Receipt of an entry", Media: text, Rejections: fsm.Rejections{ErrNoEntry, errPending}, NotFound: ErrNoEntry,
			Description: "C2SP tlog-proof.",
		}, true)),
	}
	for i := range routes {
		routes[i].Spec = Guarded(routes[i].Spec)
	}
	return routes
}

func (a *log) tilesOf(v *store.View) ledgerchain.StoredTiles {
	return ledgerchain.StoredTiles{State: v, Cache: &a.tiles}
}

// cached answers what a view gives. Refusals are never cached: the tree grows. Nor is what needs a credential.
func cached(c *api.Call, media, control string, read func(*store.View) ([]byte, error)) (api.Content, error) {
	out := api.Content{Media: media}
	err := Read(c, func(v *store.View) (err error) {
		if !settings.ChainIsPublic(v) {
			control = "no-store"
		}
		out.Body, err = read(v)
		return err
	})
	if err == nil {
		c.SetHeader("Cache-Control", control)
	}
	return out, err
}

func (a *log) checkpoint(c *api.Call, in coverage) (api.Content, error) {
	var size uint64
	if in.Wait {
		if err := Read(c, func(v *store.View) error { size = ledgerchain.Size(v); return nil }); err != nil {
			return api.Content{}, err
		}
		a.awaitCoverage(c, in, size)
	}
	return cached(c, mediaText, cacheBriefly, func(v *store.View) ([]byte, error) {
		signed, ok := checkpoint.Cosigned(v, size, in.Witnesses)
		if !ok {
			return nil, pending(c)
		}
		return signed.Note, nil
	})
}

type tileRequest struct {
	Path string `path:"path"`
}

func (a *log) tile(c *api.Call, in tileRequest) (api.Content, error) {
	private := false
	out, err := cached(c, mediaBytes, cacheForGood, func(v *store.View) ([]byte, error) {
		tile, err := ledgerchain.ParseTile(string(ledgerchain.HashTile) + in.Path) // never one of openings
		if err != nil {
			return nil, errTile
		}
		hasEntries := tile.Kind == ledgerchain.EntriesTile // it has each entry's kind and time
		private = hasEntries && settings.PrivateLedger.Of(v)
		if hasEntries && !a.SeesAll(c, v) {
			return nil, ErrPrivate
		}
		body, err := a.tilesOf(v).AppendTile(nil, tile)
		if errors.Is(err, ledgerchain.ErrNoTile) {
			return nil, errTile
		}
		return body, err
	})
	if private {
		c.SetHeader("Cache-Control", "no-store")
	}
	return out, err
}

type consistencyRequest struct {
	Old int64 `query:"old" validate:"min=0" doc:"Size of the older tree"`
	New int64 `query:"new" validate:"min=0" doc:"Size of the newer tree"`
}

// Check wants the older tree first.
func (r *consistencyRequest) Check() *api.Violation {
	if r.New < r.Old {
		return &api.Violation{Field: "new", Reason: "must not be less than old"}
	}
	return nil
}

func (a *log) consistency(c *api.Call, in consistencyRequest) (api.Content, error) {
	return cached(c, mediaText, cacheForGood, func(v *store.View) (lines []byte, err error) {
		if uint64(in.New) > ledgerchain.Size(v) {
			return nil, errTree
		}
		proof, err := ledgerchain.ConsistencyProof(a.tilesOf(v), uint64(in.Old), uint64(in.New))
		for _, hash := range proof {
			lines = append(base64.StdEncoding.AppendEncode(lines, hash[:]), '\n')
		}
		return lines, err
	})
}
