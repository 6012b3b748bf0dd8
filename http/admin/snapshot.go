package admin

import (
	"coffer/fsm"
	"coffer/http/api"
)

func (a *area) snapshotRoute() api.Route {
	return api.Get("/snapshot", a.snapshot, api.Spec{
		Summary: "The ledger as files for an auditor", Auth: api.Require(operator),
		Media: []string{api.TarMedia}, Rejections: fsm.Rejections{api.ErrUnsigned},
	})
}

func (a *area) snapshot(c *api.Call, in api.ExportQuery) (api.Archive, error) {
	a.note(c, "export", "snapshot of the ledger", nil)
	return api.Archive{Export: a.Export, Options: api.ExportOptions(in)}, nil
}
