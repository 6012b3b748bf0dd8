package console

import (
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"coffer/http/api"
)

// Ask is a button, the question that follows it, and the act that a yes means.
type Ask struct {
	Open     string `json:"-"` // opens the question, such as "Approve…"; without it Button acts at once
	Question HTML   // the facts, and what happens next
	Fields   []Field
	Button   string // repeats the act, such as "Send 480,000.00 KZT"
	Grave    bool   // it harms and cannot be undone

	Request Request
	Items   []Item `json:",omitzero"` // are sent in place of Request, one by one; a page with their outcomes leads on to Then
	Counts  bool   `json:",omitzero"` // it may be one approval of several, see Office.Waits
	Queues  bool   `json:",omitzero"` // its 202 means done, not that a second person has to agree
	Done    HTML   // stands on the next page, such as "<b>Sent 480,000.00 KZT.</b>"
	Refused string // begins the headline of a refusal, such as "Not sent"
	Then    string // path of the next page; the one that asks when empty
	LeadsOn bool   `json:"-"` // Then counts in the queue too, whose acts otherwise lead back to it

	// To is the path of a Page whose Do acts, in place of a Request. Its form has the
	// fields, and an idempotency key as "key".
	To string `json:"-"`

	by *Visit // of the office that acts, on a page that shows several
}

// Request is a call of the API.
type Request struct {
	Method, Path string
	Body         map[string]any
	As           Desk // the signed-in user when zero
	// Step tells apart the calls of one path that Send makes for one form.
	Step string `json:"-"`
}

// Post is a request with the method POST; its body may be nil.
func Post(path string, body map[string]any) Request {
	return Request{Method: http.MethodPost, Path: path, Body: body}
}

// Desk lets who holds a role call routes of a scheme as an operator of a platform. The
// operator's name is the id of the user.
type Desk struct{ Role, Scheme, Platform string }

// Request is a call as the operator.
func (d Desk) Request(method, path string, body map[string]any) Request {
	return Request{Method: method, Path: path, Body: body, As: d}
}

const actPath = "/act"

// act is an Ask on its way through the browser, signed for one session.
type act struct {
	Ask
	Key  string // for idempotency: a double click acts once
	Back string

	NeedsCode bool // the API has asked for a fresh second factor

	IsChecklist bool `json:",omitzero"` // its form says which of its Items to send
	IsChosen    bool `json:",omitzero"` // its Items are those that such a form has chosen
}

// question is an act as its form shows it.
type question struct {
	act
	ID, Action, Signed string
	Shown              bool // without being opened
}

func (question) name() string { return "question" }

// Questions makes the forms of asks.
func (s scope) Questions(asks []Ask) []question {
	list := make([]question, len(asks))
	for i, ask := range asks {
		list[i] = cmp.Or(ask.by, s.v).question(act{Ask: ask, Key: rand.Text(), Back: s.v.Request.URL.RequestURI()})
	}
	return list
}

// id names a form by what it does: a page that is loaded anew never opens another.
func (a *Ask) id() string {
	sum := sha256.Sum256(fmt.Append(nil, a.To, a.Request, a.Button))
	return "ask-" + hex.EncodeToString(sum[:6])
}

func (v *Visit) question(a act) question {
	q := question{act: a, ID: a.id(), Action: cmp.Or(a.To, v.console.root+actPath)}
	if a.To == "" {
		q.Signed = v.console.sign("act "+v.who.Session, a)
	}
	if a.NeedsCode {
		q.Fields = append(slices.Clip(q.Fields), stepUpField)
	}
	return q
}

// Confirm is the question of an Ask as a block that is open already. Its link "Back" leads to back.
func (v *Visit) Confirm(ask Ask, back string) Block {
	q := v.question(act{Ask: ask, Key: rand.Text(), Back: back})
	q.Shown = true
	return q
}

// relayAct sends the request of an Ask to the API.
func relayAct(v *Visit) (api.Responder, error) {
	var a act
	if !v.console.verify("act "+v.who.Session, v.Request.PostFormValue("act"), &a) {
		return v.Answer(http.StatusBadRequest, Content{
			Headline: "Nothing was done", Lead: "This form was loaded during an earlier sign-in and is no longer valid. Reload the page and submit the form again.",
		}), nil
	}
	if a.IsChecklist && !a.IsChosen {
		a.choose(v.Request.PostForm)
	}
	if len(a.Items) > 0 || a.IsChosen {
		return v.relayItems(a), nil
	}
	var answer recorder
	request, err := a.fill(v.Request.PostForm)
	if err == nil {
		err = v.steppingUp(&a, func() error { return v.relay(&answer, request, a.Key) })
	}
	switch {
	case err != nil:
		return v.askAgain(a, err), nil
	case answer.status == http.StatusAccepted && !a.Queues:
		return v.Done(cmp.Or(a.Then, a.Back), "<b>A second person must approve this.</b> Nothing changes until then."), nil
	case a.Counts && v.console.office.Waits(answer.Bytes()):
		return v.Done(cmp.Or(a.Then, a.Back), "<b>Another approval is needed.</b> Nothing changes until enough people have approved."), nil
	}
	return v.Done(cmp.Or(a.Then, a.Back), a.Done), nil
}

// askAgain says why an act has not happened, and offers it once more. The key stays the
// same, since nobody may know whether it has.
func (v *Visit) askAgain(a act, err error) api.Responder {
	r := refusalOf(err)
	if v.wantsCode(err) {
		return v.askForCode(a, r)
	}
	content := Content{Headline: cmp.Or(a.Refused, "Nothing was done"), Blocks: []Block{v.Explain(err)}}
	switch r.Problem.Code {
	case api.CodeOutcomeUnknown:
		content = Content{Headline: "It is not known whether the action succeeded", Lead: Text("Press “%v” again. This is safe, because the action is never carried out twice.", a.Button)}
	case api.CodeKeyReused:
		return v.Done(a.Back, "<b>This form was already submitted with different values.</b> Only the first submission counts. To make another change, fill in the form again.")
	}
	if detail(r.Problem, "currentStatus") != "" || isOutdatedDecision(r) { // the same button would be refused again
		return v.NotDone("Nothing was changed", cmp.Or(a.Then, a.Back), err)
	}
	for i := range a.Fields {
		if a.Fields[i].After == r.Problem.Code {
			a.Fields[i].After = ""
		}
		if f := &a.Fields[i]; detail(r.Problem, "field") == f.Name {
			f.Wrong = "This " + cmp.Or(detail(r.Problem, "reason"), "was refused") + "."
			if strings.Contains(f.Name, ".") && (f.InRow || f.Fold != "") { // Its name is a path, such as "amounts.0".
				content.Blocks = []Block{Notice{Tone: LookAt, Title: f.Label + " " + detail(r.Problem, "reason") + "."}}
			}
		}
	}
	q := v.question(a)
	q.Shown = true
	content.Blocks = append(content.Blocks, q)
	return v.Answer(r.Answer.Status, content)
}
