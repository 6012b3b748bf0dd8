package screening

import (
	"net/url"
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/service/screening/cases"
	"coffer/store"
)

const (
	severalPath = "/several-cases"
	// maxConcurrent is how many cases one form decides, or approves.
	maxConcurrent = console.PageRows
	// choiceForm is the id of the form to which the ticks in the list of cases belong.
	choiceForm = "chosen-cases"
)

// tick is the box by which an officer chooses a case in the list.
func tick(v *console.Visit, r *row) console.HTML {
	if !isOfficer(v) || !slices.ContainsFunc(screening.Verdicts, r.Allows) {
		return ""
	}
	var checked console.HTML
	if v.Param("tick") == "all" {
		checked = " checked"
	}
	return console.Text(`<input type="checkbox" form="%v" name="case" value="%v" aria-label="Choose %v"%v> `, choiceForm, r.ID, r.about.title, checked)
}

// choiceSection leads from the ticks to showSeveral.
func choiceSection(v *console.Visit) console.Section {
	var choices []console.Choice
	for _, verdict := range screening.Verdicts {
		choices = append(choices, console.Choice{Value: string(verdict), Label: verdicts[verdict].button})
	}
	choices = append(choices, console.Choice{Value: "second", Label: "Approve or reject another officer’s decision"})
	form := console.Form{
		ID: choiceForm, Path: v.Console().Root() + severalPath, Get: true, Button: "Review the ticked cases",
		Fields: []console.Field{{Name: "verdict", Label: "Decision", Choices: choices}},
	}
	return console.Section{Title: "Decide several at once", Note: console.Link(v.With("tick", "all"), "Tick all on this page"), Blocks: []console.Block{form}}
}

// approveSeveralLink leads to all decisions that wait for the reader.
func approveSeveralLink(v *console.Visit) console.HTML {
	return console.Link(v.Console().Root()+severalPath, "Approve several at once")
}

// several is cases on their way to one form. Each request names the revision or the wish that its card shows.
type several struct {
	cards   []console.Card
	cases   []store.ID // of each card
	items   []console.Item
	leftOut console.Table
	isGrave bool
	hasMore bool // more decisions wait for the reader than the form takes
}

func (s *several) add(v *console.Visit, c *screening.Case, card console.Card, verdict screening.Verdict, r console.Request) {
	card.Facts = append(card.Facts, subjectFacts(v, c)...)
	card.Acts = nil
	card.Note = caseLink(v, c)
	s.cards = append(s.cards, card)
	s.cases = append(s.cases, c.ID)
	s.items = append(s.items, console.Item{Label: titleLink(v, c), Request: r})
	s.isGrave = s.isGrave || verdict == screening.Reject
}

func titleLink(v *console.Visit, c *screening.Case) console.HTML {
	return console.Link(pathIn(v, casesPath, c.ID), subjectOf(v, c.Subject).title)
}

// showSeveral answers: does one reason hold for all these cases? Without a verdict it has the decisions that wait for the reader.
func showSeveral(v *console.Visit) (console.Content, error) {
	ids := v.Request.URL.Query()["case"]
	if len(ids) > maxConcurrent {
		return console.Content{Headline: "Too many cases", Lead: console.Text("Go back, and choose at most %v cases at once.", maxConcurrent)}, nil
	}
	s := several{leftOut: console.Table{Columns: []console.Column{console.Main("Case"), console.Free("Why")}}}
	chosen := s.visible(v, ids)
	verdict := screening.Verdict(v.Param("verdict"))
	if slices.Contains(screening.Verdicts, verdict) {
		s.addDecisions(v, chosen, verdict)
		return s.content(v, verdicts[verdict].button+": "+console.Count(len(s.items), "case", "cases"), s.decisionAsk(v, verdict)), nil
	}
	s.addWishes(v, chosen, len(ids) == 0 && verdict == "")
	return s.content(v, console.Count(len(s.items), "decision needs", "decisions need")+" your approval", s.secondAsks(v)...), nil
}

// visible returns the cases that exist for the reader, each once.
func (s *several) visible(v *console.Visit, ids []string) (chosen []screening.Case) {
	for i, id := range ids {
		if slices.Contains(ids[:i], id) {
			continue
		}
		c, seen := visibleCase(v, store.ID(console.Key(id)))
		if !seen {
			s.leftOut.Add(console.Mono(console.Key(id)), "There is no such case.")
			continue
		}
		chosen = append(chosen, c)
	}
	return chosen
}

