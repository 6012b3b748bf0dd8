package console

import (
	"net/http"
	"slices"

	"coffer/fsm/clerk"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

// Every console has the queue at this path, where it lists the matters of all the reader's offices.
const queuePath, queueTitle = "/waiting", "Waiting for you"

func (c *Console) waitingPages() []Page {
	var roles []string
	for _, q := range c.queuesOf(c.Parts) {
		roles = append(roles, q.deciders()...)
	}
	slices.Sort(roles)
	roles = slices.Compact(roles)
	return []Page{
		{Path: queuePath, Title: queueTitle, Menu: Top, Roles: roles, Shared: c.main(), Show: showWaiting},
		{Path: queuePath + "/{id}", Under: queuePath, Roles: roles, Serve: serveMatter},
	}
}

var bankSteps = Paragraph(Text("Payouts reach the bank in a payout file, which an operator can create with %v. To import the bank’s response, an operator runs %v.",
	Mono("coffer payment export"), Mono("coffer payment import FILE")))

// mostCards is how many decisions a page shows with their facts.
const mostCards = 5

func showWaiting(v *Visit) (Content, error) {
	f := readQueueFilter(v)
	if wrongOf(f.fields) != "" {
		return Content{Headline: "The filter is not valid", Blocks: []Block{v.Filter(f.fields...)}}, nil
	}
	yours, others, bank := f.yours(v), f.others(v), f.bank(v)
	page := waitingHead(&yours, f.narrows())
	page.Blocks = v.leftOut()
	isShort := yours.whole() && others.whole() && bank.whole() && yours.count+others.count+bank.count <= mostCards
	if f.narrows() || !isShort {
		page.Blocks = append(page.Blocks, v.Filter(f.fields...))
	}
	page.Blocks = append(page.Blocks, decisions(v, &yours)...)
	if !others.empty() {
		page.Blocks = append(page.Blocks, Titled("Waiting for another person", others.table(v)...))
	}
	if !bank.empty() {
		page.Blocks = append(page.Blocks, Section{
			Title: "Waiting for the bank", Note: "If the bank has confirmed an item in another way, open the item and record the outcome manually.", Blocks: append(bank.table(v), bankSteps),
		})
	}
	var rejected []Block
	for _, q := range f.queues {
		rejected = append(rejected, q.rejected(q.by)...)
	}
	if len(rejected) > 0 {
		page.Blocks = append(page.Blocks, Titled("Your requests that were not carried out", rejected...))
	}
	return page, nil
}

// waitingHead says how many decisions wait. It says that none does only if it has looked at all.
func waitingHead(yours *queueList, filtered bool) Content {
	switch {
	case yours.empty() && filtered:
		return Content{Headline: "Nothing that matches the filter waits for you"}
	case yours.empty():
		return Content{Headline: "Nothing waits for you", Lead: "Items that need your decision, such as requests to approve, appear here."}
	}
	page := Content{Headline: Count(yours.count, "decision waits", "decisions wait") + " for you", Lead: "Oldest first."}
	switch {
	case yours.count == 0:
		page.Headline = "No decision on this page waits for you"
	case yours.cut:
		page.Headline = "At least " + page.Headline
	}
	if filtered {
		page.Lead += " Only items that match the filter are counted."
	}
	if yours.paged {
		page.Lead += " Items on earlier pages are not counted."
	}
	return page
}

// leftOut names the offices whose decisions the reader would miss without noticing.
func (v *Visit) leftOut() (notices []Block) {
	missing := func(c *Console, why HTML) {
		notices = append(notices, Notice{Tone: LookAt, Title: "The pending items of " + c.office.Name + " are not listed", Text: why})
	}
	for _, c := range v.ended() {
		missing(c, Text("Your session in that console has ended. %v", Link(c.root+"/sign-in", "Sign in again")))
	}
	for _, o := range v.offices() {
		if o.weak {
			missing(o.console, Text("Your roles in that console need a %v.", Link(o.path("second-factor"), "second factor")))
		}
	}
	return notices
}

func decisions(v *Visit, yours *queueList) (cards []Block) {
	if !yours.whole() || yours.count > mostCards {
		return yours.table(v)
	}
	for _, it := range yours.items {
		card := it.card(false)
		card.Title = Link(it.path(), card.Title)
		cards = append(cards, card)
	}
	return cards
}

// findMatter returns what waits under an id in the reader's own office.
func findMatter(v *Visit, id store.ID) (item, bool) {
	for _, q := range readableQueues(v) {
		if it, found := q.find(id); found {
			return it, true
		}
	}
	return item{}, false
}

// findBooking returns the second approval that stands in the place of a bank's line or a payment.
func findBooking(v *Visit, id store.ID) (item, bool) {
	task, isAsked := clerk.Waiting(v.View, string(id), v.Now())
	if isAsked {
		return findMatter(v, task.ID)
	}
	for _, part := range v.console.ServedParts() {
		if part.Platform == "" || id == "" {
			continue
		}
		wish := v.BookingWish(part.Platform, id)
		line, isLine := payment.GetUnmatched(v.View, part.Platform, id)
		if wish == "" && isLine && line.External != "" {
			wish = v.BookingWish(part.Platform, store.ID(line.External))
		}
		if wish != "" {
			return findMatter(v, wish)
		}
	}
	return item{}, false
}

// serveMatter shows one card, after the look at it is on the record where that is due.
func serveMatter(v *Visit) (api.Responder, error) {
	var desk *Desk
	var instead Redirect
	status, page := http.StatusNotFound, Content{Headline: "This item is not in your queue", Lead: "Somebody may have decided it already, or it may have expired."}
	err := v.Read(func() error {
		id := store.ID(v.Param("id"))
		it, found := findMatter(v, id)
		if !found {
			if wish, waits := findBooking(v, id); waits {
				instead = Redirect(wish.path())
			}
			return nil
		}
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
	if instead != "" {
		return instead, nil
	}
	return v.Answer(status, page), nil
}

func (it *item) headline() string {
	switch {
	case !it.queue.counted():
		return "This item is waiting for the bank"
	case it.decidable():
		return "This item needs your decision"
	}
	return "Another person must decide this item"
}
