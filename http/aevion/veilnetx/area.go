// Package veilnetx is the ledger area of the AEVION surface: the public chain of
// entries, its head and its verification, below /api/veilnetx-ledger.
package veilnetx

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
)

// Area answers /api/veilnetx-ledger and the legacy /api/veilnetx.
type Area struct {
	api.Services
	verifications verifications
}

// New makes the area and the one of the legacy paths.
func New(s api.Services) []api.Area {
	a := &Area{Services: s}
	routes := append(a.entryRoutes(), a.chainRoutes()...)
	routes = append(routes, a.logRoutes()...)
	area := func(name, prefix string, routes []api.Route) api.Area {
		return api.Area{
			Name: name, Prefix: prefix, Tag: "VeilNetX Ledger", Codes: codes, Routes: routes,
			Rejections: fsm.Rejections{identity.ErrAuthRequired},
		}
	}
	return []api.Area{
		area("veilnetx-ledger", "/api/veilnetx-ledger", routes),
		area("veilnetx", "/api/veilnetx", a.legacyRoutes()),
	}
}

var codes = api.Codes{
	"entry_not_found":    {Status: http.StatusNotFound, Message: "There is no such entry."},
	api.CodeForbidden:    {Status: http.StatusForbidden, Code: "not_admin", Message: "Only a QPayNet administrator can do this."},
	"tile_not_found":     {Status: http.StatusNotFound, Message: "The ledger's Merkle tree has no such tile (block of hashes). Check the path against the tree size in the latest checkpoint."},
	"tree_not_found":     {Status: http.StatusNotFound, Message: "The ledger's Merkle tree has fewer entries than the size that you asked for."},
	"checkpoint_pending": {Status: http.StatusConflict, Message: "The checkpoint (signed head of the ledger) that you asked for does not exist yet. Try again, or send wait=true. Waiting does not help if COFFER_LOG_KEY is not set on the node, or if you ask for more witnesses (outside co-signers) than the node has."},
	"module_reserved":    {Status: http.StatusForbidden, Message: "Only the platform can write entries for this module. Set module to external."},
	"invalid_module":     {Status: http.StatusBadRequest, Message: "The value of module is not known. Set module to external."},
	"invalid_kind":       {Status: http.StatusBadRequest, Message: "The value of kind is not one of the allowed entry kinds."},
	"invalid_currency":   {Status: http.StatusBadRequest, Message: "currency must be three letters."},
	"meta_too_large":     {Status: http.StatusBadRequest, Message: "meta is larger than 4096 bytes."},
	"ledger_not_founded": {Status: http.StatusServiceUnavailable, Code: "unavailable", Message: "The ledger is not initialized yet. Try again later."},
}
