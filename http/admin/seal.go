package admin

import (
	"crypto/rand"
	"net/http"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/audit/seal"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/modules"
	"coffer/http/api"
	"coffer/store"
)

func (a *area) sealRoutes() []api.Route {
	auth := api.Require(operator)
	return []api.Route{
		api.Post("/audit/seal", a.sealBalances, api.Spec{Summary: "Commit all balances to the chain", Auth: auth, Rejections: seal.ClosePeriod.Rejects}),
		api.Post("/audit/erase", a.eraseOpenings, api.Spec{Summary: "Erase openings that a seal covers", Auth: auth, Rejections: seal.EraseOpenings.Rejects}),
		api.Post("/audit/rotate-salt", a.rotateSalt, api.Spec{
			Summary: "Go on under the newest salt of this node", Auth: auth, Rejections: seal.RotateSalt.Rejects.And(errSaltMissing),
		}),
	}
}

// errSaltMissing keeps members from stopping at a rotation.
var errSaltMissing = fsm.Reject(fsm.Conflict, "salt_missing")

var sealCodes = api.Codes{
	ledger.ErrUnfounded.Code: {Status: http.StatusServiceUnavailable, Message: "The cluster is not initialized yet. Try again when its first start has finished."},
	seal.ErrStale.Code:       {Status: http.StatusConflict, Message: "The balances were not sealed, because another seal (a hash chain entry that commits to all balances) was written in the meantime. If you still need a new one, run the command again."},
	seal.ErrNoEntry.Code:     {Status: http.StatusNotFound, Message: "Nothing was erased. An entry's id begins with vnx_, and a ledger's transaction shows it in its field entry. The hash chain has no entry with this id:"},
	ledger.ErrNoHold.Code:    {Message: "Nothing was erased, because no hold has this id:"},
	seal.ErrUnsealed.Code:    {Status: http.StatusConflict, Message: "Nothing was erased, because the balances must first be sealed (recorded in the hash chain) after this entry. Run coffer audit seal, and then try again."},
	seal.ErrNeeded.Code:      {Status: http.StatusConflict, Message: "Nothing was erased, because the content of an entry is still needed:"},
	seal.ErrSaltUsed.Code:    {Status: http.StatusConflict, Message: "The hash chain has already used the HMAC key with this id. Add a line 'next: KEY' with a new key to COFFER_HMAC_KEY on every node, restart the nodes, and try again."},
	errSaltMissing.Code:      {Status: http.StatusConflict, Message: "These nodes do not have the new HMAC key, or do not respond. Add the key to their COFFER_HMAC_KEY, restart them, and try again."},
}

// Sealed is an entry that commits to all balances.
type Sealed struct {
	Entry    string `json:"entry"`
	Size     uint64 `json:"size" doc:"The balances are those after so many entries"`
	Balances uint64 `json:"balances" doc:"How many are not zero"`
}

// Respond answers however long the seal has taken.
func (s Sealed) Respond(c *api.Call, w http.ResponseWriter) error { return api.Flow{}.Answer(c, w, s) }

func (a *area) sealBalances(c *api.Call, _ api.Empty) (Sealed, error) {
	var period seal.Period
	_, _ = rand.Read(period.Key[:]) // it never fails
	err := c.Read(func(v *store.View) error {
		period = seal.PeriodOf(v, period.Key, modules.All())
		return nil
	})
	if err != nil {
		return Sealed{}, err
	}
	c.Insist() // Reading a large ledger may have used up the time of the call.
	done, err := seal.ClosePeriod.Submit(c, a.Proposer, period)
	return Sealed{done.Entry, period.Size, period.Balances}, err
}

// Erasure names entries and holds by their ids, and accounts by their names in one ledger.
type Erasure struct {
	Entries  []string `json:"entries,omitempty" validate:"max=100,dive,max=100"`
	Holds    []string `json:"holds,omitempty" validate:"max=100,dive,max=100"`
	Ledger   string   `json:"ledger,omitempty" validate:"max=200"`
	Accounts []string `json:"accounts,omitempty" validate:"max=100,dive,max=200"`
}

// Check wants something to erase, and a ledger exactly for accounts.
func (e *Erasure) Check() *api.Violation {
	switch {
	case len(e.Entries)+len(e.Holds)+len(e.Accounts) == 0:
		return &api.Violation{Field: "entries", Reason: "must name an entry, unless holds or accounts are given"}
	case (e.Ledger == "") != (len(e.Accounts) == 0):
		return &api.Violation{Field: "ledger", Reason: "must be given together with accounts"}
	case slices.ContainsFunc(e.Accounts, func(name string) bool { return !book.IsName(name) }):
		return &api.Violation{Field: "accounts", Reason: "must be names of accounts, such as customers:ann"}
	}
	return nil
}

// Erased is the answer to an Erasure.
type Erased struct {
	Count    int64 `json:"erased" doc:"Without those that were erased before"`
	Holds    int64 `json:"holds,omitzero" doc:"That had a description or metadata"`
	Accounts int64 `json:"accounts,omitzero" doc:"Likewise"`
}

func (a *area) eraseOpenings(c *api.Call, in Erasure) (Erased, error) {
	done, err := seal.EraseOpenings.Submit(c, a.Proposer, seal.Erasure(in))
	return Erased(done), err
}

func describeErasure(e seal.Erasure) string {
	var parts []string
	if len(e.Entries) > 0 {
		parts = append(parts, "the content of the hash chain's entries "+strings.Join(e.Entries, ", "))
	}
	if len(e.Holds) > 0 {
		parts = append(parts, "the descriptions and metadata of the holds "+strings.Join(e.Holds, ", "))
	}
	if len(e.Accounts) > 0 {
		parts = append(parts, "the descriptions and metadata of the accounts "+strings.Join(e.Accounts, ", ")+" in the ledger "+e.Ledger)
	}
	return "permanently erase " + strings.Join(parts, ", and ")
}

// SaltRotated is the last entry under a salt.
type SaltRotated struct {
	Entry  string `json:"entry"`
	SaltID string `json:"saltId" doc:"Of the next entry"`
}

func (a *area) rotateSalt(c *api.Call, _ api.Empty) (SaltRotated, error) {
	if err := a.allHaveSalt(c, a.NewestSalt); err != nil {
		return SaltRotated{}, err
	}
	done, err := seal.RotateSalt.Submit(c, a.Proposer, seal.NextSalt{ID: a.NewestSalt})
	return SaltRotated{done.Entry, a.NewestSalt}, err
}

func (a *area) allHaveSalt(c *api.Call, id string) error {
	var without []string
	for _, m := range a.Cluster.Peers(c).Members {
		if !slices.Contains(m.Salts, id) {
			without = append(without, m.ID)
		}
	}
	if len(without) > 0 {
		return errSaltMissing.With(fsm.Text("name", strings.Join(without, ", ")))
	}
	return nil
}
