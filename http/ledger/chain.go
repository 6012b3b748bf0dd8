package ledger

import (
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/chainlog"
)

const snapshotScheme = "snapshotToken"

// chainPart returns the route group that serves the checkpoint and its proofs, and snapshots to auditors. All APIs
// share one hash chain, so these routes are served even when COFFER_SURFACES switches the ledger API off.
func chainPart(s api.Services) api.Area {
	operations := map[string]string{
		"/checkpoint": "getCheckpoint", "/tile/{path...}": "getTile", "/consistency": "getConsistencyProof", "/entries/{id}/proof": "getEntryProof",
	}
	a := part("chain")
	a.AlwaysOn = true
	a.Routes = chainlog.Routes(s, chainlog.Strangers(api.PublicOr(book.Read, scheme, snapshotScheme)))
	for i := range a.Routes {
		a.Routes[i].Spec.Operation = operations[a.Routes[i].Pattern]
	}
	snapshot := chainlog.SnapshotRoute(s.Export, api.Require(snapshotScheme))
	snapshot.Spec.Operation = "getSnapshot"
	snapshot.Spec.Words[api.CodeAuthRequired] = api.Answer{Code: "unauthorized", Message: "Send an auditor's token as Authorization: Bearer st.… You can get one on the console's page Hash chain."}
	a.Routes = append(a.Routes, snapshot)
	return a
}
