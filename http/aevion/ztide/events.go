package ztide

import (
	"encoding/json/jsontext"
	"maps"
	"net/http"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/store"
)

func (a *Area) eventRoutes() []api.Route {
	return []api.Route{
		api.Post("/events", a.ingest, api.Spec{
			Summary: "Ingest a reputation event", Auth: api.Require(ServiceKey, "bearerAuth"), Roles: []string{identity.ZTideAdmin},
			Status: http.StatusCreated, Rejections: reputation.IngestEvent.Rejects,
			Codes: []string{"invalid_source_module", "invalid_kind", "meta_too_large"}, Unknown: api.IgnoreUnknown,
		}),
		api.Get("/me", a.me, api.Spec{Summary: "Own score, rank and the last 50 events", Auth: api.Bearer}),
		api.Post("/me/login-streak", a.claim, api.Spec{
			Summary: "Claim the daily login point", Auth: api.Bearer, Status: http.StatusCreated,
			Rejections: reputation.ClaimStreak.Rejects, Unknown: api.IgnoreUnknown,
		}),
	}
}

type eventRequest struct {
	UserID string `json:"userId" validate:"required,min=1,max=200"`
	eventKind
	source
	Weight api.Integer    `json:"weight,omitzero" validate:"min=-1000,max=1000" doc:"Default: that of the kind"`
	Meta   jsontext.Value `json:"meta,omitzero" validate:"object" doc:"Any object of at most 4096 bytes"`
}

// eventKind is what kind of event it is.
type eventKind struct {
	Kind string `json:"kind" validate:"required,max=64"`
}

// Check wants a kind of the right form.
func (k *eventKind) Check() *api.Violation {
	if kindForm(k.Kind) {
		return nil
	}
	return &api.Violation{Field: "kind", Reason: "must be 2 to 64 characters from a-z, 0-9 and -"}
}

// sources are the modules events may come from.
var sources = []string{
	"auth", "build", "bureau", "qgood", "qcontract", "qsign", "qright", "qpaynet", "qmaskcard", "qchaingov",
	"veilnetx", "cyberchess", "qcore", "external",
}

// source is the module an event comes from.
type source struct {
	SourceModule string `json:"sourceModule" validate:"required"`
}

// Check wants a known module.
func (s *source) Check() *api.Violation {
	if slices.Contains(sources, s.SourceModule) {
		return nil
	}
	return &api.Violation{Field: "sourceModule", Reason: "is not known", Code: "invalid_source_module",
		Fields: []api.Field{{Name: "allowed", Value: sources}}}
}

// maxMeta is how many bytes of compact JSON the meta of an event may have.
const maxMeta = 4096

// Check wants a weight for the kind, and a small meta.
func (r *eventRequest) Check() *api.Violation {
	if _, known := wire.Weights[r.Kind]; !known && !r.Weight.Set {
		return &api.Violation{Field: "kind", Reason: "has no default number of points; send them in weight", Code: "invalid_kind",
			Fields: []api.Field{{Name: "allowed", Value: slices.Sorted(maps.Keys(wire.Weights))}}}
	}
	if len(r.Meta) > maxMeta {
		return &api.Violation{Field: "meta", Reason: "must have at most 4096 bytes", Code: "meta_too_large",
			Fields: []api.Field{{Name: "maxBytes", Value: int64(maxMeta)}}}
	}
	return nil
}

// kindForm is ^[a-z0-9][a-z0-9-]{1,63}$.
func kindForm(kind string) bool {
	for i := range len(kind) {
		c := kind[i]
		if (c < 'a' || c > 'z') && (c < '0' || c > '9') && (c != '-' || i == 0) {
			return false
		}
	}
	return len(kind) >= 2
}

type eventResponse struct {
	EventID      store.ID `json:"eventId"`
	NewScore     int64    `json:"newScore"`
	PreviousRank string   `json:"previousRank"`
	NewRank      string   `json:"newRank"`
	Promoted     bool     `json:"promoted"`
	Demoted      bool     `json:"demoted"`
	UserID       string   `json:"userId"`
	Kind         string   `json:"kind"`
	SourceModule string   `json:"sourceModule"`
	Weight       int64    `json:"weight"`
	CreatedAt    api.Time `json:"createdAt"`

	rank reputation.Rank // for legacy clients
}

