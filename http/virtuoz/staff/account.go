package staff

import (
	"iter"

	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console"
	"coffer/store"
)

var reason = console.Field{Name: "reason", Label: "Reason", Hint: "The reason is kept on record."}

// statusWords are those for the acts that give an account a status.
var statusWords = map[member.Status]struct {
	verb   string
	effect console.HTML
}{
	member.Active:    {"Restore", "The user can sign in again."},
	member.Suspended: {"Suspend", "The user’s sessions end, and the user can no longer sign in. Balances and contracts are kept."},
	member.Closed:    {"Close", "The account must have no balance and nothing still in progress. A closed account cannot be reopened."},
	member.Erased:    {"Erase", "The user’s personal data is permanently erased. An account that had an identity check can be erased only 5 years after it was closed."},
}

// accountActs are what the reader may do to the account of somebody else.
func accountActs(v *console.Visit, m *member.Member) []console.Ask {
	switch {
	case v.Is(m.User.ID), m.Status == member.Erased, m.Staff() && !may(v, rbac.ManageUsers):
		return nil
	case m.Status == member.Closed:
		return offer(v, rbac.ManageUsers, setStatus(m, member.Erased))
	}
	other := member.Suspended
	if m.Status == member.Suspended {
		other = member.Active
	}
	acts := offer(v, rbac.SetStatus, setStatus(m, other))
	if m.MFA {
		acts = append(acts, offer(v, rbac.ResetMFA, resetFactor(m))...)
	}
	if m.User.Person() == "" { // otherwise the groups at the identity provider give the role
		acts = append(acts, offer(v, rbac.ManageUsers, setRole(m))...)
	}
	return append(acts, offer(v, rbac.ManageUsers, setStatus(m, member.Closed))...)
}

func setStatus(m *member.Member, to member.Status) console.Ask {
	words := statusWords[to]
	return console.Ask{
		Open: words.verb + "…", Question: words.effect, Fields: []console.Field{reason}, Button: words.verb + " the account", Grave: to == member.Closed || to == member.Erased,
		Request: console.Post(route("/admin/users/%v/status", m.User.ID), body{"status": to}), Done: console.Text("<b>The account is %v.</b>", to), Refused: "Not changed",
	}
}

func resetFactor(m *member.Member) console.Ask {
	return console.Ask{
		Open: "Reset second factor…", Question: "The user can then sign in with only the password. The user’s sessions end, and no money can leave the account for 24 hours.",
		Fields: []console.Field{reason}, Button: "Reset the second factor",
		Request: console.Post(route("/admin/users/%v/mfa-reset", m.User.ID), nil), Done: "<b>The second factor was reset.</b>", Refused: "Not reset",
	}
}

func setRole(m *member.Member) console.Ask {
	return console.Ask{
		Open: "Change role…", Question: "The user’s sessions end. A staff role needs the approval of a second administrator, unless you are the only administrator.",
		Fields: []console.Field{{Name: "role", Label: "Role", Value: m.Role, Choices: choices(rbac.Roles...)}, reason}, Button: "Give the role",
		Request: console.Post(route("/admin/users/%v/role", m.User.ID), nil), Counts: true, Done: "<b>Gave the role.</b>", Refused: "Not given",
	}
}

func roleQueue() console.Queue {
	return console.QueueOf[member.Nomination]{
		Kind: "Roles", Roles: rolesOf(rbac.ManageUsers), Fill: fillNomination,
		Rows: func(v *console.Visit) iter.Seq2[store.Cursor, member.Nomination] {
			return member.Nominations(v.View, nil)
		},
		Matter: func(v *console.Visit, n member.Nomination) console.Matter {
			if _, counts := member.NominationOf(v.View, n.User); !counts {
				return console.Matter{}
			}
			return console.Matter{ID: "role-" + n.User, Since: n.At, Others: v.Is(n.Asker), Own: v.Is(n.User)}
		},
		Head: func(v *console.Visit, n member.Nomination) console.Card {
			return console.Card{
				Title: console.Text("Role %v for %v", n.Role, nameOf(v, n.User)),
				Asked: console.Text("%v requested this role %v. A second administrator must approve it.", nameOf(v, n.Asker), v.When(n.At)),
			}
		},
	}
}

func fillNomination(v *console.Visit, n member.Nomination, c *console.Card) {
	m, _ := member.Get(v.View, n.User)
	c.Facts = console.Facts{console.F("User", person(v, n.User)), console.F("E-mail", v.People.Text(m.User.Address)), console.F("Role now", console.Words(m.Role))}
	give := func(role string) console.Request {
		return console.Post(route("/admin/users/%v/role", n.User), body{"role": role})
	}
	c.Acts = []console.Ask{{
		Open: "Approve…", Question: "The role takes effect immediately, and the user’s sessions end.", Fields: []console.Field{reason},
		Button: "Give the role " + n.Role, Request: give(n.Role), Counts: true, Done: "<b>Gave the role.</b>", Refused: "Not given",
	}, {
		Open: "Reject…", Question: "The user keeps the present role.", Fields: []console.Field{reason},
		Button: "Keep the role " + m.Role, Request: give(m.Role), Counts: true, Done: "<b>The role is unchanged.</b>", Refused: "Not rejected",
	}}
}
