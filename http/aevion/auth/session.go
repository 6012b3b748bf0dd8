package auth

import (
	"encoding/json/jsontext"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/store"
)

func (a *Area) sessionRoutes() []api.Route {
	return []api.Route{
		api.Get("/sessions", a.sessions, api.Spec{Summary: "Own sessions, newest first", Auth: api.Bearer}),
		api.Delete("/sessions/{id}", a.revoke, api.Spec{
			Summary: "Revoke one own session", Auth: api.Bearer,
			Rejections: identity.RevokeSession.Rejects, NotFound: identity.ErrNoSession, Unknown: api.AcceptUnknown,
		}),
		// The session that asks is open, so there is nothing else to refuse.
		api.Post("/logout", a.logout, api.Spec{Summary: "Revoke the current session", Auth: api.Bearer, Unknown: api.AcceptUnknown}),
		api.Post("/logout-all", a.logoutAll, api.Spec{
			Summary: "Revoke all other sessions", Auth: api.Bearer, Rejections: identity.RevokeOthers.Rejects, Unknown: api.AcceptUnknown,
		}),
		api.Get("/whoami-strict", a.whoami, api.Spec{Summary: "Server-confirmed session check", Auth: api.Bearer}),
		api.Get("/me/audit", a.audit, api.Spec{Summary: "Own security audit trail", Auth: api.Bearer}),
	}
}

type sessionView struct {
	ID           store.ID `json:"id"`
	CreatedAt    api.Time `json:"createdAt"`
	LastActiveAt api.Time `json:"lastActiveAt"`
	IP           string   `json:"ip"`
	UserAgent    string   `json:"userAgent"`
	RevokedAt    api.Time `json:"revokedAt" nullable:"true"`
	IsCurrent    bool     `json:"isCurrent"`
}

type sessionsResponse struct {
	Current string        `json:"currentSessionId"`
	Items   []sessionView `json:"items"`
	Next    api.Cursor    `json:"nextCursor,omitzero"`
}

func (a *Area) sessions(c *api.Call, in wire.ShortPage) (sessionsResponse, error) {
	out := sessionsResponse{Current: c.Actor().Session, Items: []sessionView{}}
	err := c.Read(func(v *store.View) error {
		own := a.Personal.In(v)
		page, next := store.Collect(identity.SessionsAfter(v, c.Actor().Tenant, store.ID(c.Actor().ID), in.Cursor.Store()), in.Limit)
		out.Next = api.Cursor(next)
		for _, s := range page {
			address, program := own.From(s.From)
			out.Items = append(out.Items, sessionView{
				ID: s.ID, CreatedAt: api.Time(s.CreatedAt), LastActiveAt: api.Time(s.LastActive),
				IP: address, UserAgent: program, RevokedAt: api.Time(s.RevokedAt), IsCurrent: string(s.ID) == out.Current,
			})
		}
		return nil
	})
	c.SetHeader("Cache-Control", "no-store")
	return out, err
}

type sessionRequest struct {
	ID store.ID `path:"id" validate:"id"`
}

type revokeResponse struct {
	ID      store.ID `json:"id"`
	Revoked bool     `json:"revoked"`
}

func (a *Area) revoke(c *api.Call, in sessionRequest) (revokeResponse, error) {
	_, err := identity.RevokeSession.Submit(c, a.Proposer, identity.EndSession{Session: in.ID, Action: "session.revoke"})
	return revokeResponse{ID: in.ID, Revoked: true}, err
}

type okResponse struct {
	OK bool `json:"ok"`
}

func (a *Area) logout(c *api.Call, _ api.Empty) (okResponse, error) {
	current := store.ID(c.Actor().Session)
	_, err := identity.RevokeSession.Submit(c, a.Proposer, identity.EndSession{Session: current, Action: "logout"})
	return okResponse{OK: true}, err
}

type logoutAllResponse struct {
	OK      bool  `json:"ok"`
	Revoked int64 `json:"revokedCount"`
}

func (a *Area) logoutAll(c *api.Call, _ api.Empty) (logoutAllResponse, error) {
	done, err := identity.RevokeOthers.Submit(c, a.Proposer, fsm.Nothing{})
	return logoutAllResponse{OK: true, Revoked: done.Count}, err
}

type whoamiResponse struct {
	Subject string `json:"sub"`
	Email   string `json:"email"`
	Role    string `json:"role"`
	Session string `json:"sid"`
	Legacy  bool   `json:"legacy"`
}

func (a *Area) whoami(c *api.Call, _ api.Empty) (out whoamiResponse, err error) {
	err = c.Read(func(v *store.View) error {
		u, _ := identity.Get(v, c.Actor().Tenant, store.ID(c.Actor().ID))
		out = whoamiResponse{Subject: c.Actor().ID, Email: a.Personal.In(v).Text(u.Address), Role: wire.RoleUser, Session: c.Actor().Session}
		return nil
	})
	return out, err
}

type auditView struct {
	ID        store.ID       `json:"id"`
	Action    string         `json:"action"`
	IP        string         `json:"ip"`
	UserAgent string         `json:"userAgent"`
	Metadata  jsontext.Value `json:"metadata" validate:"object"`
	At        api.Time       `json:"at"`
}

type auditResponse struct {
	Total int64       `json:"total"`
	Items []auditView `json:"items"`
	Next  api.Cursor  `json:"nextCursor,omitzero"`
}

func (a *Area) audit(c *api.Call, in wire.Page) (auditResponse, error) {
	behind, err := in.Behind()
	if err != nil {
		return auditResponse{}, err
	}
	out := auditResponse{Items: []auditView{}}
	err = c.Read(func(v *store.View) error {
		tenant, user := c.Actor().Tenant, store.ID(c.Actor().ID)
		out.Total = int64(identity.AuditCount(v, tenant, identity.AuthTrail, user))
		own := a.Personal.In(v)
		var last uint64
		for number, row := range identity.AuditOf(v, tenant, identity.AuthTrail, user, behind) {
			if len(out.Items) == in.Limit {
				out.Next = wire.CursorBehind(last)
				break
			}
			last = number
			metadata, err := binding.AppendJSON(nil, wire.Members(row.Details))
			if err != nil {
				return err
			}
			address, program := own.From(row.From)
			out.Items = append(out.Items, auditView{
				ID: row.ID, Action: row.Action, IP: a.pii.Mask(address), UserAgent: program, Metadata: metadata, At: api.Time(row.At),
			})
		}
		return nil
	})
	return out, err
}

func healthRoutes() []api.Route {
	return []api.Route{
		api.Get("/health", health, api.Spec{
			Summary: "Liveness of the auth module", Description: wire.HealthNote, Auth: api.Public, Read: fsm.Stale,
		}),
	}
}

func health(c *api.Call, _ api.Empty) (wire.Health, error) {
	h, err := wire.Alive(c, "auth", wire.Readable)
	return h.Health, err
}
