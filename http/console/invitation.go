package console

import (
	"context"
	"crypto/rand"
	"net/http"
	"sync"
	"sync/atomic"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

// Inviter is the operator who grants the roles of an Invitation.
const Inviter = "coffer dev"

// Invitation signs a developer in once: with every role of the main console, and as
// administrator of each branch whose API is on.
type Invitation struct {
	token string
	used  atomic.Bool
	grant Grant

	guests sync.Map // Guest, by the SHA-256 of its token
}

// Grant gives a user a role, and lets them sign in without having read a mail.
type Grant func(ctx context.Context, user identity.Subject, role string) error

// NewInvitation draws a link. The console grants no role: its node does.
func NewInvitation(grant Grant) *Invitation {
	return &Invitation{token: rand.Text(), grant: grant}
}

// Path is the link, without the address of the node.
func (i *Invitation) Path() string { return Path("enter") + "?token=" + i.token }

var developersWay = Notice{Title: "The link in your terminal opens the console", Text: Text("%v prints a sign-in link each time it starts. The link works once, and signs you in as an administrator.", Mono("coffer dev"))}

func invitationPage() Page {
	return Page{Path: "/enter", Title: "Sign in", Public: true, Serve: accept}
}

func accept(v *Visit) (api.Responder, error) {
	i := v.console.Invitation
	switch {
	case i == nil || v.Request.Method != http.MethodGet:
		return nil, ErrNotFound
	case i.guestOf(v.Param("token")) != nil:
		return v.admit(i.guestOf(v.Param("token"))), nil
	case secret.Equal(v.Param("token"), i.token) && !i.used.Swap(true):
	case len(v.roles) == len(identity.RoleNames(mainTenant)):
		return Redirect(Prefix), nil
	default:
		return v.Done(Path("sign-in"), "<b>This link was used already, or is from an earlier start.</b> For a new link, restart coffer dev."), nil
	}
	done, err := v.signInDeveloper()
	if err != nil {
		i.used.Store(false)
		return v.Answer(refusalOf(err).Answer.Status, Content{Door: true, Headline: "Not signed in", Blocks: []Block{v.Explain(err)}}), nil
	}
	sessions := map[string]Session{mainTenant: done.session()}
	for _, b := range v.console.servedBranches() {
		if s, err := v.at(b).signInAdministrator(); err != nil {
			v.console.Logger.Warn("the developer's link does not open a console", "console", b.tenant, "err", err)
		} else {
			sessions[b.tenant] = s
		}
	}
	return v.enterAll(sessions, sessionLife, Prefix), nil
}

const developerAddress = "developer@console.invalid"

// developerPassword is one that nobody is told.
func (c *Console) developerPassword() string { return c.keys.Hash("console developer") }

// signInDeveloper opens a session of the main console.
func (v *Visit) signInDeveloper() (done loggedIn, err error) {
	account := map[string]any{"email": developerAddress, "password": v.console.developerPassword(), "name": "Developer"}
	err = v.Send(Post("/api/auth/register", account), &done)
	if err != nil && refusalOf(err).Problem.Code == identity.ErrEmailTaken.Code {
		err = v.Send(Post("/api/auth/login", account), &done)
	}
	for _, role := range identity.RoleNames(mainTenant) {
		if err == nil {
			err = v.console.Invitation.grant(v.Call, identity.Subject{Tenant: mainTenant, User: store.ID(done.User.ID)}, role)
		}
	}
	return done, err
}

// signInAdministrator opens a session of a branch. Only an account that it has just opened gets
// the role, because anybody may have registered the address before.
func (v *Visit) signInAdministrator() (Session, error) {
	office, password := v.console.office, v.console.developerPassword()
	err := v.Send(office.Register(developerAddress, password), nil)
	if err == nil {
		err = v.appointDeveloper()
	}
	if err != nil && refusalOf(err).Problem.Code != identity.ErrEmailTaken.Code {
		return Session{}, err
	}
	return office.SignIn(v, developerAddress, password, "")
}

func (v *Visit) appointDeveloper() error {
	email, err := v.console.Personal.Hash(v.Call, personal.Mail, developerAddress)
	if err != nil {
		return err
	}
	var u identity.User
	err = v.console.Reader.Read(v.Call, fsm.Linearizable, func(view *store.View) error {
		u, _ = identity.ByEmail(view, v.console.tenant, email)
		return nil
	})
	if err != nil {
		return err
	}
	return v.console.trunk.Invitation.grant(v.Call, identity.Subject{Tenant: v.console.tenant, User: u.ID}, identity.Admin)
}
