package console

import (
	"net/http"
	"slices"
	"strconv"

	"coffer/http/api"
)

// Every console has the queue at this path, where it lists the matters of all the reader's offices.
const queuePath, queueTitle = "/waiting", "Waiting for you"

func (c *Console) waitingPages() []Page {
	var roles []string
	for _, q := range c.queues() {
		roles = append(roles, q.deciders()...)
	}
	slices.Sort(roles)
	roles = slices.Compact(roles)
	return []Page{
		{Path: queuePath, Title: queueTitle, Menu: Top, Roles: roles, Shared: c.main(), Show: showWaiting},
		{Path: queuePath + "/{id}", Under: queuePath, Roles: roles, Serve: serveMatter},
	}
}

var bankSteps = Paragraph(Text("Payouts reach the bank only in the file of %v. An operator brings its answers in with %v.",
	Mono("coffer payment export"), Mono("coffer payment import")))

// mostCards is how many decisions a page shows with their facts.
const mostCards = 5

func showWaiting(v *Visit) (Content, error) {
	all, more := queued(v.offices()...)
	var yours, others, bank []item
	for _, it := range all {
		switch {
		case !it.queue.counted():
			bank = append(bank, it)
		case it.decidable():
			yours = append(yours, it)
		default:
			others = append(others, it)
		}
	}
	page := Content{Headline: "Nothing waits for you", Lead: "What needs your decision appears here, with the facts for it."}
	if len(yours) > 0 {
		page = Content{Headline: Count(len(yours), "decision waits", "decisions wait") + " for you", Lead: "Oldest first."}
	}
	if page.Blocks = v.leftOut(); more {
		page.Blocks = append(page.Blocks, Notice{Tone: LookAt, Title: "More wait than this page lists", Text: Text(
			"It has %v of each kind. The others appear as these are decided.", mostQueued)})
	}
	page.Blocks = append(page.Blocks, decisions(v, yours)...)
	if len(others) > 0 {
		page.Blocks = append(page.Blocks, Titled("Waiting for another person", matterTable(v, others, "others")...))
	}
	if len(bank) > 0 {
		page.Blocks = append(page.Blocks, Section{
			Title: "Waiting for the bank", Note: "Open one to confirm it by hand.", Blocks: append(matterTable(v, bank, "bank"), bankSteps),
		})
	}
	return page, nil
}

// leftOut names the offices whose decisions the reader would miss without noticing.
func (v *Visit) leftOut() (notices []Block) {
	missing := func(c *Console, why HTML) {
		notices = append(notices, Notice{Tone: LookAt, Title: "The decisions of " + c.office.Name + " are not listed", Text: why})
	}
	for _, c := range v.ended() {
		missing(c, Text("Your session there has ended. %v", Link(c.root+"/sign-in", "Sign in again")))
	}
	for _, o := range v.offices() {
		if o.weak {
			missing(o.console, Text("Your roles there need a %v.", Link(o.path("second-factor"), "second factor")))
		}
	}
	return notices
}

func decisions(v *Visit, items []item) (cards []Block) {
	if len(items) > mostCards {
		return matterTable(v, items, "from")
	}
	for _, it := range items {
		card := it.card(false)
		card.Title = Link(it.path(), card.Title)
		cards = append(cards, card)
	}
	return cards
}

// matterTable lists items from the position on that a parameter of the query has.
func matterTable(v *Visit, items []item, parameter string) []Block {
	from, err := strconv.Atoi(v.Param(parameter))
	if err != nil || from < 0 || from >= len(items) {
		from = 0
	}
	to := min(from+PageRows, len(items))
	table := Table{Columns: []Column{Main("What"), State("API"), State("Since"), Amounts("Amount")}}
	for _, it := range items[from:to] {
		head := it.head()
		table.Add(Link(it.path(), head.Title), it.api, v.Time(it.Since), head.Sum)
	}
	if to == len(items) {
		return []Block{table}
	}
	return []Block{table, Paragraph(Link(v.With(parameter, strconv.Itoa(to)), "Newer"))}
}

// serveMatter shows one card, after the look at it is on the record where that is due.
func serveMatter(v *Visit) (api.Responder, error) {
	var desk *Desk
	status, page := http.StatusNotFound, Content{Headline: "This does not wait for you", Lead: "Somebody may have decided it, or it has ended."}
	err := v.Read(func() error {
		all, _ := queued(v)
		id := v.Param("id")
		i := slices.IndexFunc(all, func(it item) bool { return string(it.ID) == id })
		if i < 0 {
			return nil
		}
		it := &all[i]
		if it.decidable() {
			desk = it.Audited
		}
		status, page = http.StatusOK, Content{Headline: it.headline(), Blocks: []Block{it.card(desk != nil)}}
		return nil
	})
	if err == nil && desk != nil {
		err = v.recordLook(*desk)
	}
	if err != nil {
		return nil, err
	}
	return v.Answer(status, page), nil
}

func (it *item) headline() string {
	switch {
	case !it.queue.counted():
		return "This waits for the bank"
	case it.decidable():
		return "This waits for you"
	}
	return "This waits for another person"
}
