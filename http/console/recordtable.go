package console

import (
	"net/url"
	"strings"

	"coffer/fsm/identity"
	"coffer/http/service/auditlog"
	"coffer/ledgerchain"
	"coffer/store"
)

func recordTable(v *Visit, lines []auditlog.Line) Table {
	offices := recordOfficesOf(v)
	table := Table{Columns: []Column{Main("Action"), Free("Roles at the time"), State("When"), Numeric("Number")}, Empty: "No actions match this filter."}
	for i := range lines {
		l := &lines[i]
		var number HTML
		if l.Number != 0 {
			number = Quiet(Number(l.Number))
		}
		table.Add(recordSentence(v, offices.of(l.Concerns), l), recordRoles(v, l), v.Time(l.Time), number)
	}
	return table
}

// recordSentence renders a line of the audit log as a sentence with links. It wraps every name and the note in a bdi element,
// so that right-to-left text cannot move an amount. The argument office is the Visit of the console that has the pages of the
// line's objects. If it is nil, the objects get no links.
func recordSentence(v, office *Visit, l *auditlog.Line) HTML {
	var sentence HTML
	for _, p := range l.Parts {
		path := ""
		switch {
		case p.Kind == "" || p.Kind == "wallet":
			sentence += Plain(p.Text)
			continue
		case p.ID == "":
		case p.Kind == auditlog.ActorPart:
			path = WithQuery(v.console.root+recordPath, url.Values{"person": {p.ID}})
		case p.Kind == "line":
			path = WithQuery(v.console.root+recordPath, url.Values{"q": {p.ID}})
		// A rejected request may name an object that does not exist, so its objects get no links.
		case office != nil && l.Outcome != auditlog.Refused:
			path = objectPath(office, p)
		}
		name := Text("<bdi>%v</bdi>", p.Text)
		if path != "" {
			name = Link(path, name)
		}
		sentence += name
	}
	if l.Note != "" {
		sentence += Text(": <bdi>%v</bdi>", l.Note)
	}
	if l.Outcome == auditlog.Refused {
		sentence += Text(" %v", Fail("Not done"))
	}
	return Text(`<span class="typed">%v</span>`, sentence)
}

// objectPages maps each kind of object that the audit log mentions to the Page.Path that shows it, in the console that has the
// page.
var objectPages = map[string]string{
	"campaign": "/campaigns/{id}", "case": "/cases/{id}", "contract": "/contracts/{id}", "customer": "/customers/{id}", "ledger": "/ledgers/{ledger}",
	"partner": "/partners/{id}", "setting": "/settings/{name}", "ticket": "/tickets/{id}", "transaction": "/transactions/{id}",
	"user": "/users/{id}", "vote": "/votes/{id}", "withdrawal": "/withdrawals/{id}",
}

// objectPath returns the path of the page about an object, or an empty string if there is no such page that the reader may
// open.
func objectPath(o *Visit, p auditlog.Part) string {
	page := objectPages[p.Kind]
	switch {
	case p.Kind == "payment" && o.console.main():
		return WithQuery(Path("search"), url.Values{"q": {p.ID}})
	case p.Kind == "entry" && o.console.main():
		index, _, err := ledgerchain.ParseEntryID(p.ID)
		if err != nil || !o.Opens("/ledger/{height}") {
			return ""
		}
		return Path("ledger", index+1)
	case p.Kind == "user" && o.console.main():
		if !o.Sees(identity.TenantOf(o.View, store.ID(p.ID))) {
			return ""
		}
		page = objectPages["customer"]
	}
	if page == "" || !o.Opens(page) {
		return ""
	}
	list, _, _ := strings.Cut(page, "{")
	return o.console.root + list + url.PathEscape(p.ID)
}

// recordRoles renders one line for each user who took part in the action, with their roles at the time. It adds their id,
// because people choose their own names and a name alone identifies nobody.
func recordRoles(v *Visit, l *auditlog.Line) HTML {
	var cell HTML
	for _, p := range []auditlog.Person{l.Second, l.Who} {
		if !p.User {
			continue
		}
		if cell != "" {
			cell += "<br>"
		}
		cell += Text("%v %v", v.roleList(p.Roles), Hash(p.ID))
	}
	return cell
}
