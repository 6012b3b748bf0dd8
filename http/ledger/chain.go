package ledger

import (
	"coffer/http/api"
	"coffer/http/chainlog"
)

// chainPart serves the checkpoint and its proofs to everybody. All APIs share one hash chain, so
// these routes stay when COFFER_SURFACES leaves the ledger API out.
func chainPart(s api.Services) api.Area {
	operations := map[string]string{
		"/checkpoint": "getCheckpoint", "/tile/{path...}": "getTile", "/consistency": "getConsistencyProof", "/entries/{id}/proof": "getEntryProof",
	}
	a := part("chain")
	a.AlwaysOn = true
	a.Routes = chainlog.Routes(s, chainlog.Strangers)
	for i := range a.Routes {
		a.Routes[i].Spec.Operation = operations[a.Routes[i].Pattern]
	}
	return a
}
