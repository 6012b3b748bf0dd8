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

type snapshotQuery struct {
	api.ExportQuery
	// Format begins with an underscore, so that a node of release 0.4 passes over it.
	Format int `query:"_format" doc:"The newest version whose files the caller unpacks"`
}

func (a *area) snapshot(c *api.Call, in snapshotQuery) (api.Archive, error) {
	a.note(c, "export", "snapshot of the ledger", nil)
	return api.Archive{Export: a.Export, Options: api.ExportOptions{Witnesses: in.Witnesses, ForRelease04: in.Format < 5}}, nil
}
