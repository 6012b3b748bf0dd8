package console

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"

	"coffer/http/api"
)

// Item is one of the API requests of an Ask that acts on several objects.
type Item struct {
	Label   HTML // identifies the object in the table of outcomes
	Request Request
	Typed   string `json:",omitzero"` // the member of the request that a Checklist asks for
	Row     string `json:",omitzero"` // keeps the item's idempotency key the same, whichever other rows of a Checklist are chosen
}

// relayItems sends the request of each item with the same form values, and renders a table of the outcomes. An error for one
// item does not stop the others, except that the form is shown again if the first item shows that the form itself is wrong.
// Each item has its own idempotency key, so submitting the form again does only what remains to be done.
func (v *Visit) relayItems(a act) api.Responder {
	table := Table{Columns: []Column{Main("What"), Free("Outcome")}}
	done, requested := 0, 0
	for i, item := range a.Items {
		status, err := v.relayItem(&a, i)
		if i == 0 && err != nil && a.isFaultOfForm(err) {
			return v.askAgain(a, err)
		}
		a.NeedsCode = false // A one-time code can be used only once, so the remaining items go without it.
		table.Add(item.Label, a.outcomeWords(status, err))
		if err == nil {
			done++
		}
		if err == nil && status == http.StatusAccepted {
			requested++
		}
	}
	if a.IsChosen && done == len(a.Items) {
		return v.Done(a.Then, a.allDoneWords(requested))
	}
	content := Content{Headline: Number(done) + " of " + Number(len(a.Items)) + " done", Blocks: []Block{table, Paragraph(Link(a.Then, "Back"))}}
	if done < len(a.Items) {
		content.Lead = Look("The table shows why the other items were not done.")
	}
	return v.Answer(http.StatusOK, content)
}

func (v *Visit) relayItem(a *act, i int) (status int, err error) {
	one := *a // The copy shares its Fields with a, so that a keeps the values that were typed.
	one.Request = a.Items[i].Request
	one.Request.Step = "-" + cmp.Or(a.Items[i].Row, strconv.Itoa(i))
	request, err := one.fill(v.Request.PostForm)
	if err != nil {
		return 0, err
	}
	var answer recorder
	err = v.steppingUp(a, func() error { return v.relay(&answer, request, a.Key) })
	return answer.status, err
}

// isFaultOfForm reports whether an error would be the same for every item: a form field is invalid, or a second-factor code is
// needed.
func (a *act) isFaultOfForm(err error) bool {
	field := detail(refusalOf(err).Problem, "field")
	return a.NeedsCode || slices.ContainsFunc(a.Fields, func(f Field) bool { return f.Name == field })
}

// allDoneWords says what has become of the chosen rows of a Checklist, of which some wait for a second person.
func (a *act) allDoneWords(requested int) HTML {
	switch {
	case len(a.Items) == 0:
		return "<b>Nothing was done,</b> because no row was ticked or filled in."
	case requested > 0:
		return Text("<b>A second person must approve %v.</b> Nothing changes until then.", Count(requested, "request", "requests"))
	}
	return Text("%v %v done.", a.Done, Count(len(a.Items), "row is", "rows are"))
}

func (a *act) outcomeWords(status int, err error) HTML {
	switch {
	case err == nil && status == http.StatusAccepted:
		return "<b>Requested.</b> A second person must approve this."
	case err == nil:
		return a.Done
	case refusalOf(err).Problem.Code == api.CodeOutcomeUnknown:
		return Look("It is not known whether this succeeded. Reload this page to retry: the action is never carried out twice.")
	}
	return Text("%v %v", Look(a.Refused+"."), cause(refusalOf(err)))
}
