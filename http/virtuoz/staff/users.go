package staff

import (
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console"
	"coffer/store"
)

func userPages() []console.Page {
	roles := rolesOf(rbac.ReadUsers)
	find := func(v *console.Visit) console.Request {
		return get(route("/admin/users") + listQuery(v, "q", "role", "status"))
	}
	return []console.Page{
		{Path: "/users", Title: "Users", Menu: console.People, Roles: roles, Serve: fromAPI(find, showUsers)},
		{Path: "/users/{id}", Title: "User", Under: "/users", Roles: roles, Show: showUser},
		console.Staff{Roles: rolesOf(rbac.ManageUsers), Person: person}.Page(),
	}
}

// foundUser is what the list shows of the API's User.
type foundUser struct {
	ID                  store.ID `json:"user_id"`
	Email, Role, Status string
	KYC                 struct{ Status string }
}

func showUsers(v *console.Visit, users list[foundUser]) console.Content {
	table := console.Table{Empty: "No users were found.", Older: users.more(v), Columns: []console.Column{
		console.Main("Name"), console.Free("E-mail"), console.Free("Role"), console.Free("Identity"), console.State("Status"),
	}}
	for _, u := range users.Items {
		table.Add(person(v, u.ID), u.Email, console.Words(u.Role), state(u.KYC.Status), state(u.Status))
	}
	return console.Content{Headline: counted(v, len(users.Items), table.Older, "user", "users"), Lead: "The newest first.", Blocks: []console.Block{v.Filter(
		console.Field{Name: "q", Label: "Start of e-mail or name", Value: v.Param("q"), Optional: true},
		v.Choose("role", "Role", append(choices(""), choices(rbac.Roles...)...)...),
		v.Choose("status", "Status", choices("", member.Active, member.Suspended, member.Closed, member.Erased)...),
	), table}}
}

func showUser(v *console.Visit) (console.Content, error) {
	id := param(v, "id")
	m, ok := member.Get(v.View, id)
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	facts := userFacts(v, m.At(v.View, v.Now()))
	page := console.Content{
		Headline: nameOf(v, id), Lead: console.Text("%v. %v.", console.Words(m.Role), state(m.Status)),
		Acts: accountActs(v, &m), Blocks: []console.Block{facts},
	}
	if m.Staff() {
		return page, nil
	}
	page.Aside = facts
	page.Blocks = []console.Block{console.Titled("Balances", balanceTable(v, id), console.Acts(manualActs(v, id)))}
	if !may(v, rbac.ReadActivity) {
		return page, nil
	}
	activity, err := activityTable(v, id)
	if err != nil && !console.LacksArchive(err) {
		return page, err
	}
	page.Blocks = append(page.Blocks, console.Titled("Latest activity", activity.UpToArchive(err)...))
	return page, nil
}

func userFacts(v *console.Visit, m member.Member) console.Facts {
	id, identified := m.User.ID, state(m.KYC.Status.Word())
	if m.KYC.Status != kyc.None && may(v, rbac.ReadKYC) {
		identified = console.Link(path("kyc", id), identified)
	}
	email, factor := v.People.Text(m.User.Address), "Off"
	if m.User.Person() != "" {
		factor = "At the identity provider"
	} else if email != "" && !identity.Proved(v.View, m.User) {
		email += ", not confirmed"
	}
	if m.MFA {
		factor = "On"
	}
	all := func(p *rbac.Permission, list string) console.HTML {
		if !may(v, p) {
			return ""
		}
		return console.Text("<div>%v</div>", console.Link(path(list)+"?user="+string(id), "Their "+list))
	}
	return append(console.Facts{
		console.F("E-mail", email), console.F("Since", v.Day(m.User.CreatedAt)), console.F("Identity", identified), console.F("Second factor", factor),
		console.F("Business", all(rbac.ListEscrows, "contracts")+all(rbac.ReadWithdrawals, "withdrawals")+
			all(rbac.ReadUsers, "tickets")+all(rbac.ReadTransactions, "transactions")+all(rbac.ReadCompliance, "reports")),
	}, trace(v, "user", id)...)
}

func balanceTable(v *console.Visit, user store.ID) console.Table {
	table := console.Table{Columns: []console.Column{
		console.Main("Currency"), console.Amounts("Available"), console.Numeric("Held"), console.Numeric("In escrow"), console.Numeric("Incoming"),
	}}
	for _, b := range funds.BalancesOf(v.View, user) {
		table.Add(b.Currency, console.Amount(b.Available, b.Currency), console.Amount(b.Held, b.Currency), console.Amount(b.InEscrow, b.Currency), console.Amount(b.Incoming, b.Currency))
	}
	return table
}

// activityTable is what the customer sees, too: it shows no flag.
func activityTable(v *console.Visit, user store.ID) (console.Table, error) {
	moved, _, err := funds.Activity(v.View, user, nil, console.PageRows)
	table := console.Table{Columns: []console.Column{console.Main("What"), console.State("When"), console.Amounts("Change")}, Empty: "No money has moved."}
	for _, m := range moved {
		t := &m.Transaction
		what := console.Plain(console.Words(t.Type))
		if may(v, rbac.ReadTransactions) {
			what = console.Link(path("transactions", t.ID), what)
		}
		table.Add(console.Text("%v %v", what, console.Quiet(v.People.Text(t.Description))), v.Time(m.At), console.Change(m.Net, t.Currency))
	}
	return table, err
}

// checkCustomer notes on a card what is unusual about somebody's account.
func checkCustomer(v *console.Visit, user store.ID, c *console.Card) {
	if m, ok := member.Get(v.View, user); ok {
		c.Check(m.Status != member.Active, console.Text("The account of %v is %v", nameOf(v, user), m.Status), "")
		c.Check(m.BarredUntil > v.Now(), console.Text("The second factor of %v was reset in the last 24 hours, so no money can leave the account yet", nameOf(v, user)), "")
	}
}
