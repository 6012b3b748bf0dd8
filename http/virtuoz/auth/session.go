package auth

import (
	"bytes"
	"encoding/binary"
	"iter"
	"net/http"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

func (a *area) sessionRoutes() []api.Route {
	return []api.Route{
		api.Get("/auth/sessions", a.sessions, api.Spec{Summary: "Show the caller's live sessions", Auth: wire.User}),
		api.Post("/auth/sessions/{session_id}/revoke", a.revoke, api.Spec{
			Summary: "Close one of the caller's sessions", Auth: wire.User, Rejections: member.EndSession.Rejects, Unknown: api.AcceptUnknown,
		}),
	}
}

type session struct {
	ID          store.ID  `json:"session_id"`
	Current     bool      `json:"current"`
	CreatedAt   api.Time  `json:"created_at"`
	RefreshedAt api.Time  `json:"refreshed_at"`
	ExpiresAt   api.Time  `json:"expires_at"`
	IP          *string   `json:"ip"`
	Agent       *string   `json:"user_agent"`
	FactorAt    *api.Time `json:"mfa_at"`
}

func showSession(s identity.Session, current string, text func(string) string) session {
	ip, agent, _ := strings.Cut(text(s.From), " ")
	return session{
		ID: s.ID, Current: string(s.ID) == current, CreatedAt: api.Time(s.CreatedAt), RefreshedAt: api.Time(s.RefreshedAt),
		ExpiresAt: api.Time(s.ExpiresAt), IP: wire.Text(ip), Agent: wire.Text(agent), FactorAt: wire.Time(s.FactorAt),
	}
}

func (a *area) sessions(c *api.Call, in wire.Page) (out wire.List[session], err error) {
	err = c.Read(func(v *store.View) error {
		text := a.Personal.In(v).Text
		out = wire.ListOf(live(c, v, in.Cursor), in, func(s identity.Session) session { return showSession(s, c.Actor().Session, text) })
		return nil
	})
	return out, err
}

// live visits the caller's live sessions behind a cursor. There are identity.MaxSessions at most.
func live(c *api.Call, v *store.View, after api.Cursor) iter.Seq2[store.Cursor, identity.Session] {
	return func(yield func(store.Cursor, identity.Session) bool) {
		for s := range identity.Sessions(v, c.Actor().Tenant, store.ID(c.Actor().ID)) {
			at := binary.BigEndian.AppendUint64(nil, ^uint64(s.CreatedAt))
			if s.Live(store.TimeOf(c.Time())) && bytes.Compare(at, after) > 0 && !yield(at, s) {
				return
			}
		}
	}
}

type revokeRequest struct {
	ID store.ID `path:"session_id" validate:"id"`
}

func (a *area) revoke(c *api.Call, in revokeRequest) (session, error) {
	key, err := a.Personal.Of(c, store.ID(c.Actor().ID))
	if err != nil {
		return session{}, err
	}
	s, err := member.EndSession.Submit(c, a.Proposer, identity.EndSession{Session: in.ID, Action: "session.revoke"})
	return showSession(s, c.Actor().Session, key.Text), err
}

// logoutRoutes take no idempotency key: a replay in a new session would leave that one open.
func (a *area) logoutRoutes() []api.Route {
	return []api.Route{
		api.Post("/auth/logout", a.logout, api.Spec{
			Summary: "Close the caller's session", Description: "The refresh cookie will do.", Auth: wire.User.OrNobody(), Status: http.StatusNoContent,
			Unknown: api.AcceptUnknown,
		}),
		api.Post("/auth/logout-all", a.logoutAll, api.Spec{Summary: "Close every session of the caller", Auth: wire.User, Unknown: api.AcceptUnknown}),
	}
}

func (a *area) logout(c *api.Call, _ api.Empty) (api.Empty, error) {
	id, err := a.currentSession(c)
	if err == nil {
		_, err = member.EndSession.Submit(c, a.Proposer, identity.EndSession{Session: id, Action: "logout"})
	}
	if err == nil || identity.ErrAuthRequired.Is(err) {
		clearCookies(c)
	}
	return api.Empty{}, err
}

// currentSession is that of the access token, else that of the refresh cookie.
func (a *area) currentSession(c *api.Call) (store.ID, error) {
	if c.Actor().Kind == fsm.User {
		return store.ID(c.Actor().Session), nil
	}
	token, _, err := a.readRefresh(c, "")
	if errNobody.Is(err) {
		err = a.whyNobody(c)
	}
	return token.Session, err
}

type loggedOut struct {
	Sessions int64 `json:"revoked_sessions"`
}

func (a *area) logoutAll(c *api.Call, _ api.Empty) (loggedOut, error) {
	done, err := member.EndSessions.Submit(c, a.Proposer, fsm.Nothing{})
	if err == nil {
		clearCookies(c)
	}
	return loggedOut{done.Count}, err
}
