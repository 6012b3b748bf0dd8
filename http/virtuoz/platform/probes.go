package platform

import (
	"net/http"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/http/api"
	"coffer/store"
)

func (a area) probeRoutes() []api.Route {
	return []api.Route{
		api.Get("/health", alive, api.Spec{
			Summary: "Liveness", Description: "Surfaces share this path; this one answers under the names in COFFER_HOST_VIRTUOZ.",
			Auth: api.Public, Read: fsm.Stale, Shared: true,
		}),
		api.Get("/readiness", a.readiness, api.Spec{
			Summary: "What this node knows of its readiness", Description: "A node that is not ready answers the same body with 503.",
			Auth: api.Public, Read: fsm.Stale,
		}),
	}
}

type health struct {
	Status string `json:"status"`
}

func alive(c *api.Call, _ api.Empty) (health, error) {
	return health{"ok"}, c.Read(func(*store.View) error { return nil })
}

const ready, notReady = "ready", "not_ready"

type readiness struct {
	Status string  `json:"status" validate:"oneof=ready not_ready"`
	Policy int64   `json:"policy_version"`
	Checks []check `json:"checks"`
}

type check struct {
	Name    string `json:"name"`
	Status  string `json:"status" validate:"oneof=pass warn fail" doc:"What the policy does not require only warns"`
	Message string `json:"message"`
}

// StatusCode tells balancers.
func (r readiness) StatusCode() int {
	if r.Status != ready {
		return http.StatusServiceUnavailable
	}
	return http.StatusOK
}

func (a area) readiness(c *api.Call, _ api.Empty) (out readiness, err error) {
	faults := a.Faults()
	err = c.Read(func(v *store.View) error {
		out = judge(faults, machine(v, store.TimeOf(c.Time())), platform.Current(v))
		return nil
	})
	return out, err
}

// finding is what is wrong with a part, and what is said when nothing is.
type finding struct{ name, fault, fine string }

func machine(r store.Reader, now store.Time) finding {
	switch silent, configured := custody.Silent(r, now); {
	case configured == 0:
		return finding{platform.Machine, "", "no blockchain network is configured"}
	case len(silent) > 0:
		return finding{platform.Machine, "the blockchain scanner has sent no report in the last 10 minutes for " + strings.Join(silent, ", "), ""}
	}
	return finding{platform.Machine, "", "the blockchain scanner is reporting on every network"}
}

// judge holds what is wrong with a node against the policy.
func judge(f api.Faults, machine finding, s platform.State) readiness {
	out := readiness{Status: ready, Policy: s.Policy}
	required := append([]string{"storage", "raft"}, s.Required...)
	for _, part := range []finding{
		{"storage", f.Storage, "the state can be read"},
		{"raft", f.Raft, "this node keeps up with the log"},
		{platform.Disk, f.Disk, "every voting node has enough disk space"},
		{platform.Ledger, f.Ledger, "no scan of the ledger has found a fault"},
		{platform.Mail, f.Mail, "no mail is stuck"},
		machine,
	} {
		found := check{part.name, "warn", part.fault}
		switch {
		case part.fault == "":
			found.Status, found.Message = "pass", part.fine
		case slices.Contains(required, part.name):
			found.Status, out.Status = "fail", notReady
		}
		out.Checks = append(out.Checks, found)
	}
	return out
}
