package veilnetx

import (
	"coffer/fsm/ledger"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/service/chainlog"
	"coffer/store"
)

type windowView struct {
	Total  int64            `json:"total"`
	ByKind map[string]int64 `json:"byKind"`
}

type moduleView struct {
	Module  string `json:"module"`
	Entries int64  `json:"entries"`
	Volume  int64  `json:"volume_cents"`
}

type statsResponse struct {
	Service   string                `json:"service"`
	Total     uint64                `json:"total"`
	Height    uint64                `json:"height"`
	Windows   map[string]windowView `json:"windows"`
	PerModule []moduleView          `json:"perModule"`
	ByModule  map[string]int64      `json:"byModule"`
}

// windowOf sums up the hours from that of a time on.
func windowOf(counts []ledger.Count, from store.Time) windowView {
	view := windowView{ByKind: map[string]int64{}}
	for _, count := range counts {
		if count.Hour >= int64(from)/store.Hour {
			view.Total += count.Entries
			view.ByKind[count.Kind] += count.Entries
		}
	}
	return view
}

// windows are the spans that statistics are kept for, the longest last.
var windows = []struct {
	name string
	span int64
}{{"24h", store.Day}, {"7d", 7 * store.Day}, {"30d", 30 * store.Day}}

func (a *Area) stats(c *api.Call, _ api.Empty) (out statsResponse, err error) {
	now := store.Time(wire.Now(c))
	err = wire.ReadPayments(c, func(v *store.View) error {
		size := ledger.Size(v)
		out = statsResponse{Service: "veilnetx-ledger", Total: size, Height: size,
			Windows: map[string]windowView{}, PerModule: []moduleView{}, ByModule: map[string]int64{}}
		counts := ledger.CountsSince(v, now.Add(-windows[len(windows)-1].span), now)
		for _, w := range windows {
			out.Windows[w.name] = windowOf(counts, now.Add(-w.span))
		}
		for _, sum := range ledger.KindSums(v) {
			if !isPublic(sum.Module) {
				continue
			}
			if last := len(out.PerModule) - 1; last < 0 || out.PerModule[last].Module != sum.Module {
				out.PerModule = append(out.PerModule, moduleView{Module: sum.Module})
			}
			m := &out.PerModule[len(out.PerModule)-1]
			m.Entries, m.Volume = m.Entries+sum.Entries, m.Volume+sum.Volume
			out.ByModule[sum.Module] = m.Entries
		}
		return nil
	})
	return out, err
}

type healthResponse struct {
	wire.ModuleHealth
	LastEntryAt api.Time `json:"lastEntryAt" nullable:"true"`
	Height      *uint64  `json:"height,omitzero" nullable:"false" doc:"In production only with a token, unless COFFER_PUBLIC_CHAIN is on"`
}

func (a *Area) health(c *api.Call, _ api.Empty) (out healthResponse, err error) {
	broken := false
	out.ModuleHealth, err = wire.Alive(c, "veilnetx-ledger", func(v *store.View) error {
		h, err := headFor(c, v)
		out.LastEntryAt = api.Time(h.At)
		if chainlog.SeesChain(c, v) {
			out.Height = &h.Height
		}
		if scan, ok := ledger.LatestScan(v); ok && !scan.OK {
			broken = true
		}
		return err
	})
	if broken {
		out.Status = "degraded"
	}
	return out, err
}
