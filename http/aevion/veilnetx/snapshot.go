package veilnetx

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) snapshotRoute() api.Route {
	return api.Get("/snapshot", a.snapshot, api.Spec{
		Summary:     "The whole ledger as files",
		Description: "A tar archive for `coffer verify snapshot`: checkpoint, tiles, openings, balances and, last, the signed manifest.",
		Auth:        api.Bearer, Roles: []string{identity.Auditor}, Audited: true,
		Media: []string{api.TarMedia}, Rejections: fsm.Rejections{api.ErrUnsigned},
		Words: api.Codes{
			api.CodeForbidden:    {Status: http.StatusForbidden, Message: "This needs an auditor."},
			api.ErrUnsigned.Code: {Status: http.StatusConflict, Message: "No such snapshot can be signed now."},
		},
	})
}

func (a *Area) snapshot(c *api.Call, in api.ExportQuery) (api.Archive, error) {
	err := c.Read(func(*store.View) error { return nil }) // which checks session and role in the newest state
	return api.Archive{Export: a.Export, Witnesses: in.Witnesses}, err
}
