package console

import (
	"cmp"
	"encoding/binary"
	"iter"
	"slices"
	"strings"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// Staff describes the page "Staff" of one console.
type Staff struct {
	Roles []string // the roles that may open the page
	// More iterates over further role assignments that package identity does not know. It may be nil.
	More func(*Visit) iter.Seq[Duty]
	// Person renders the name of a user with a link to their page. If it is nil, Visit.Person is used.
	Person func(*Visit, store.ID) HTML
}

// Duty is one role of one user.
type Duty struct {
	User   store.ID
	Role   string
	Source string     // such as "Given by Ada"
	Since  store.Time // 0 if it is not known
}

// staffMember is one row of the page.
type staffMember struct {
	user   identity.User
	order  string
	duties []Duty
}

// Page returns the page that lists who has a role in the console to which the page is added.
func (s Staff) Page() Page {
	return Page{Path: "/staff", Title: "Staff", Menu: People, Roles: s.Roles, Show: s.show}
}

// show renders the page: who has which role, where the role comes from, and when they last signed in.
func (s Staff) show(v *Visit) (Content, error) {
	role := v.Choose("role", "Role", roleChoices(v)...)
	duties, complete := s.duties(v, role.Value)
	members := staffMembers(v, duties)
	table := Table{
		Columns: []Column{Main("Name"), Free("Roles"), Free("Last sign-in"), Free("Second factor"), State("State")},
		Empty:   "Nobody has this role.",
	}
	var shown []*staffMember
	shown, table.Next = Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, *staffMember] { return membersBehind(members, after) })
	for _, m := range shown {
		latest := latestSession(v.View, &m.user)
		table.Add(s.person(v, &m.user), dutyLines(v, m.duties), cmp.Or(v.Time(latest.CreatedAt), "Never"), factorState(v, &m.user, &latest), staffState(v, &m.user))
		table.Offer(suspensionActs(v, &m.user)...)
	}
	page := Content{
		Headline: Count(len(members), "person has", "people have") + " a role",
		Blocks:   []Block{v.Filter(role), table},
	}
	if role.Value != "" {
		page.Headline = Count(len(members), "person has", "people have") + " the role " + v.roleName(role.Value)
	}
	if v.console.SSO != nil {
		page.Lead = "For single sign-on users, the list shows the roles that they had at their last sign-in."
	}
	if !complete {
		page.Blocks = slices.Insert(page.Blocks, 0, Block(Notice{
			Tone: LookAt, Title: "The list is incomplete", Text: Text("The list shows only the first %v role assignments. Filter by one role to see more of the people who have it.", Number(MaxExamined)),
		}))
	}
	return page, nil
}

// duties returns up to MaxExamined role assignments, and reports whether these are all. If chosen is not empty, it returns only
// the assignments of that role.
func (s Staff) duties(v *Visit, chosen string) (all []Duty, complete bool) {
	for h := range identity.Holdings(v.View, v.console.tenant) {
		if chosen != "" && h.Role != chosen {
			continue
		}
		if len(all) == MaxExamined {
			return all, false
		}
		all = append(all, Duty{h.User, h.Role, sourceOf(v, &h), h.At})
	}
	if s.More == nil || chosen != "" {
		return all, true
	}
	for d := range s.More(v) {
		if len(all) == MaxExamined {
			return all, false
		}
		all = append(all, d)
	}
	return all, true
}

func roleChoices(v *Visit) []Choice {
	choices := []Choice{{"", "Any"}}
	for _, role := range v.relevantRoles(identity.RoleNames(v.console.tenant)) {
		choices = append(choices, Choice{role, v.roleName(role)})
	}
	return choices
}

// sourceOf says where a role comes from.
func sourceOf(v *Visit, h *identity.Holding) string {
	u, _ := identity.Get(v.View, v.console.tenant, h.User)
	switch {
	case h.List != "":
		return "Listed in " + settings.NameIn(v.View, h.List)
	case u.Person() != "":
		return "From the identity provider"
	case h.By == "":
		return "Given under an earlier release, which did not record by whom"
	case !h.Operator:
		return "Given by " + v.Name(u.Tenant, h.By)
	case h.Approver != "":
		return "Given by the operators " + string(h.By) + " and " + string(h.Approver)
	}
	return "Given by the operator " + string(h.By)
}

// staffMembers groups duties by person, in the order of their names.
func staffMembers(v *Visit, duties []Duty) (members []*staffMember) {
	byUser := map[store.ID]*staffMember{}
	for _, d := range duties {
		m := byUser[d.User]
		if m == nil {
			u, _ := identity.Get(v.View, v.console.tenant, d.User)
			m = &staffMember{user: u, order: strings.ToLower(v.Name(u.Tenant, u.ID)) + " " + string(u.ID)}
			byUser[d.User] = m
			members = append(members, m)
		}
		m.duties = append(m.duties, d)
	}
	slices.SortFunc(members, func(a, b *staffMember) int { return strings.Compare(a.order, b.order) })
	return members
}

// membersBehind iterates over members for Paged, starting behind the cursor after. A cursor is a row number, so that no
// person's name appears in a URL.
func membersBehind(members []*staffMember, after store.Cursor) iter.Seq2[store.Cursor, *staffMember] {
	return func(yield func(store.Cursor, *staffMember) bool) {
		skipped, _ := binary.Uvarint(after) // A malformed cursor starts at the first row.
		for i := skipped; i < uint64(len(members)); i++ {
			if !yield(binary.AppendUvarint(nil, i+1), members[i]) {
				return
			}
		}
	}
}

func (s Staff) person(v *Visit, u *identity.User) HTML {
	name := v.Person(u.Tenant, u.ID)
	if s.Person != nil {
		name = s.Person(v, u.ID)
	}
	address := v.People.Text(u.Address)
	if address == v.Name(u.Tenant, u.ID) {
		return name
	}
	return Text("%v <small>%v</small>", name, address)
}

// dutyLines renders a person's roles. Roles that came from the same source on the same day share a line.
func dutyLines(v *Visit, duties []Duty) (lines HTML) {
	day := func(d Duty) string { return d.Since.Std().In(v.zone).Format(time.DateOnly) }
	for len(duties) > 0 {
		first := duties[0]
		var roles []string
		var rest []Duty
		for _, d := range duties {
			if d.Source == first.Source && day(d) == day(first) {
				roles = append(roles, d.Role)
			} else {
				rest = append(rest, d)
			}
		}
		source := Plain(first.Source)
		if first.Since != 0 {
			source += Text(", %v", v.Day(first.Since))
		}
		lines += Text("<div>%v <small>%v</small></div>", v.roleList(roles), source)
		duties = rest
	}
	return lines
}

// latestSession returns a user's most recent session, or the zero value if the user has never signed in.
func latestSession(r store.Reader, u *identity.User) identity.Session {
	for s := range identity.Sessions(r, u.Tenant, u.ID) {
		return s
	}
	return identity.Session{}
}

func factorState(v *Visit, u *identity.User, latest *identity.Session) HTML {
	own, _ := identity.FactorOf(v.View, u.ID)
	switch {
	case own.Since != 0:
		return "On"
	case u.Person() == "":
		return Look("Off")
	case latest.Factor != 0:
		return "At the identity provider"
	}
	return Look("None at the last sign-in")
}

func staffState(v *Visit, u *identity.User) HTML {
	if u.SuspendedAt == 0 {
		return "Active"
	}
	return Text("%v <small>%v</small>", Look("Suspended"), v.Time(u.SuspendedAt))
}
