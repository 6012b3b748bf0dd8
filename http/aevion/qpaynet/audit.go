package qpaynet

import (
	"cmp"
	"encoding/json/jsontext"
	"iter"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/store"
)

func (a *Area) auditRoutes() []api.Route {
	return []api.Route{
		api.Get("/me/audit", a.ownAudit, api.Spec{
			Summary: "What was done to the caller's money and wallets, newest first", Auth: api.Bearer, Codes: []string{api.CodeInvalidCursor},
		}),
		api.Get("/admin/audit", a.audit, api.Spec{
			Summary: "What was done to money, wallets and users, newest first", Auth: api.Bearer, Roles: administrators, Codes: []string{api.CodeInvalidCursor},
			Description: "A call examines at most 20,000 rows, so a page may be short and still carry nextCursor. " +
				"Rows name people by id, but owner also takes an e-mail address. If QPAYNET_PII_SALT is set, an IP address is shown as pii: and the " +
				"first 16 hex digits of its HMAC-SHA-256. The same holds for /api/qpaynet/me/audit and /api/auth/me/audit.",
		}),
	}
}

type auditRequest struct {
	wire.Page
	Action string `query:"action" validate:"max=40" doc:"Such as wallet_frozen"`
	Owner  string `query:"owner" mod:"trim,lower" validate:"max=254" doc:"Id or e-mail of whom it was done to"`
}

type auditView struct {
	ID        store.ID       `json:"id"`
	OwnerID   store.ID       `json:"ownerId"`
	ActorID   store.ID       `json:"actorId"`
	Action    string         `json:"action"`
	Details   jsontext.Value `json:"details" validate:"object"`
	IP        string         `json:"ip"`
	UserAgent string         `json:"userAgent"`
	CreatedAt api.Time       `json:"createdAt"`
}

func (a *Area) auditOf(row *identity.AuditRow, people *personal.Reader) (auditView, error) {
	view := auditView{ID: row.ID, OwnerID: row.User, ActorID: cmp.Or(row.Actor, row.User), Action: row.Action, CreatedAt: api.Time(row.At)}
	view.IP, view.UserAgent = people.From(row.From)
	view.IP = a.pii.Mask(view.IP)
	details := make(wire.Members, 0, len(row.Details))
	for _, d := range row.Details {
		if d.IsText {
			d = fsm.Text(d.Name, people.Text(d.Text))
		}
		details = append(details, d)
	}
	var err error
	view.Details, err = binding.AppendJSON(nil, details)
	return view, err
}

type auditResponse struct {
	Items []auditView `json:"items"`
	Next  api.Cursor  `json:"nextCursor,omitzero"`
}

func (a *Area) audit(c *api.Call, in auditRequest) (auditResponse, error) {
	out := auditResponse{Items: []auditView{}}
	behind, err := in.Behind()
	if err != nil {
		return out, err
	}
	owner, err := a.Personal.Hash(c, personal.Mail, in.Owner)
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		people, searched, last := a.Personal.In(v), 0, uint64(0)
		for number, row := range a.auditRows(v, c.Actor().Tenant, store.ID(in.Owner), owner, behind) {
			if len(out.Items) == in.Limit || searched == maxSearched {
				out.Next = wire.CursorBehind(last)
				break
			}
			searched, last = searched+1, number
			if row.ID == "" || in.Action != "" && row.Action != in.Action || tellsOfCase(v, c.Actor().Tenant, &row) {
				continue
			}
			view, err := a.auditOf(&row, people)
			if err != nil {
				return err
			}
			out.Items = append(out.Items, view)
		}
		c.Examined(searched)
		return nil
	})
	return out, err
}

// tellsOfCase reports whether a row is about a wish to decide a case of screening. Only those who see the case may know of it.
func tellsOfCase(v *store.View, tenant string, row *identity.AuditRow) bool {
	for _, d := range row.Details {
		if d.Name == "approvalId" {
			w, _ := approval.Get(v, tenant, store.ID(d.Text))
			return w.Act.Command == screening.Decide.Name
		}
	}
	return false
}

// auditRows are those of one user, named by an id or the hash of an address, or of
// everybody.
func (a *Area) auditRows(v *store.View, tenant string, owner store.ID, email string, behind uint64) iter.Seq2[uint64, identity.AuditRow] {
	if owner == "" {
		return identity.AuditRows(v, tenant, identity.MoneyTrail, behind)
	}
	if u, known := identity.ByEmail(v, tenant, email); known {
		owner = u.ID
	}
	return identity.AuditOf(v, tenant, identity.MoneyTrail, owner, behind)
}

type ownAuditView struct {
	ID        store.ID       `json:"id"`
	Action    string         `json:"action"`
	Details   jsontext.Value `json:"details" validate:"object"`
	IP        string         `json:"ip"`
	UserAgent string         `json:"userAgent"`
	CreatedAt api.Time       `json:"createdAt"`
}

type ownAuditResponse struct {
	Events []ownAuditView `json:"events"`
	Next   api.Cursor     `json:"nextCursor,omitzero"`
}

// ownAudit shows the caller's trail. Where an administrator has acted from is not theirs
// to know.
func (a *Area) ownAudit(c *api.Call, in wire.Page) (ownAuditResponse, error) {
	out := ownAuditResponse{Events: []ownAuditView{}}
	behind, err := in.Behind()
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		people, last := a.Personal.In(v), uint64(0)
		for number, row := range identity.AuditOf(v, c.Actor().Tenant, identity.MoneyTrail, user(c), behind) {
			if len(out.Events) == in.Limit {
				out.Next = wire.CursorBehind(last)
				break
			}
			last = number
			if row.Actor != "" && row.Actor != row.User {
				row.From = ""
			}
			view, err := a.auditOf(&row, people)
			if err != nil {
				return err
			}
			out.Events = append(out.Events, ownAuditView{view.ID, view.Action, view.Details, view.IP, view.UserAgent, view.CreatedAt})
		}
		return nil
	})
	return out, err
}
