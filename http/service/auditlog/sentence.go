package auditlog

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/audit/staff"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// ActorPart is the Kind of a Part that names Line.Who or Line.Second.
const ActorPart = "actor"

const (
	userPart  = "user"  // names a user who is an object of the sentence
	quotePart = "quote" // has the words of a person, and no id
)

// act is a record on its way to a Line.
type act struct {
	fsm.AuditRecord
	number uint64
	in     input // zero until open
	words  wording

	keysRead int // to word it, which a search counts as work
}

// nodeNotes are the actions without a command that concern no customer.
var nodeNotes = []string{"backup", "verify", "transfer", "promote", "demote", "remove", "membership"}

func (a *act) source() string {
	switch {
	case a.Actor.NoVote:
		return Operators
	case a.Actor.Kind == fsm.User, a.Actor.Kind == fsm.Key:
		return Staff
	case a.Actor.Kind == fsm.Service && a.Actor.ID == identity.Provider:
		return Provider
	}
	return Operators
}

// open decodes the input. A request of a platform's operator becomes the act that it asks for.
func (a *act) open() {
	if a.in.texts == nil {
		a.in = decode(a.Command, a.Input)
	}
	carried, _ := a.in.value("Payload").([]byte)
	if a.Command == approval.AskFor.Name && carried != nil {
		a.Command = a.in.text("Command")
		a.in = decode(a.Command, carried)
		a.Waits = a.Refused == ""
	}
	if a.Command == clerk.Do.Name {
		a.openTask()
	}
	a.words = wordingOf(unversioned(a.Command), a.in)
	if a.Command == fsm.RecordAction.Name && a.in.text("Action") != "look" {
		a.readAbout(a.in.text("About"))
	}
	if a.Command == fsm.RecordAction.Name && a.in.text("Action") == "backup" {
		a.in.texts = map[string]string{"About": backupWords.Replace(a.in.text("About"))}
	}
}

// openTask makes the act the command that a task of staff has carried, with the task's ledger and note.
func (a *act) openTask() {
	task := a.in
	carried, _ := task.value("Payload").([]byte)
	a.Command = task.text("Command")
	a.in = decode(a.Command, carried)
	a.in.texts = map[string]string{"Note": task.text("Note")}
	if name := task.text("Ledger"); name != "" {
		a.in.texts["Ledger"] = name
		if payment.LedgerOf(a.in.text("Tenant")) != name { // Otherwise the input says which of the ledger's bank accounts it concerns.
			a.in.texts["Tenant"] = name
		}
	}
}

// backupWords rewords the note of a backup, which is stored as "sha256 … for 0 recipients".
var backupWords = strings.NewReplacer(" for 0 recipients", ", not encrypted", " for 1 recipients", ", encrypted for 1 recipient", " for ", ", encrypted for ")

// readAbout finds the fate of an action without a command, which its note has only in words.
func (a *act) readAbout(about string) {
	subject, code, refused := strings.Cut(about, " refused: ")
	switch {
	case about == "asked for": // Another record tells how it has ended.
		a.words.verb = "ask to " + strings.TrimSuffix(a.words.verb, " ({About})")
	case refused:
		a.Refused, a.in.texts = code, map[string]string{"About": subject}
	case strings.HasSuffix(about, " failed"):
		a.Refused, a.in.texts = failed, map[string]string{"About": strings.TrimSuffix(about, " failed")}
	}
}

// failed stands in place of the code of a refusal where an action has ended with an error.
const failed = "failed"

// heading is the line of an open act without people and words, which is enough to tell who may see it.
func (r *Reader) heading(a *act) Line {
	l := Line{Number: a.number, Time: a.Time, Source: a.source(), Command: unversioned(a.Command), Group: a.words.group, Outcome: a.outcome()}
	l.Platform = identity.PlatformOf(r.View, usable(a.Actor.Tenant))
	l.Concerns = l.Platform
	if tenant := a.tenant(); tenant != "" {
		l.Concerns = identity.PlatformOf(r.View, tenant)
	}
	if strings.HasPrefix(l.Command, "screening.") {
		l.Case = store.ID(usable(a.in.text("Case")))
	}
	l.OfNodes = strings.HasPrefix(l.Command, "system.") || strings.HasPrefix(l.Command, "settings.")
	if a.Command == fsm.RecordAction.Name {
		l.OfNodes = slices.Contains(nodeNotes, a.in.text("Action"))
	}
	return l
}

