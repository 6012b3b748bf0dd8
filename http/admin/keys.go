package admin

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/store"
)

func (a *area) keyRoutes() []api.Route {
	auth := api.Require(operator)
	return []api.Route{
		api.Get("/keys", a.keys, api.Spec{Summary: "Keys that wrap the data keys of people, the one in use last", Auth: auth}),
		a.keyNeedsRoute(),
		api.Post("/keys/rotate", a.rotateKeys, api.Spec{
			Summary: "Put the newest key of this node in use", Auth: auth, Rejections: identity.UseKeyVersion.Rejects.And(errKeyMissing),
		}),
	}
}

// KeyVersion is a key that wraps data keys, or did.
type KeyVersion struct {
	Number      uint32   `json:"number"`
	Fingerprint string   `json:"fingerprint"`
	Since       api.Time `json:"since"`
	Wraps       int64    `json:"wraps" doc:"Data keys that still need it"`
	Given       bool     `json:"given" doc:"This node has it"`
}

// KeyVersions lists them.
type KeyVersions struct {
	Versions []KeyVersion `json:"versions"`
	Newest   string       `json:"newest,omitempty" doc:"The fingerprint of the key that a rotation on this node would put in use"`
}

func (a *area) versionOf(v identity.KeyVersion) KeyVersion {
	return KeyVersion{v.Number, v.Fingerprint, api.Time(v.Since), v.Wraps, a.Personal.Given.Has(v.Fingerprint)}
}

func (a *area) keys(c *api.Call, _ api.Empty) (out KeyVersions, err error) {
	out.Versions, out.Newest = []KeyVersion{}, a.Personal.Given.Newest()
	err = c.Read(func(v *store.View) error {
		for _, version := range identity.KeyVersions(v) {
			out.Versions = append(out.Versions, a.versionOf(version))
		}
		return nil
	})
	return out, err
}

// errKeyMissing keeps members from losing sight of personal data.
var errKeyMissing = fsm.Reject(fsm.Conflict, "data_key_missing")

func (a *area) rotateKeys(c *api.Call, _ api.Empty) (KeyVersion, error) {
	newest := a.Personal.Given.Newest()
	var without []string
	for _, m := range a.Cluster.Peers(c).Members {
		if !slices.Contains(m.DataKeys, newest) { // or it does not answer
			without = append(without, m.ID)
		}
	}
	if len(without) > 0 {
		return KeyVersion{}, errKeyMissing.With(fsm.Text("name", strings.Join(without, ", ")))
	}
	done, err := identity.UseKeyVersion.Submit(c, a.Proposer, identity.NewVersion{Fingerprint: newest})
	return a.versionOf(done), err
}
