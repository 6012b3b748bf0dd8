package chainlog

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/store"
)

// SnapshotRoute lets an auditor with a credential download all ledgers. Each download goes into the audit log.
func SnapshotRoute(export api.Exporter, credential api.Auth) api.Route {
	snapshot := func(c *api.Call, in api.ExportQuery) (api.Archive, error) {
		err := c.Read(func(*store.View) error { return nil }) // This checks session and role in the newest state.
		return api.Archive{Export: export, Options: api.ExportOptions(in)}, err
	}
	return api.Get("/snapshot", snapshot, api.Spec{
		Summary:     "The whole ledger as files",
		Description: "A tar archive for `coffer verify snapshot`: checkpoint, tiles, openings, balances and, last, the signed manifest.",
		Auth:        credential, Roles: []string{identity.Auditor}, Audited: true,
		Media: []string{api.TarMedia}, Rejections: fsm.Rejections{api.ErrUnsigned},
		Words: api.Codes{
			api.CodeForbidden:    {Status: http.StatusForbidden, Message: "Only an auditor can download the snapshot."},
			api.ErrUnsigned.Code: {Status: http.StatusConflict, Message: "No such snapshot can be signed now."},
		},
	})
}
