package screening

import (
	"cmp"
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/console/tasks"
)

// decisionOf is zero for a wish of another kind.
func decisionOf(w *approval.Wish) screening.Decision {
	return approval.InputOf(w.Act, screening.Decide)
}

// homes are the tenants that have wishes about cases. Those of operators belong to none.
var homes = [...]string{identity.AEVION, identity.VirtuOZ, ""}

// wishesOn lists the wishes about a case that have not been approved, the oldest first. The case itself has its decisions.
func wishesOn(v *console.Visit, c *screening.Case) (all []approval.Wish) {
	for _, home := range homes {
		for _, status := range []approval.Status{approval.Waiting, approval.Rejected, approval.Expired} {
			for _, w := range approval.In(v.View, home, status, nil) {
				if w.CreatedAt < c.OpenedAt {
					break
				}
				if decisionOf(&w).Case == c.ID {
					all = append(all, w)
				}
			}
		}
	}
	slices.SortStableFunc(all, func(a, b approval.Wish) int { return cmp.Compare(a.CreatedAt, b.CreatedAt) })
	return all
}

func askerOf(v *console.Visit, w *approval.Wish) string {
	if w.Operator {
		return "The operator " + w.From
	}
	return officerName(v, string(w.AskedBy))
}

// reasonOf is that of the first officer. An operator's is kept with the request.
func reasonOf(v *console.Visit, w *approval.Wish) console.HTML {
	return console.Typed(v.People.Text(cmp.Or(decisionOf(w).Reason, w.Act.Request)))
}

// isAsker reports whether the reader has asked for a wish that needs another person.
func isAsker(v *console.Visit, w *approval.Wish) bool {
	return v.Is(w.AskedBy) && w.Act.TakesTwo(v.View)
}

// fillWish adds what the first officer wants and why, and the second officer's two buttons.
func fillWish(v *console.Visit, c *screening.Case, w *approval.Wish, card *console.Card) {
	d := decisionOf(w)
	words := verdicts[d.Verdict]
	card.Facts = append(console.Facts{
		console.F("Decision", console.Text("<b>%v</b>", words.button)), console.F("Reason", reasonOf(v, w)), console.F("Effect", effectOf(v, c, d.Verdict)),
	}, card.Facts...)
	reject := console.Ask{
		Open: "Reject…", Question: "The case stays as it is, and can be decided again.", Fields: []console.Field{reasonField("The officer who requested the decision will see your reason.")},
		Button: "Reject request", Request: request(v, "/second", map[string]any{"id": w.ID}), Done: "<b>Rejected the request.</b>", Refused: "Not rejected",
	}
	card.Acts = []console.Ask{{
		Open: "Approve…", Question: console.Text("<b>%v?</b> %v", words.button, effectOf(v, c, d.Verdict)), Button: words.button, Grave: d.Verdict == screening.Reject,
		Request: request(v, "/second", map[string]any{"id": w.ID, "approve": true}), Done: console.Text("<b>%v.</b>", words.done), Refused: "Not approved",
	}, reject}
	tasks.AddEffects(v, w, card)
}

// wishCard shows a wish of the reader's own office on the page of its case.
func wishCard(v *console.Visit, c *screening.Case, w *approval.Wish) console.Card {
	card := console.Card{ID: string(w.ID), Title: "A decision is pending approval by a second officer", Asked: v.WishAsked(*w)}
	fillWish(v, c, w, &card)
	if !isOfficer(v) || isAsker(v, w) {
		card.Acts = nil
	}
	return card
}

// foreignWish tells of a wish that operators or the officers of another office decide.
func foreignWish(v *console.Visit, w *approval.Wish) console.Notice {
	second := console.HTML("A second officer must approve it in the console where it was requested.")
	if w.Operator {
		second = console.Text("A second operator can approve it with %v.", console.Mono("coffer approval approve "+w.ID))
	}
	return console.Notice{
		Tone: console.LookAt, Title: "Another decision is pending approval: " + verdicts[decisionOf(w).Verdict].button,
		Text: console.Text("%v asked %v. %v<br>%v", askerOf(v, w), v.When(w.CreatedAt), second, reasonOf(v, w)),
	}
}

// addEndedWish tells in a timeline of a wish that has not become a decision.
func addEndedWish(v *console.Visit, t *console.Timeline, w *approval.Wish) {
	var end console.HTML
	switch {
	case w.Status == approval.Rejected:
		end = console.Text("%v rejected that request<br>%v", officerName(v, string(w.DecidedBy)), console.Typed(v.People.Text(w.Reason)))
	case w.Status != approval.Expired:
		return
	case w.Ending == approval.Withdrawn:
		end = "The requester withdrew the request"
	case w.DecidedAt < w.ExpiresAt:
		end = "The request became void, because the case changed or the requester lost access"
	default:
		end = "The request expired before a second officer approved it"
	}
	t.Add(w.CreatedAt, console.Text("%v asked: %v<br>%v", askerOf(v, w), verdicts[decisionOf(w).Verdict].button, reasonOf(v, w)))
	t.Add(w.DecidedAt, end)
}
