package console

import (
	"net/http"
	"slices"
	"strconv"

	"coffer/http/api"
)

func (c *Console) waitingPages() []Page {
	var roles []string
	for _, q := range c.queues() {
		roles = append(roles, q.deciders()...)
	}
	slices.Sort(roles)
	roles = slices.Compact(roles)
	return []Page{
		{Path: "/waiting", Title: "Waiting for you", Menu: Top, Roles: roles, Show: showWaiting, Count: waitingCount},
		{Path: "/waiting/{id}", Under: "/waiting", Roles: roles, Serve: serveMatter},
	}
}

var bankSteps = Paragraph(Text("Payouts reach the bank only in the file of %v. An operator brings its answers in with %v.",
	Mono("coffer payment export"), Mono("coffer payment import")))

// mostCards is how many decisions a page shows with their facts.
const mostCards = 5

func showWaiting(v *Visit) (Content, error) {
	all, more := queued(v)
	var yours, others, bank []item
	for _, it := range all {
		switch {
		case !it.queue.counted():
			bank = append(bank, it)
		case it.decidable(v):
			yours = append(yours, it)
		default:
			others = append(others, it)
		}
	}
	page := Content{Headline: "Nothing waits for you", Lead: "What needs your decision appears here, with the facts for it."}
	if len(yours) > 0 {
		page = Content{Headline: Count(len(yours), "decision waits", "decisions wait") + " for you", Lead: "Oldest first."}
	}
	if more {
		page.Blocks = []Block{Notice{Tone: LookAt, Title: "More wait than this page lists", Text: Text(
			"It has %v of each kind. The others appear as these are decided.", mostQueued)}}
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

func decisions(v *Visit, items []item) (cards []Block) {
	if len(items) > mostCards {
		return matterTable(v, items, "from")
	}
	for _, it := range items {
		card := it.card(v, false)
		card.Title = Link(v.path("waiting", it.ID), card.Title)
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
	table := Table{Columns: []Column{Main("What"), State("Since"), Amounts("Amount")}}
	for _, it := range items[from:to] {
		head := it.head()
		table.Add(Link(v.path("waiting", it.ID), head.Title), v.Time(it.Since), head.Sum)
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
		if it.decidable(v) {
			desk = it.Audited
		}
		status, page = http.StatusOK, Content{Headline: it.headline(v), Blocks: []Block{it.card(v, desk != nil)}}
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

func (it *item) headline(v *Visit) string {
	switch {
	case !it.queue.counted():
		return "This waits for the bank"
	case it.decidable(v):
		return "This waits for you"
	}
	return "This waits for another person"
}