// tenant is the one that the input names, if it names one. For a ledger's bank account, it is that ledger.
func (a *act) tenant() string {
	return payment.LedgerOf(usable(cmp.Or(a.in.text("Tenant"), a.in.text("Subject.Tenant"))))
}

func (a *act) outcome() string {
	switch {
	case a.Refused == staff.Rejected:
		return Rejected
	case a.Refused == fsm.ErrSecondOperator.Code, a.Refused == fsm.ErrApproverRequired.Code:
		return Waiting
	case a.Refused != "":
		return Refused
	case a.Second != "":
		return Approved
	case a.Waits:
		return Waiting
	}
	return Done
}

// word gives a heading its people, its sentence and its note.
func (r *Reader) word(a *act, l *Line) {
	l.Who, l.Second = r.who(a), r.second(a)
	if r.hides(l.Command) {
		l.Who, l.Second = Person{Name: "Somebody"}, Person{Name: "Somebody else"}
	}
	s := sentence{Reader: r, act: a, platform: l.Platform}
	switch l.Outcome {
	case Done:
		s.person(l.Who)
		s.write(" " + Past(a.words.verb))
	case Waiting:
		s.person(l.Who)
		s.write(" asked to " + a.words.verb)
	case Refused:
		s.person(l.Who)
		if a.Refused == approval.WithdrawnRecord {
			s.write(" withdrew their request to " + a.words.verb)
			break
		}
		s.write(" tried to " + a.words.verb)
		s.plain(fate(a.Refused))
	default:
		s.person(l.Second)
		s.plain(" " + l.Outcome + " ")
		s.person(l.Who)
		s.write("’s " + cmp.Or(a.words.noun, "request to "+a.words.verb))
	}
	switch {
	case a.Command == screening.Decide.Name: // Its reason may name the subject, who may read this log. The case has it.
	case l.Outcome != Rejected:
		l.Note = s.notes(append(s.storedNotes(), a.Reason)...)
	case l.Source == Staff:
		s.quote(l.Second, "reason", s.notes(a.Reason))
		s.quote(l.Who, "note", s.notes(s.storedNotes()...))
	default: // The record of operators has the reason of who has asked. That of the rejection is in a record of its own.
		s.quote(l.Who, "note", s.notes(append(s.storedNotes(), a.Reason)...))
	}
	l.Parts = s.parts
	r.tellApart(l)
}

func fate(refusal string) string {
	if refusal == failed {
		return ", which failed"
	}
	return ", which was refused (" + spaced(refusal) + ")"
}

func (r *Reader) hides(command string) bool { return r.Secret != nil && r.Secret(command) }

func (r *Reader) who(a *act) Person {
	p := Person{ID: a.Actor.ID, Name: fsm.Signature(a.Actor), Roles: a.Roles}
	u, isUser := staff.UserBehind(r.View, a.Actor)
	switch {
	case isUser:
		p.Name, p.User = r.name(u), true
	case a.source() == Provider:
		p.Name = "The identity provider"
	case a.Actor.Kind == fsm.Key && !a.Actor.NoVote:
		p.Name = r.credentialName(a.Actor.ID)
	case a.Actor.Kind == fsm.Node:
		p.Name = "The node " + a.Actor.ID
	case isOfPlatform(a.Actor):
		p.Name = a.Actor.ID + " of " + a.Actor.Tenant
	case a.Actor.Kind == fsm.Operator:
		p.ID = cmp.Or(a.Actor.Person(), p.ID) // Operators share the account under which the command runs.
	}
	return p
}

// second is a user's id for staff, and "account@machine" or "id@platform" for operators.
func (r *Reader) second(a *act) Person {
	if a.Second == "" {
		return Person{}
	}
	who := fsm.Actor{Kind: a.Actor.Kind, ID: a.Second, Tenant: a.Actor.Tenant}
	if who.Kind == fsm.Key { // Staff approve what a key has asked for, as operators of its platform.
		who.Kind = fsm.Operator
	}
	if who.Kind == fsm.Operator {
		who.From = a.Second
		who.ID = cmp.Or(who.Person(), a.Second)
	}
	p := Person{ID: who.ID, Name: a.Second, Roles: a.SecondRoles}
	u, isUser := staff.UserBehind(r.View, who)
	switch {
	case isUser:
		p.Name, p.User = r.name(u), true
	case isOfPlatform(who):
		p.Name = who.ID + " of " + who.Tenant
	}
	return p
}