func (s *several) addDecisions(v *console.Visit, chosen []screening.Case, verdict screening.Verdict) {
	for _, c := range chosen {
		switch {
		case !slices.Contains(cases.Takes(v.View, &c), verdict):
			s.leftOut.Add(titleLink(v, &c), console.Text("This decision is not available for this case. Its status is “%v”.", console.Words(c.Status)))
		case v.Booking(v.Console().Tenant(), c.ID):
			s.leftOut.Add(titleLink(v, &c), "Another decision on this case is already pending approval.")
		default:
			card := headOf(v, &c, "Case", console.Plain(effectOf(v, &c, verdict)))
			card.ID = string(c.ID)
			describe(v, &c, &card)
			s.add(v, &c, card, verdict, decideRequestOf(v, &c, verdict))
		}
	}
}

// addWishes adds the decisions that the reader may approve: those on the chosen cases, or else the newest of all.
func (s *several) addWishes(v *console.Visit, chosen []screening.Case, takesAll bool) {
	for _, w := range approval.In(v.View, v.Console().Tenant(), approval.Waiting, nil) {
		d := decisionOf(&w)
		if d.Case == "" {
			continue
		}
		c, seen := visibleCase(v, d.Case)
		isChosen := takesAll || slices.ContainsFunc(chosen, func(other screening.Case) bool { return other.ID == c.ID })
		if !seen || !isChosen || isAsker(v, &w) || slices.Contains(s.cases, c.ID) {
			continue
		}
		if len(s.items) == maxConcurrent {
			s.hasMore = true
			break
		}
		card := headOf(v, &c, verdicts[d.Verdict].button, v.WishAsked(w))
		card.ID = string(w.ID)
		describe(v, &c, &card)
		fillWish(v, &c, &w, &card)
		s.add(v, &c, card, d.Verdict, request(v, "/second", map[string]any{"id": w.ID}))
	}
	for _, c := range chosen {
		if !slices.Contains(s.cases, c.ID) {
			s.leftOut.Add(titleLink(v, &c), "This case has no decision by another officer that you could approve.")
		}
	}
}

func (s *several) decisionAsk(v *console.Visit, verdict screening.Verdict) console.Ask {
	words := verdicts[verdict]
	return console.Ask{
		Open: words.open, Question: console.Text("<b>%v?</b> The reason goes on the record of each case. %v", words.button, countsWords(v, verdict)),
		Fields: []console.Field{reasonField(words.hint)}, Button: words.button, Grave: s.isGrave,
		Items: s.items, Done: console.Text("<b>%v.</b>", words.done), Refused: "Not decided", Then: v.Console().Root() + casesPath,
	}
}

func (s *several) secondAsks(v *console.Visit) []console.Ask {
	approvals := slices.Clone(s.items)
	for i := range approvals {
		approvals[i].Request.Body = map[string]any{"id": s.items[i].Request.Body["id"], "approve": true}
	}
	back := v.Console().Root() + casesPath
	return []console.Ask{{
		Open: "Approve all…", Question: "<b>Approve all?</b> Each decision takes effect as described with its case on this page.", Button: "Approve all", Grave: s.isGrave,
		Items: approvals, Done: "<b>Approved.</b>", Refused: "Not approved", Then: back,
	}, {
		Open: "Reject all…", Question: "The cases stay as they are, and can be decided again.", Fields: []console.Field{reasonField("The officer who requested the decision will see your reason.")},
		Button: "Reject all requests", Items: s.items, Done: "<b>Rejected the request.</b>", Refused: "Not rejected", Then: back,
	}}
}

// content has the buttons below the cards, so that an officer passes every case on the way to them.
func (s *several) content(v *console.Visit, headline string, asks ...console.Ask) console.Content {
	page := console.Content{Headline: headline, Lead: console.Text("You can decide up to %v cases at once. A case that changes before you submit is skipped.", maxConcurrent)}
	if s.hasMore {
		page.Blocks = append(page.Blocks, console.Notice{Tone: console.LookAt, Title: "More decisions are pending approval", Text: "Decide these, and then open this page again."})
	}
	if len(s.leftOut.Rows) > 0 {
		page.Blocks = append(page.Blocks, console.Titled("Left out", s.leftOut))
	}
	for i, card := range s.cards {
		if len(s.cards) > 1 {
			card.Note += " " + console.Link(s.without(v, i), "Leave it out")
		}
		page.Blocks = append(page.Blocks, card)
	}
	if isOfficer(v) && len(s.items) > 0 {
		page.Blocks = append(page.Blocks, console.Acts(asks))
	}
	return page
}

// without is the address of this page without one of its cards.
func (s *several) without(v *console.Visit, card int) string {
	query := url.Values{}
	for i, id := range s.cases {
		if i != card {
			query.Add("case", string(id))
		}
	}
	return console.WithQuery(v.Console().Root()+severalPath, query, "verdict", v.Param("verdict"))
}
