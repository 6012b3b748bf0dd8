package auth

import (
	"cmp"
	"crypto/rand"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/store"
)

func (a *area) loginRoutes() []api.Route {
	return []api.Route{
		guarded("/auth/login", a.login, api.Spec{
			Summary: "Check credentials, open a session", Description: "Who owes a code gets mfa_required with details.challenge_token, which holds for 5 minutes.",
			Auth: api.Public, Rejections: member.LogIn.Rejects.And(errChallenge),
		}),
		api.Post("/auth/refresh", a.refresh, api.Spec{
			Summary:     "Exchange the refresh token for a new pair",
			Description: "For 10 seconds the token before gets the same new one. Any older one ends the session.",
			Auth:        api.Public, NoDryRun: true, Rejections: member.Refresh.Rejects.And(errNobody, identity.ErrForbidden),
			Reads: []api.Parameter{{In: "cookie", Name: refreshCookie.name, Doc: "The refresh token of a browser. Over TLS the name begins with __Secure-."}},
		}),
	}
}

type tokens struct {
	Type      string  `json:"token_type" validate:"oneof=Bearer"`
	Access    string  `json:"access_token"`
	ExpiresIn int     `json:"expires_in" doc:"Seconds"`
	Refresh   string  `json:"refresh_token"`
	Session   session `json:"session"`
	User      User    `json:"user"`
}

// signIn submits a command about a user, and answers its session with tokens and cookies.
// Keys are fetched first: once a refresh token is replaced, nothing may lose the new one.
func signIn[In any](a *area, c *api.Call, user store.ID, command fsm.Command[In, member.SignedIn], in In) (out tokens, err error) {
	hashes, err := a.Personal.TokenHashes(c)
	if err != nil {
		return out, err
	}
	key, err := a.Personal.Of(c, user)
	if err != nil {
		return out, err
	}
	c.SetFrom(key.Seal)
	done, err := command.Submit(c, a.Proposer, in)
	if err != nil {
		return out, err
	}
	if done.Nonce != 0 {
		return out, errChallenge.With(fsm.Text("challenge_token", auth.Challenge.Sign(hashes, user, uint64(done.Nonce))))
	}
	m, s := done.Member, done.Session
	access, err := a.tokens.Issue(auth.Claims{Subject: string(user), Role: m.Role, Session: string(s.ID), ID: rand.Text(), Issued: c.Time()})
	if err != nil {
		return out, err
	}
	out = tokens{
		Type: "Bearer", Access: access, ExpiresIn: int(accessLife / time.Second), Refresh: auth.RefreshToken(hashes, s),
		Session: showSession(s, string(s.ID), key.Text), User: ShowUser(m, key.Text),
	}
	seconds := int((m.Lease().Longest - max(0, int64(s.RefreshedAt-s.CreatedAt))) / store.Second)
	accessCookie.set(c, out.Access, seconds)
	refreshCookie.set(c, out.Refresh, seconds)
	return out, nil
}

type loginRequest struct {
	Email    string `json:"email" validate:"required,max=254" mod:"mail"`
	Password string `json:"password" validate:"required,max=200" mod:"nfkc"`
	Code     string `json:"otp,omitempty" validate:"max=64" mod:"trim" doc:"Six digits of the second factor"`
	Recovery string `json:"recovery_code,omitempty" validate:"max=64" mod:"trim"`
}

// Check refuses two codes.
func (r *loginRequest) Check() *api.Violation { return oneCode(r.Code, r.Recovery) }

func (a *area) login(c *api.Call, in loginRequest) (tokens, error) {
	proof, err := a.door.Prove(c, auth.Try{Address: in.Email, Password: in.Password, Code: cmp.Or(in.Code, in.Recovery), Action: "login.failed"})
	if err != nil {
		return tokens{}, err
	}
	return signIn(a, c, proof.User, member.LogIn, identity.Login{User: proof.User, Version: proof.Version, Attempt: proof.Attempt, Code: proof.Code})
}

type refreshRequest struct {
	Token string `json:"refresh_token,omitempty" validate:"max=4096" doc:"Default: the cookie"`
}

// refresh clears no cookie when it refuses: another tab may just have signed in.
func (a *area) refresh(c *api.Call, in refreshRequest) (tokens, error) {
	token, user, err := a.readRefresh(c, in.Token)
	if err != nil {
		return tokens{}, err
	}
	return signIn(a, c, user, member.Refresh, token)
}

// readRefresh verifies a refresh token, or for "" the cookie, and finds the user of its live session.
func (a *area) readRefresh(c *api.Call, text string) (t identity.RefreshToken, user store.ID, err error) {
	if text == "" {
		if text, err = a.cookie(c.Request(), refreshCookie); text == "" {
			return t, "", cmp.Or[error](err, errNobody)
		}
	}
	if t.Session, t.Refreshes, err = a.readTicket(c, auth.Refresh, text); err != nil {
		return t, "", err
	}
	err = c.Read(func(v *store.View) error {
		s, known := identity.FindSession(v, c.Actor().Tenant, t.Session)
		if user = s.User; !known || s.RevokedAt != 0 {
			return identity.ErrAuthRequired
		}
		return nil
	})
	return t, user, err
}

// readTicket answers a forged token like one that has ended.
func (a *area) readTicket(c *api.Call, kind auth.Ticket, text string) (store.ID, uint64, error) {
	hashes, err := a.Personal.TokenHashes(c)
	if err != nil {
		return "", 0, err
	}
	id, number, ours := kind.Read(hashes, text)
	if !ours {
		return "", 0, identity.ErrAuthRequired
	}
	return id, number, nil
}