// isOfPlatform is true for an operator whom a platform knows by a token.
func isOfPlatform(who fsm.Actor) bool {
	return who.Kind == fsm.Operator && who.Tenant != "" && who.From == who.ID+"@"+who.Tenant
}

// name is the id where the name is erased, or is not for this reader.
func (r *Reader) name(u identity.User) string { return cmp.Or(r.Name(u), string(u.ID)) }

// sentence is one that is being written.
type sentence struct {
	*Reader
	*act
	platform string
	parts    []Part
}

func (s *sentence) plain(text string) {
	if text != "" {
		s.parts = append(s.parts, Part{Text: text})
	}
}

func (s *sentence) object(kind, id, text string) {
	s.parts = append(s.parts, Part{Text: text, Kind: kind, ID: id})
}

func (s *sentence) person(p Person) { s.object(ActorPart, p.ID, p.Name) }

// quote adds words, if there are any, and says whose they are.
func (s *sentence) quote(by Person, what, words string) {
	if words == "" {
		return
	}
	s.plain("; ")
	s.person(by)
	s.plain("’s " + what + ": “")
	s.object(quotePart, "", words)
	s.plain("”")
}

// write adds a wording, with what its braces stand for.
func (s *sentence) write(words string) {
	for words != "" {
		before, rest, found := strings.Cut(words, "{")
		s.plain(before)
		if !found {
			return
		}
		var braces string
		braces, words, _ = strings.Cut(rest, "}")
		s.fill(braces)
	}
}

// fill names an object by its id alone if its row lies in a file of the archive that cannot be read.
func (s *sentence) fill(braces string) {
	writer, path, named := strings.Cut(braces, ":")
	if braces == "Role" {
		serves := settings.Served(settings.Surfaces.Of(s.View)).Has
		s.plain(identity.RoleNameIn(serves, s.in.text(braces)))
		return
	}
	isOfStaff := strings.HasPrefix(s.Command, "identity.") && strings.HasSuffix(braces, "Tenant") && s.in.text(braces) == identity.AEVION
	if isOfStaff && !settings.Serves(s.View, identity.AEVION) {
		s.plain("the console") // The staff of every installation are stored as users of AEVION.
		return
	}
	if braces == "Tenant" && concernsBankAccount(s.Command) {
		if name, isOfSeveral := BankAccountName(s.View, s.in.text(braces)); isOfSeveral {
			s.plain(name)
			return
		}
	}
	if !named {
		s.plain(s.in.text(braces))
		return
	}
	written := len(s.parts)
	if tryArchive(func() { writers[writer](s, path) }) != nil {
		s.parts = s.parts[:written]
		s.plain(s.in.text(path))
	}
}

// noteMembers are where inputs have the words of who acts.
var noteMembers = []string{"Note", "Reason", "Order.Reason", "Remarks", "Memo"}

// storedNotes are what who has acted or asked has written into the input.
func (s *sentence) storedNotes() (stored []string) {
	for _, path := range noteMembers {
		if text, isText := s.in.value(path).(string); isText {
			stored = append(stored, text)
		}
	}
	if orders := refundOrders(s.in, "Rows"); len(orders) == 1 {
		stored = append(stored, orders[0].Reason)
	}
	return stored
}

// notes decrypts texts, and joins those that differ.
func (s *sentence) notes(stored ...string) string {
	var notes []string
	for _, text := range stored {
		text = s.Text(s.platform, text)
		if text != "" && !slices.Contains(notes, text) {
			notes = append(notes, text)
		}
	}
	return strings.Join(notes, " — ")
}

func tryArchive(read func()) (unreadable error) {
	defer store.CatchArchiveError(&unreadable)
	read()
	return nil
}

var separators = strings.NewReplacer("_", " ", ".", " ")

// spaced turns a code such as "period_closed" into words.
func spaced(code string) string { return separators.Replace(code) }

// maxIDLength bounds what is looked up, in bytes.
const maxIDLength = 200

// usable is empty for a text that could be no key of a row. Refused requests are recorded with whatever they held.
func usable(id string) string {
	if len(id) > maxIDLength || strings.ContainsRune(id, 0) {
		return ""
	}
	return id
}
