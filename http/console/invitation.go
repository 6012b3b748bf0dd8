package console

import (
	"context"
	"crypto/rand"
	"net/http"
	"sync/atomic"

	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/secret"
	"coffer/store"
)

// Inviter is the operator who grants the roles of an Invitation.
const Inviter = "coffer dev"

// Invitation signs a developer in once, with every role.
type Invitation struct {
	token string
	used  atomic.Bool
	grant func(ctx context.Context, user store.ID, role string) error
}

// NewInvitation draws a link. The console grants no role: its node does.
func NewInvitation(grant func(ctx context.Context, user store.ID, role string) error) *Invitation {
	return &Invitation{token: rand.Text(), grant: grant}
}

// Path is the link, without the address of the node.
func (i *Invitation) Path() string { return Path("enter") + "?token=" + i.token }

var developersWay = Notice{Title: "The link in your terminal opens the console", Text: Text("%v prints one at each start. It signs you in once, as administrator.", Mono("coffer dev"))}

func invitationPage() Page {
	return Page{Path: "/enter", Title: "Sign in", Public: true, Serve: accept}
}

func accept(v *Visit) (api.Responder, error) {
	i := v.console.Invitation
	switch {
	case i == nil || v.Request.Method != http.MethodGet:
		return nil, ErrNotFound
	case len(v.roles) == len(everyRole()):
		return Redirect(Prefix), nil
	case !secret.Equal(v.Param("token"), i.token) || i.used.Swap(true):
		return v.Done(Path("sign-in"), "<b>This link was used, or is from an earlier start.</b>"), nil
	}
	done, err := v.signInDeveloper()
	if err != nil {
		i.used.Store(false)
		return v.Answer(refusalOf(err).Answer.Status, Content{Door: true, Headline: "Not signed in", Blocks: []Block{v.Explain(err)}}), nil
	}
	return v.enter(done.session()), nil
}

// signInDeveloper opens a session of an account whose password nobody is told.
func (v *Visit) signInDeveloper() (done loggedIn, err error) {
	account := map[string]any{"email": "developer@console.invalid", "password": v.console.keys.Hash("console developer"), "name": "Developer"}
	err = v.Send(Post("/api/auth/register", account), &done)
	if err != nil && refusalOf(err).Problem.Code == identity.ErrEmailTaken.Code {
		err = v.Send(Post("/api/auth/login", account), &done)
	}
	for _, role := range everyRole() {
		if err == nil {
			err = v.console.Invitation.grant(v.Call, store.ID(done.User.ID), role)
		}
	}
	return done, err
}
