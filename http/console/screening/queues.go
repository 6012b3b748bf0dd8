package screening

import (
	"iter"

	"coffer/fsm/approval"
	"coffer/fsm/regulatory"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/service/screening/cases"
	"coffer/store"
)

type caseRows = iter.Seq2[store.Cursor, screening.Case]

func queues(c *console.Console) []console.Queue {
	roles := officersOf(c)
	if roles == nil {
		return nil
	}
	return []console.Queue{caseQueue(roles), wishQueue(c.Tenant(), roles), reportQueue(roles)}
}

func openedAt(c screening.Case) store.Time { return c.OpenedAt }

func caseValue(v *console.Visit, c screening.Case) console.Value {
	return subjectOf(v, c.Subject).value
}

// caseQueue is the open cases. A decision that waits in the reader's office stands in the place of its case.
func caseQueue(roles []string) console.Queue {
	return console.QueueOf[screening.Case]{
		Kind: "Cases", Roles: roles, Value: caseValue,
		Index: &console.Dated[screening.Case]{
			Scan: func(v *console.Visit, after store.Cursor) caseRows {
				return screening.Cases(v.View, screening.Open, after)
			},
			At:  openedAt,
			Get: func(v *console.Visit, id store.ID) (screening.Case, bool) { return screening.CaseOf(v.View, id) },
		},
		Matter: func(v *console.Visit, c screening.Case) console.Matter {
			if !v.SeesCase(&c) || v.Booking(v.Console().Tenant(), c.ID) {
				return console.Matter{}
			}
			return console.Matter{ID: c.ID, Since: c.OpenedAt}
		},
		Head: func(v *console.Visit, c screening.Case) console.Card {
			return headOf(v, &c, "Case", console.Text("Opened %v. %v", v.When(c.OpenedAt), standingWords(&c, subjectOf(v, c.Subject))))
		},
		Fill: func(v *console.Visit, c screening.Case, card *console.Card) {
			describe(v, &c, card)
			card.Note = console.Text(`<a class="button" href="%v">Open the case</a>`, pathIn(v, casesPath, c.ID))
		},
	}
}

// wishQueue is the decisions that one officer has made, and a second approves or rejects.
func wishQueue(home string, roles []string) console.Queue {
	caseOf := func(v *console.Visit, w *approval.Wish) (screening.Case, bool) {
		return visibleCase(v, decisionOf(w).Case)
	}
	return console.QueueOf[approval.Wish]{
		Kind: "Second approvals", Roles: roles, Index: console.WaitingWishes(home),
		Value: func(v *console.Visit, w approval.Wish) console.Value {
			c, _ := caseOf(v, &w)
			return caseValue(v, c)
		},
		Matter: func(v *console.Visit, w approval.Wish) console.Matter {
			if _, seen := caseOf(v, &w); !seen {
				return console.Matter{}
			}
			return console.Matter{ID: w.ID, Since: w.CreatedAt, Others: isAsker(v, &w)}
		},
		Head: func(v *console.Visit, w approval.Wish) console.Card {
			c, _ := caseOf(v, &w)
			return headOf(v, &c, verdicts[decisionOf(&w).Verdict].button, v.WishAsked(w))
		},
		Fill: func(v *console.Visit, w approval.Wish, card *console.Card) {
			c, _ := caseOf(v, &w)
			describe(v, &c, card)
			fillWish(v, &c, &w, card)
			card.Note += " " + caseLink(v, &c)
			if !isAsker(v, &w) {
				card.Note += " " + approveSeveralLink(v)
			}
		},
	}
}

// reportQueue is the reports that decisions have drafted, and nobody has recorded as filed.
func reportQueue(roles []string) console.Queue {
	return console.QueueOf[screening.Case]{
		Kind: "Reports", Roles: roles, Value: caseValue,
		Index: &console.Dated[screening.Case]{
			Scan: func(v *console.Visit, after store.Cursor) caseRows { return screening.Unfiled(v.View, after) },
			At:   openedAt, OldestFirst: true,
			Get: func(v *console.Visit, report store.ID) (screening.Case, bool) {
				return screening.CaseOf(v.View, regulatory.Latest(v.View, report).Case)
			},
		},
		Matter: func(v *console.Visit, c screening.Case) console.Matter {
			if !v.SeesCase(&c) {
				return console.Matter{}
			}
			return console.Matter{ID: c.Report, Since: c.OpenedAt}
		},
		Head: func(v *console.Visit, c screening.Case) console.Card {
			return headOf(v, &c, "Report to file", console.Text("Drafted %v.", v.When(c.ReportOf(v.View).CreatedAt)))
		},
		Fill: func(v *console.Visit, c screening.Case, card *console.Card) {
			r := c.ReportOf(v.View)
			card.Facts = append(reportFacts(v, &r), console.F("API", whereOf(v, &c)))
			card.Acts = []console.Ask{fileAsk(v, &c)}
			card.Note = caseLink(v, &c)
		},
	}
}

func headOf(v *console.Visit, c *screening.Case, what string, asked console.HTML) console.Card {
	about := subjectOf(v, c.Subject)
	return console.Card{Title: console.Text("%v: %v", what, about.title), Sum: about.value.Amount(), Asked: asked}
}

func caseLink(v *console.Visit, c *screening.Case) console.HTML {
	return console.Link(pathIn(v, casesPath, c.ID), "Open the case")
}

// describe adds to a card whose case it is, and what was found.
func describe(v *console.Visit, c *screening.Case, card *console.Card) {
	shown := cases.Show(v.View, v.People, c)
	card.Facts = console.Facts{console.F("Customer", customerOf(v, c.Subject)), console.F("API", whereOf(v, c)), console.F("Found", alertSummary(v, &shown))}
	card.Unusual = warnings(c, subjectOf(v, c.Subject))
	card.Blocks = hitSummary(shown.Hits)
}
