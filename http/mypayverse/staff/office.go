// Package staff is the console of MyPayVerse: people decide and watch the payouts of the
// customers in which they have a role.
package staff

import (
	"encoding/json"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/api/auth"
	"coffer/http/console"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

type body = map[string]any

// The roles of the console. Everybody who does not administer the platform is a member.
const (
	member        = "member"
	administrator = "administrator"
)

// members are all who have signed in. What a page shows and offers depends on the reader's role in each customer.
var members = []string{member, administrator}

// live is how often pages follow the chain.
const live = 5 * time.Second

var recovery = console.Recovery{Forgot: "/api/auth/forgot-password", Reset: "/api/auth/reset-password", Code: "otp", Password: "password", Hint: "At least 6 characters"}

// Part makes the console.
func Part(tokens *auth.Tokens) console.Part {
	return console.Part{
		Platform: identity.MyPayVerse, Staff: members, Office: office(tokens), Queues: []console.Queue{decisions(), unclaimedQueue()}, Find: find,
		Pages: slices.Concat(recovery.Pages(), listPages(), []console.Page{transactionPage()}, customerPages(), []console.Page{staffPage()}),
	}
}

func office(tokens *auth.Tokens) *console.Office {
	return console.Office{
		Name: "MyPayVerse", Logout: "/api/auth/sign-out", Waits: waits, Recovery: recovery,
		Role: func(r store.Reader, who fsm.Actor, now store.Time) (string, error) {
			role := member
			if access.IsAdmin(r, who) {
				role = administrator
			}
			return role, access.Session{}.Check(r, who, now)
		},
		Register: func(email, password string) console.Request {
			return console.Post("/api/auth/register", body{"email": email, "password": password, "country": "None", "mobile": "+10000000000"})
		},
		SignIn: func(v *console.Visit, email, password, code string) (console.Session, error) {
			var done struct{ Token string }
			if err := v.Send(console.Post("/api/auth/login", body{"email": email, "password": password, "code": code}), &done); err != nil {
				return console.Session{}, err
			}
			claims, err := tokens.Verify(done.Token)
			return console.Session{User: claims.Subject, ID: claims.Session}, err
		},
	}.WithFactorAt("/api/auth/second-factor")
}

func waits(answer []byte) bool {
	var reply struct{ ResponseMessage string }
	return json.Unmarshal(answer, &reply) == nil && reply.ResponseMessage == wire.SecondPerson
}

func path(parts ...any) string { return console.Path(append([]any{identity.MyPayVerse}, parts...)...) }

func may(v *console.Visit, c treasury.Customer, right access.Right) bool {
	return access.RoleOf(v.View, v.Actor(), c.Profile.ID).May(right)
}
