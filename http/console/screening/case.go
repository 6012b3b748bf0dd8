package screening

import (
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/service/screening/cases"
	"coffer/store"
)

// showCase answers: is this the listed party, or are these payments suspicious, and what was decided?
func showCase(v *console.Visit) (console.Content, error) {
	c, seen := visibleCase(v, store.ID(v.Param("id")))
	if !seen {
		return console.Content{}, console.ErrNotFound
	}
	shown := cases.Show(v.View, v.People, &c)
	about := subjectOf(v, c.Subject)
	wishes := wishesOn(v, &c)
	page := console.Content{
		Headline: about.title, Lead: console.Text("%v. %v", statusWords(c.Status), standingWords(&c, about)), Aside: caseFacts(v, &c, about),
	}
	if isOfficer(v) {
		page.Acts = decisionAsks(v, &c)
	}
	for _, warning := range warnings(&c, about) {
		page.Blocks = append(page.Blocks, console.Notice{Tone: console.LookAt, Title: "Look at this first", Text: warning + "."})
	}
	for _, w := range wishes {
		switch {
		case w.Status != approval.Waiting:
		case w.Tenant == v.Console().Tenant():
			page.Acts = nil
			page.Blocks = append(page.Blocks, wishCard(v, &c, &w))
		default:
			page.Blocks = append(page.Blocks, foreignWish(v, &w))
		}
	}
	page.Blocks = append(page.Blocks, factsSection(v, &c)...)
	for _, f := range bestFirst(shown.Hits) {
		page.Blocks = append(page.Blocks, hitSection(&f))
	}
	page.Blocks = slices.Concat(page.Blocks, alertSections(v, &shown), bookedSection(v, &shown), reportSection(v, &c))
	page.Blocks = append(page.Blocks, history(v, &shown, wishes))
	return page, nil
}

func statusWords(s screening.Status) console.HTML {
	switch s {
	case screening.Open:
		return console.Look("Open")
	case screening.WasBlocked:
		return console.Fail("Blocked")
	}
	return console.Plain(console.Words(s))
}

// holdsPayment reports whether a case stops a payment, and not a customer.
func holdsPayment(c *screening.Case) bool {
	return c.Subject.Kind.IsPayment() && c.Subject.Kind != screening.TravelRule
}

func stopsNobody(c *screening.Case) bool {
	return c.Subject.Kind == screening.TravelRule && c.Subject.Owner == ""
}

// standingWords says what a case does to money now.
func standingWords(c *screening.Case, about subject) string {
	isPayment := holdsPayment(c)
	switch {
	case stopsNobody(c):
		return "This case puts no money on hold: it concerns a standalone Travel Rule record, which belongs to no customer’s deposit or withdrawal. Only the hit needs a decision."
	case about.atBank && c.Status == screening.Open:
		return "The payout is already at the bank, so this case cannot put it on hold."
	case c.Status == screening.WasBlocked && isPayment:
		return "The payment can be neither completed nor returned until the block is released."
	case c.Status == screening.WasBlocked:
		return "No money can leave this party’s accounts until the block is released."
	case c.Status == screening.WasRejected:
		return "The payment was rejected as prohibited, and will not be made."
	case c.Status != screening.Open || !c.Stops() || c.Overtaken:
		return "This case puts no payment or account on hold."
	case isPayment:
		return "The payment is on hold until the case is decided."
	}
	return "No money can leave this party’s accounts until the case is decided. Incoming payments are still credited."
}

func warnings(c *screening.Case, about subject) (all []console.HTML) {
	if about.atBank && c.Status != screening.WasCleared && c.Status != screening.WasReleased {
		all = append(all, console.Text("This payout is already at the bank, in batch %v, unless the bank connection has not sent that file yet. "+
			"Only the bank can stop it there: call the bank now if the hit is a true match", about.batch))
	}
	if c.Overtaken {
		all = append(all, "The bank or the blockchain has already completed or failed this payment despite the case, so the payment can no longer be blocked or rejected")
	}
	if len(c.Booked) > 0 {
		all = append(all, "Money was debited despite the sanctions hold, because the payment had already been made outside Coffer")
	}
	if c.Omitted > 0 {
		all = append(all, console.Text("This case has reached its size limit, so it does not list %v", console.Count(c.Omitted, "later alert or booking", "later alerts or bookings")))
	}
	return all
}

func caseFacts(v *console.Visit, c *screening.Case, about subject) console.Facts {
	id := console.Mono(c.Subject.ID)
	if about.path != "" {
		id = console.Link(about.path, id)
	}
	label := "Id"
	if c.Subject.Kind.IsPayment() {
		label = kindWords[c.Subject.Kind]
	}
	facts := console.Facts{
		console.F("Amount", about.value.Amount()), console.F("Customer", customerOf(v, c.Subject)), console.F("API", whereOf(v, c)),
		console.F(label, id), console.F("Case", console.Mono(c.ID)),
	}
	if c.Set != 0 {
		facts = append(facts, console.F("Latest hit", "Found with version "+console.Number(c.Set)+" of the combined sanctions lists"))
	}
	return facts
}

// history has the decisions on a case, and the requests that came to nothing.
func history(v *console.Visit, c *cases.Case, wishes []approval.Wish) console.Section {
	var t console.Timeline
	t.Add(store.Time(c.OpenedAt), "Opened")
	for i := range wishes {
		addEndedWish(v, &t, &wishes[i])
	}
	for _, d := range c.Decisions {
		by := officerName(v, d.By)
		if d.Second != "" {
			by += ", approved by " + officerName(v, d.Second)
		}
		t.Add(store.Time(d.At), console.Text("<b>%v</b> by %v<br>%v", verdicts[d.Decision].done, by, console.Typed(d.Reason)))
	}
	if r := c.Report; r != nil && r.FiledAt != 0 {
		filed := console.HTML("<b>Report recorded as filed</b>")
		if r.FiledBy != "" {
			filed += console.Text(" by %v", officerName(v, r.FiledBy))
		}
		t.Add(store.Time(r.FiledAt), filed)
	}
	table := console.Table{Columns: []console.Column{console.Main("What"), console.State("When")}}
	for _, step := range t {
		table.Add(step.What, v.Time(step.At))
	}
	return console.Titled("History", table)
}
