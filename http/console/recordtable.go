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
	table := Table{Columns: []Column{Main("Act"), Free("Roles then"), State("When"), Numeric("Number")}, Empty: "Nothing is found."}
	for i := range lines {
		l := &lines[i]
		var number HTML
		if l.Number != 0 {
			number = Quiet(Number(l.Number))
		}
		table.Add(recordSentence(v, offices.of(l.Concerns), l), recordRoles(l), v.Time(l.Time), number)
	}
	return table
}

// recordSentence isolates every name and the note, so that no text from right to left moves an amount.
// The office is that of the line's objects, and may be nil.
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
		case office != nil && l.Outcome != auditlog.Refused: // What a refused request names may not exist.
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

// objectPages are the pages of the kinds of objects that sentences name, in the office that has them.
var objectPages = map[string]string{
	"campaign": "/campaigns/{id}", "case": "/cases/{id}", "contract": "/contracts/{id}", "customer": "/customers/{id}", "ledger": "/ledgers/{ledger}",
	"partner": "/partners/{id}", "setting": "/settings/{name}", "ticket": "/tickets/{id}", "transaction": "/transactions/{id}",
	"user": "/users/{id}", "vote": "/votes/{id}", "withdrawal": "/withdrawals/{id}",
}

// objectPath is empty unless the reader may open a page about the object.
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

// recordRoles has a line for each user of the sentence, with their id, since people choose their names.
func recordRoles(l *auditlog.Line) HTML {
	var cell HTML
	for _, p := range []auditlog.Person{l.Second, l.Who} {
		if !p.User {
			continue
		}
		if cell != "" {
			cell += "<br>"
		}
		cell += Text("%v %v", strings.Join(p.Roles, ", "), Hash(p.ID))
	}
	return cell
}
