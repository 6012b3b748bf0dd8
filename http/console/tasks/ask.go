package tasks

import (
	"encoding/base64"

	"coffer/fsm"
	"coffer/fsm/clerk"
	"coffer/http/console"
	"coffer/store"
)

// Description is a task in the words of its forms, and of the card of its second person.
type Description struct {
	Title  string        // names the task, such as "Correction in shop"
	Value  console.Value // zero if it moves no single amount
	Button string        // such as "Book 7.00 EUR"
	Done   string        // such as "Booked 7.00 EUR"
	Effect console.HTML  // says in whole sentences what a yes brings about
	Grave  bool          // it harms and cannot be undone
	Then   string        // the path of the page that follows its effect; the page of the form if it is empty
	// Fill adds the facts to a card. Only it may read archived history. It may be nil.
	Fill func(*console.Card)
}

// May reports whether the reader may ask for a command now.
func May[In, Out any](v *console.Visit, command fsm.Command[In, Out]) bool {
	return v.Holds(clerk.RolesFor(v.View, command.Name)...)
}

// NoteField asks for the words of who asks, which the audit log keeps.
func NoteField(label string, isOptional bool) console.Field {
	return console.Field{Name: "note", Label: label, Hint: "Staff and auditors will read this.", Optional: isOptional}
}

// Request is the call of one of the desk's routes with a task. The route "/ask" takes the task as it is.
func (d *Desk) Request(route string, t clerk.Task) console.Request {
	return console.Post(console.Prefix+d.Path+route, map[string]any{"task": base64.StdEncoding.EncodeToString(store.Encode(&t))})
}

// Ask is the form of a task that is complete but for its note.
func (d *Desk) Ask(v *console.Visit, open string, t clerk.Task, fields ...console.Field) console.Ask {
	return d.AskAt(v, "/ask", open, t, fields...)
}

// AskAt is the form of a task that a route of the desk completes with what is typed into the fields.
func (d *Desk) AskAt(v *console.Visit, route, open string, t clerk.Task, fields ...console.Field) console.Ask {
	words := d.Kinds[t.Command].Describe(v, &t)
	ask := console.Ask{
		Open: open, Fields: fields, Button: words.Button, Grave: words.Grave, Request: d.Request(route, t),
		Question: console.Text("<b>%v?</b> %v %v", words.Button, words.Effect, Counts(v, &t)),
		Done:     console.Text("<b>%v.</b>", words.Done), Refused: "Nothing was done",
	}
	if !takesTwo(v, &t) {
		ask.Then = words.Then
		ask.LeadsOn = words.Then != ""
	}
	return ask
}

func takesTwo(v *console.Visit, t *clerk.Task) bool {
	rule, _ := t.Rule(v.View) // Submitting the task tells of a refusal.
	return rule.TakesTwo
}

// Counts says when a task would take effect.
func Counts(v *console.Visit, t *clerk.Task) string {
	if takesTwo(v, t) {
		return "A second person has to agree."
	}
	return "It counts at once."
}

// Remark says who has last acted alone on a subject, when and why. It is empty if nobody has, and for a reader
// who holds none of the command's roles and is no auditor.
func Remark[In, Out any](v *console.Visit, subject string, command fsm.Command[In, Out]) console.HTML {
	remark, found := clerk.RemarkOn(v.View, subject)
	if !found || !v.Reads(clerk.RolesFor(v.View, command.Name)...) {
		return ""
	}
	return console.Text("%v, %v: %v", v.Colleague(remark.By), v.When(remark.At), console.Typed(v.People.Text(remark.Note)))
}
