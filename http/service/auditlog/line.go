// Package auditlog reads the audit log as sentences, for the console, the admin API and the command line.
//
// The log is the hash-chained journal of package fsm. Until version 3 that had only what operators did,
// so for the time before, the acts of staff come from the users' own trails. Sentences are made when
// they are read: the log holds ids, and a name or a note that has been erased is gone from them too.
package auditlog

import (
	"strings"
	"time"

	"coffer/http/api"
	"coffer/store"
)

// The sources of lines.
const (
	Staff     = "staff"
	Operators = "operators" // and the nodes themselves
	Provider  = "provider"  // the identity provider
)

// The outcomes of an act.
const (
	Done     = "done"
	Waiting  = "waiting"  // for a second person
	Approved = "approved" // by a second person, and done
	Rejected = "rejected" // by a second person
	Refused  = "refused"  // by a rule, or it has failed
)

// Line is one act.
type Line struct {
	Number   uint64 // of its record, from 1; 0 for a row of a user's trail
	Time     store.Time
	Source   string
	Command  string // without its version, such as "wallet.freeze"
	Group    string // one of Groups
	Platform string // in which it was asked; empty at the admin socket and for nodes
	Concerns string // the platform that its input names, else Platform
	OfNodes  bool   // it concerns the cluster or its settings, and no customer

	Case store.ID // of screening, if the act is on one; only those who see the case may see the line

	Who     Person // has acted, or has asked for the act
	Second  Person // has approved or rejected it
	Outcome string
	Parts   []Part // of the sentence, without its note
	Note    string // why, in the words of the people; a rejection has these among its Parts, with whose they are
}

// Person is somebody as they were at the time of an act.
type Person struct {
	ID    string // what Filter.Person finds them by
	Name  string
	User  bool     // ID is that of a user, who has chosen the name
	Roles []string // unknown for acts before version 3
}

// Part is a piece of a sentence. With a Kind it names an object, to which a page may link.
type Part struct {
	Text string
	Kind string // such as "user" or "ticket"
	ID   string
}

// Sentence is the whole line as text.
func (l *Line) Sentence() string {
	var text strings.Builder
	for _, p := range l.Parts {
		text.WriteString(p.Text)
	}
	if l.Note != "" {
		text.WriteString(": " + l.Note)
	}
	return text.String()
}

// Row is a Line as text, for JSON and CSV.
type Row struct {
	Number      uint64   `json:"number,omitzero" doc:"Of its record; acts of staff before version 3 have none"`
	Time        api.Time `json:"time"`
	Source      string   `json:"source" doc:"staff, operators or provider"`
	Act         string   `json:"act" doc:"The command, without its version"`
	Outcome     string   `json:"outcome" doc:"done, waiting, approved, rejected or refused"`
	Who         string   `json:"who" doc:"Id or login account of who has acted or asked"`
	Roles       []string `json:"roles,omitempty" doc:"That they held then"`
	Second      string   `json:"second,omitempty" doc:"Id or account of who has approved or rejected it"`
	SecondRoles []string `json:"secondRoles,omitempty"`
	Objects     []string `json:"objects,omitempty" doc:"Ids of what the sentence names"`
	Sentence    string   `json:"sentence"`
}

// Row returns the line as text.
func (l *Line) Row() Row {
	row := Row{
		Number: l.Number, Time: api.Time(l.Time), Source: l.Source, Act: l.Command, Outcome: l.Outcome, Sentence: l.Sentence(),
		Who: l.Who.ID, Roles: l.Who.Roles, Second: l.Second.ID, SecondRoles: l.Second.Roles,
	}
	for _, p := range l.Parts {
		if p.ID != "" && p.Kind != ActorPart {
			row.Objects = append(row.Objects, p.ID)
		}
	}
	return row
}

// Columns is the first row of an export.
func Columns() []string {
	return []string{"time", "number", "source", "act", "outcome", "who", "roles", "second", "second_roles", "objects", "sentence"}
}

// Cells are the values of Columns, with the time in a zone. No spreadsheet reads them as formulas.
func (r *Row) Cells(zone *time.Location) []string {
	number := ""
	if r.Number != 0 {
		number = decimal(r.Number)
	}
	return []string{
		store.Time(r.Time).Std().In(zone).Format(time.RFC3339), number, r.Source, api.Cell(r.Act), r.Outcome,
		api.Cell(r.Who), strings.Join(r.Roles, " "), api.Cell(r.Second), strings.Join(r.SecondRoles, " "),
		api.Cell(strings.Join(r.Objects, " ")), api.Cell(r.Sentence),
	}
}
