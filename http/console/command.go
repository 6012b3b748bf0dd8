package console

import (
	"cmp"
	"fmt"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/ledgerchain"
	"coffer/store"
)

// exactTime is the layout of the time of a command or an entry.
const exactTime = "on 2 January 2006 at 15:04:05.000 MST"

func commandID(a fsm.Answered) string { return fmt.Sprintf("%d-%d", a.Index, a.Ordinal) }

// commandTitle is what a command is called, with its fate unless that is the normal one.
func commandTitle(a fsm.Answered) string {
	name, _, _ := strings.Cut(a.Command, "/")
	_, verb, _ := strings.Cut(name, ".")
	words := modules.WordsOf(a.Command)
	title := cmp.Or(a.Title, words.Title, words.RequestTitle, plainWords(verb))
	switch {
	case a.Waits:
		return title + " requested"
	case a.Title != "" && a.Rejection == nil && endsOfRequests[name] != "":
		return title + endsOfRequests[name]
	case a.Rejection != nil:
		return title + " refused"
	case a.Replayed:
		return title + " sent again"
	}
	return title
}

var endsOfRequests = map[string]string{
	"approval.approve": " approved", "approval.approve_danger": " approved",
	"approval.reject": " rejected", "approval.reject_danger": " rejected",
	"approval.withdraw": " withdrawn", "approval.prepare_alone": " announced by one operator, to be carried out without an approver",
}

var abbreviations = strings.NewReplacer("Kyc", "KYC", "kyc", "KYC")

func plainWords(code string) string { return abbreviations.Replace(Words(code)) }

// commandFate explains a title that is not the normal one.
func commandFate(a fsm.Answered) string {
	switch {
	case a.Waits:
		return "The request is pending approval by a second person."
	case a.Rejection != nil:
		return plainWords(a.Rejection.Code) + ". No money moved."
	case a.Replayed:
		return "The request repeated an idempotency key, so it got the original response and was not carried out again."
	}
	return ""
}

// commandActor is who has asked, unless a part keeps that secret.
func (v *Visit) commandActor(a fsm.Answered) HTML {
	switch who := a.Actor; {
	case who.Kind == fsm.Anonymous || v.console.keepsSecret(a.Command):
		return ""
	case who.Kind == fsm.User:
		return Plain(v.Name(who.Tenant, store.ID(who.ID)))
	}
	return actorKinds[a.Actor.Kind]
}

var actorKinds = map[fsm.ActorKind]HTML{fsm.Service: "Service", fsm.Node: "System", fsm.Operator: "Operator", fsm.Key: "API key"}

// commandEntries returns what the reader sees of the first entries that a command has
// written, and whether it has written more.
func (v *Visit) commandEntries(a fsm.Answered, most uint64) (entries []ledger.Fact, more bool) {
	first := ledger.HeightAfterRecent(v.View, a.At-1) - 1
	for index := first; index < ledger.Size(v.View); index++ {
		if e, _ := ledgerchain.EntryAt(v.View, index); store.Time(e.Time) > a.Until {
			break
		}
		if index == first+most {
			return entries, true
		}
		if f := ledger.FactAt(v.View, index); v.seesEntry(&f) {
			entries = append(entries, f)
		}
	}
	return entries, false
}

func showCommand(v *Visit) (Content, error) {
	id := v.Param("id")
	a, found := v.findCommand(func(a fsm.Answered) bool { return commandID(a) == id })
	if !found {
		return Content{Headline: "This node no longer has the details of that command", Lead: Text(
			"A node keeps only the last %v commands since it started. If the command moved money, you can find it in the %v.", Number(keptCommands), Link(Path("transactions"), "transactions"))}, nil
	}
	content := Content{
		Headline: commandTitle(a), Lead: Text("Processed %v. %v", v.TimeAs(a.At, exactTime), commandFate(a)),
		Aside: Facts{F("Requested by", v.commandActor(a)), F("Log index", Number(a.Index)), F("Command", Mono(a.Command)), F("Request id", Mono(a.RequestID))},
	}
	if a.Rejection != nil {
		content.Blocks = []Block{Section{Title: "Error", Note: "Amounts in minor units", Blocks: []Block{Paragraph(Mono(a.Rejection))}}}
	} else {
		entries, more := v.commandEntries(a, PageRows)
		section := Titled("Ledger entries", v.entryTable(entries, "This command moved no money."))
		if more {
			section.Note = Text("The first %v", PageRows)
		}
		content.Blocks = []Block{section}
	}
	content.Blocks = append(content.Blocks, v.requestBlocks(a)...)
	return content, nil
}

// requestBlocks show how a command was asked for, as far as this node knows.
func (v *Visit) requestBlocks(a fsm.Answered) (blocks []Block) {
	if line, kept := v.curl(a); kept {
		blocks = append(blocks, Code{Label: "Set $TOKEN to the access token of the user who sent the request", Copy: "Copy as curl", Text: line})
	}
	repeats := 0
	for later := range v.console.Recent.business.all {
		if later.At > a.At && later.Replayed && later.RequestID == a.RequestID {
			repeats++
		}
	}
	if repeats > 0 {
		blocks = append(blocks, Paragraph(Text("The same request was received %v. Each repeat got the original response and moved no money.", Count(repeats, "more time", "more times"))))
	}
	if blocks == nil {
		return nil
	}
	return []Block{Titled("Request", blocks...)}
}