func (a *Area) ingest(c *api.Call, in eventRequest) (eventResponse, error) {
	weight := wire.Weights[in.Kind]
	if in.Weight.Set {
		weight = in.Weight.Value
	}
	key, err := a.Personal.Of(c, store.ID(in.UserID))
	if err != nil {
		return eventResponse{}, err
	}
	done, err := reputation.IngestEvent.Submit(c, a.Proposer, reputation.Ingest{
		User: store.ID(in.UserID), Kind: in.Kind, Source: in.SourceModule, Weight: weight, Meta: key.Seal(string(in.Meta)),
	})
	done = a.shown(done, weight)
	return eventResponse{
		EventID: done.Event, NewScore: done.Score, PreviousRank: done.Previous.ID, NewRank: done.Rank.ID,
		Promoted: done.Rank.Min > done.Previous.Min, Demoted: done.Rank.Min < done.Previous.Min,
		UserID: in.UserID, Kind: in.Kind, SourceModule: in.SourceModule, Weight: weight, CreatedAt: api.Time(done.At),
		rank: done.Rank,
	}, err
}

type rankView struct {
	ID    string `json:"id"`
	Label string `json:"label"`
	Min   int64  `json:"min"`
	Next  *int64 `json:"next"`
}

func rankOf(r reputation.Rank) rankView {
	view := rankView{ID: r.ID, Label: label(r.ID), Min: r.Min}
	if r.Next != 0 {
		view.Next = &r.Next
	}
	return view
}

// label is a rank's id with a capital letter.
func label(id string) string {
	if id == "" {
		return ""
	}
	if c := id[0]; c >= 'a' && c <= 'z' {
		return string(c-'a'+'A') + id[1:]
	}
	return id
}

type eventView struct {
	ID           store.ID       `json:"id"`
	Kind         string         `json:"kind"`
	SourceModule string         `json:"sourceModule"`
	Weight       int64          `json:"weight"`
	Meta         jsontext.Value `json:"meta" validate:"object"`
	CreatedAt    api.Time       `json:"createdAt"`
}

type meResponse struct {
	UserID       string      `json:"userId"`
	Score        int64       `json:"score"`
	Rank         rankView    `json:"rank"`
	RankLabel    string      `json:"rankLabel"`
	EventCount   int64       `json:"eventCount"`
	LastEventAt  api.Time    `json:"lastEventAt" nullable:"true"`
	RecentEvents []eventView `json:"recentEvents"`
}

// recentEvents is how many events a user sees.
const recentEvents = 50

func (a *Area) me(c *api.Call, _ api.Empty) (out meResponse, err error) {
	tenant, id := c.Actor().Tenant, store.ID(c.Actor().ID)
	err = c.Read(func(v *store.View) error {
		s := reputation.Of(v, tenant, id)
		rank := reputation.RankOf(wire.Ladder(v), s.Score)
		out = meResponse{UserID: string(id), Score: s.Score, Rank: rankOf(rank), RankLabel: label(rank.ID),
			EventCount: s.Events, LastEventAt: api.Time(s.LastAt), RecentEvents: []eventView{}}
		own := a.Personal.In(v)
		for _, e := range reputation.Recent(v, tenant, id, recentEvents) {
			view := eventView{e.ID, e.Kind, e.Source, e.Weight, jsontext.Value(own.Text(e.Meta)), api.Time(e.At)}
			if e.Meta == "" {
				if view.Meta, err = factsOf(e); err != nil {
					return err
				}
			}
			out.RecentEvents = append(out.RecentEvents, view)
		}
		return nil
	})
	return out, err
}

// factsOf is the meta of events the platform itself has made.
func factsOf(e reputation.Event) (jsontext.Value, error) {
	return binding.AppendJSON(nil, wire.Members(e.Facts))
}

type claimResponse struct {
	OK     bool     `json:"ok"`
	UserID string   `json:"userId"`
	Kind   string   `json:"kind"`
	Weight int64    `json:"weight"`
	Score  int64    `json:"score"`
	Rank   rankView `json:"rank"`
}

func (a *Area) claim(c *api.Call, _ api.Empty) (claimResponse, error) {
	streak := reputation.Claim{Kind: "login-streak", Source: "auth", Weight: wire.Weights["login-streak"]}
	done, err := reputation.ClaimStreak.Submit(c, a.Proposer, streak)
	done = a.shown(done, streak.Weight)
	return claimResponse{OK: true, UserID: c.Actor().ID, Kind: streak.Kind, Weight: streak.Weight, Score: done.Score, Rank: rankOf(done.Rank)}, err
}
