package staff

import (
	"iter"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/http/vaultspay/person"
	"coffer/store"
)

// applicationStates follow the name of the applicant.
var applicationStates = map[kyc.Status]string{
	kyc.Created: "has not submitted everything", kyc.Pending: "is awaiting a decision", kyc.Verified: "is verified", kyc.Rejected: "was rejected",
}

func showApplications(v *console.Visit, a app) (console.Content, error) {
	cases, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, kyc.Case] {
		return kyc.Submissions(v.View, a.tenant, after)
	})
	table := console.Table{Empty: "Nobody has applied yet.", Older: older, Columns: []console.Column{
		console.Main("Applicant"), console.Free("State"), console.State("Since"), console.Free("Application"),
	}}
	for _, k := range cases {
		table.Add(v.Person(k.Tenant, k.User), console.Words(applicationStates[k.Status]), v.Time(k.UpdatedAt()), a.applicationLink(v, &k))
	}
	page := console.Content{
		Headline: "No pending applications for " + a.Name, Blocks: []console.Block{table},
		Lead: "Pending applications are listed first. The audit log records each time you open one.",
	}
	for since := range kyc.Queue(v.View, a.tenant, kyc.Pending) {
		page.Headline, page.Lead = "Pending applications for "+a.Name, console.Text("The oldest was submitted %v. %v", v.When(since), page.Lead)
		break
	}
	return page, nil
}

func (a app) applicationLink(v *console.Visit, k *kyc.Case) console.HTML {
	switch {
	case k.LeftAt != 0:
		return console.Quiet("Deleted")
	case !v.Holds(identity.CardStaff):
		return console.Quiet("For card staff only")
	}
	return a.link("Show the documents", "applications", k.User)
}

// findApplication returns the one that the path names. Only users of apps are holders.
func findApplication(v *console.Visit) (holder.Record, error) {
	h, ok := holder.OfUser(v.View, store.ID(v.Param("user")))
	if ok && h.Tenant == v.Param("app") && h.DeletedAt == 0 {
		if record := h.Record(v.View); record.Case.ID != "" {
			return record, nil
		}
	}
	return holder.Record{}, console.ErrNotFound
}

func showApplication(v *console.Visit, a app) (console.Content, error) {
	record, err := findApplication(v)
	if err != nil {
		return console.Content{}, err
	}
	k := &record.Case
	return console.Content{
		Headline: v.Name(k.Tenant, k.User) + " " + applicationStates[k.Status], Lead: "The audit log records that you viewed this application, and each download.",
		Blocks: []console.Block{statedFacts(v, record.Profile), console.Titled("Documents", documentTable(v, a, k))},
		Aside: console.Facts{
			console.F("Customer", v.Person(k.Tenant, k.User)), console.F("Who decides", a.link(a.Name)),
			console.F("Since", v.Time(k.UpdatedAt())), console.F("Reason", v.People.Text(k.Reason)),
		},
	}, nil
}

func statedFacts(v *console.Visit, p holder.Profile) console.Facts {
	who := person.PersonalOf(v.People, p)
	facts := console.Facts{
		console.F("Name", strings.TrimSpace(who.FirstName+" "+who.LastName)), console.F("Date of birth", who.Born),
		console.F("Nationality", who.Nationality), console.F("Country of residence", who.Residence),
	}
	for _, stored := range p.Addresses {
		a := person.ReadAddress(v.People, stored)
		facts = append(facts, console.F(console.Words(a.Type)+" address", joined(&a.Line1, a.Line2, a.PostalCode, &a.CityName, &a.Country.Name)))
	}
	return facts
}

// joined lists the parts that are there.
func joined(parts ...*string) string {
	var there []string
	for _, part := range parts {
		if part != nil {
			there = append(there, *part)
		}
	}
	return strings.Join(there, ", ")
}

func documentTable(v *console.Visit, a app, k *kyc.Case) console.Table {
	table := console.Table{Empty: "No documents were submitted.", Columns: []console.Column{
		console.Main("Download"), console.Free("Number"), console.Numeric("Expires"), console.State("Submitted"),
	}}
	for _, d := range k.Documents {
		name, stated := console.Words(d.Type), personal.Value[person.Document](v.People, d.Details)
		if d.Details == "" {
			name += ", back"
		}
		table.Add(a.link(name, "applications", k.User, d.File), joined(stated.Number, stated.Country), joined(stated.Expires), v.Time(d.AddedAt))
	}
	return table
}

func serveDocument(v *console.Visit) (api.Responder, error) {
	var f personal.File
	err := v.Read(func() error {
		id := store.ID(v.Param("file"))
		record, err := findApplication(v)
		if err != nil || !slices.ContainsFunc(record.Case.Documents, func(d kyc.Document) bool { return d.File == id }) {
			return console.ErrNotFound
		}
		f, err = v.People.File(record.Holder.Tenant, id)
		return err
	})
	return api.Download{Content: api.Content{Media: f.Media, Body: f.Content}, Name: f.Name}, err
}
