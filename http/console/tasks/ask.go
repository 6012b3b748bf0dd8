package tasks

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/clerk"
	"coffer/fsm/modules"
	"coffer/http/console"
	"coffer/http/service/auditlog"
	"coffer/store"
)

// May reports whether the reader may ask for a command now.
func May[In, Out any](v *console.Visit, command fsm.Command[In, Out]) bool {
	return v.Holds(clerk.RolesFor(v.View, modules.GuardOf(command.Name))...)
}

// NoteField asks for the words of who asks, which the audit log keeps.
func NoteField(label string, isOptional bool) console.Field {
	return console.Field{Name: "note", Label: label, Hint: "Staff and auditors will read this.", Optional: isOptional}
}

// taskRoles lists the roles that some guard lets carry out a task.
func taskRoles() (roles []string) {
	for _, h := range modules.Handlers() {
		roles = append(roles, h.Guard().Roles...)
	}
	slices.Sort(roles)
	return slices.Compact(roles)
}

// AskRoute takes a task as it is. Other routes complete one with what is typed.
const AskRoute = path + "/ask"

// Request is the call of a route below console.Prefix with a task.
func Request(route string, t clerk.Task) console.Request {
	return console.Post(console.Prefix+route, map[string]any{"task": base64.StdEncoding.EncodeToString(store.Encode(&t))})
}

// Ask is the form of a task that moves no amount, and is complete but for its note.
func Ask(v *console.Visit, open string, t clerk.Task, fields ...console.Field) console.Ask {
	return AskAt(v, AskRoute, open, t, console.Value{}, fields...)
}

// AskAt is the form of a task about an amount, which it sends to a route.
func AskAt(v *console.Visit, route, open string, t clerk.Task, sum console.Value, fields ...console.Field) console.Ask {
	ask := Question(WordsOf(&t), sum, "", Request(route, t))
	ask.Open = open
	ask.Fields = fields
	ask.Question += Counts(TakesTwo(v, &t))
	return ask
}

// WordsOf returns the texts of a task's command, in the variant that fits its input.
func WordsOf(t *clerk.Task) fsm.Words { return modules.WordsOf(t.Command).ForInput(t.Payload) }

// Question asks whether a guarded command is to be carried out. The parties are those of effects.Reader.Parties, or empty.
func Question(words fsm.Words, sum console.Value, parties string, r console.Request) console.Ask {
	amount := "the money"
	if sum != (console.Value{}) {
		amount = sum.String()
	}
	button := strings.ReplaceAll(cmp.Or(words.Button, "Approve the request"), "{sum}", amount)
	done := auditlog.Past(strings.ToLower(button[:1]) + button[1:])
	if words.Done != "" {
		done = strings.ReplaceAll(words.Done, "{sum}", amount)
	}
	return console.Ask{
		Button: button, Grave: words.Grave, Request: r, Question: console.Text("<b>%v?</b> %v", button+parties, words.Warning),
		Done: console.Text("<b>%v.</b>", capitalized(done)+parties),
	}
}

// capitalized takes a text that begins with a word of ours.
func capitalized(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// TakesTwo reports whether a task would wait for a second person.
func TakesTwo(v *console.Visit, t *clerk.Task) bool {
	rule, _ := modules.GuardOf(t.Command).Staff(v.View, t.Ledger, t.Payload) // Submitting the task tells of a refusal.
	return clerk.TakesTwo(v.View, &rule)
}

// Counts ends a question with when its act would take effect.
func Counts(takesTwo bool) console.HTML {
	if takesTwo {
		return " A second person must approve this."
	}
	return " This takes effect immediately."
}

// Remark says who has last acted alone on a subject, when and why. It is empty if nobody has, and for a reader
// who holds none of the command's roles and is no auditor.
func Remark[In, Out any](v *console.Visit, subject string, command fsm.Command[In, Out]) console.HTML {
	remark, found := clerk.RemarkOn(v.View, subject)
	if !found || !v.Reads(clerk.RolesFor(v.View, modules.GuardOf(command.Name))...) {
		return ""
	}
	return console.Text("%v, %v: %v", v.Colleague(remark.By), v.When(remark.At), console.Typed(v.People.Text(remark.Note)))
}
