package admin

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/auditlog"
	"coffer/store"
)

// AuditLines is one page of the audit log, written as sentences, newest first.
type AuditLines struct {
	Lines []auditlog.Row `json:"lines"`
	Next  string         `json:"next,omitempty" doc:"The value of below for the next part. A part may be empty and yet have one"`
	// Incomplete is set on the page where an unreadable archive file cuts off the actions of staff from before version 3.
	Incomplete bool `json:"incomplete,omitzero" doc:"Older acts of staff are in an archive that this node cannot read"`
}

// AuditFilter is the query that selects lines of the audit log.
type AuditFilter struct {
	Source string `query:"source" validate:"omitempty,oneof=staff operators provider"`
	Person string `query:"person" validate:"max=300" doc:"An id, an operator's name or account, a user's e-mail address or a part of their name"`
	Act    string `query:"act" validate:"max=300" doc:"A kind of acts such as money, or a command such as wallet.freeze"`
	Words  string `query:"words" validate:"max=300" doc:"Words or ids that a line must all have"`
	From   string `query:"from" doc:"The first day in UTC"`
	To     string `query:"to" doc:"The last day in UTC"`
	Below  string `query:"below" validate:"max=50" doc:"The member next of the part before"`
	Limit  int    `query:"limit" clamp:"100,1000"`
}

func (a *area) auditLinesRoute() api.Route {
	return api.Get("/audit/lines", a.auditLines, api.Spec{Summary: "The audit log in sentences, newest first", Auth: api.Require(operator)})
}

func (a *area) auditLines(c *api.Call, in AuditFilter) (out AuditLines, err error) {
	filter, err := in.read()
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		reader := auditReader(v, a.Personal.In(v))
		reader.Pseudonym = a.Services.Pseudonym
		page := reader.Read(filter, in.Below, in.Limit)
		out = AuditLines{Lines: []auditlog.Row{}, Next: page.Next, Incomplete: page.Unreadable != nil}
		for _, line := range page.Lines {
			out.Lines = append(out.Lines, line.Row())
		}
		return nil
	})
	return out, err
}

func (in *AuditFilter) read() (auditlog.Filter, error) {
	const noDate = "must be a date such as 2026-11-30, from 1971 on"
	f := auditlog.Filter{Source: in.Source, Person: in.Person, Act: in.Act, Words: in.Words}
	first, hasFirst := ledger.ParseDay(in.From)
	last, hasLast := ledger.ParseDay(in.To)
	switch {
	case !auditlog.IsAct(in.Act):
		return f, api.Invalid("act", "must be a category of actions such as money, or a command such as wallet.freeze")
	case !hasFirst && in.From != "":
		return f, api.Invalid("from", noDate)
	case !hasLast && in.To != "":
		return f, api.Invalid("to", noDate)
	case hasLast && last < first:
		return f, api.Invalid("to", "must not be before from")
	}
	f.Since = store.Time(int64(first) * store.Day)
	if hasLast {
		f.Until = store.Time(int64(last+1)*store.Day - 1)
	}
	return f, nil
}

// auditReader returns an auditlog.Reader for operators, who may see every line. The lines identify users by name or id, and
// never by their e-mail address.
func auditReader(v *store.View, people *personal.Reader) *auditlog.Reader {
	return &auditlog.Reader{
		View:    v,
		Text:    func(_, stored string) string { return people.Text(stored) },
		Name:    func(u identity.User) string { return people.Text(u.Name) },
		Address: func(u identity.User) string { return people.Text(u.Address) },
	}
}
