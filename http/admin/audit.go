package admin

import (
	"context"
	"encoding/hex"
	"encoding/json/jsontext"
	"fmt"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/service/auditlog"
	"coffer/store"
)

// AuditRecord is one thing that an operator has asked of the cluster, that changed who belongs
// to it, or that staff or the identity provider have done.
type AuditRecord struct {
	Number   uint64         `json:"number" doc:"From 1 on, without a gap"`
	Index    uint64         `json:"index" doc:"Log entry that holds it"`
	Time     api.Time       `json:"time"`
	Actor    string         `json:"actor" doc:"The name that the operator gives, or the id of the node"`
	User     string         `json:"user,omitempty" doc:"Who opened the socket, as the system says"`
	Node     string         `json:"node,omitempty" doc:"At which the operator asked, as its certificate proves"`
	Reason   string         `json:"reason,omitempty"`
	Command  string         `json:"command"`
	Input    jsontext.Value `json:"input"`
	Refused  string         `json:"refused,omitempty" doc:"Code of the refusal"`
	Second   string         `json:"second,omitempty" doc:"Account of the operator, or id of the user, who has let it happen, or refused it"`
	Previous string         `json:"previous" doc:"Hash of the record before, zeros for the first"`
	Hash     string         `json:"hash"`

	Roles       []string `json:"roles,omitempty" doc:"That the actor held then, if they are staff"`
	SecondRoles []string `json:"secondRoles,omitempty" doc:"That the second member of staff held then"`
	Waits       bool     `json:"waits,omitzero" doc:"Staff have asked for it, and another person has to agree"`
	Sentence    string   `json:"sentence" doc:"The record in words, which may change between releases"`
}

// Audit is a part of the record, oldest first.
type Audit struct {
	Length  uint64        `json:"length" doc:"Records there are"`
	Last    string        `json:"last" doc:"Hash of the last one"`
	Records []AuditRecord `json:"records"`

	OlderActs bool `json:"olderActs,omitzero" doc:"There may be acts of staff from before version 3, which have lines but no records"`
}

// AuditPage says which part.
type AuditPage struct {
	After int64 `query:"after" validate:"min=0" doc:"Number of the last record that is known"`
	Limit int   `query:"limit" clamp:"100,1000"`
}

func (a *area) auditRoute() api.Route {
	return api.Get("/audit", a.audit, api.Spec{Summary: "The records of the audit log, with their hashes", Auth: api.Require(operator)})
}

func (a *area) audit(c *api.Call, in AuditPage) (out Audit, err error) {
	out.Records = []AuditRecord{}
	err = c.Read(func(v *store.View) error {
		length, last := fsm.AuditLength(v)
		out.Length, out.Last = length, hex.EncodeToString(last[:])
		out.OlderActs = auditlog.MayHaveOlderActs(v)
		people := a.Personal.In(v)
		log := auditReader(v, people)
		for i, r := range fsm.Audit(v, uint64(in.After), in.Limit) {
			shown, err := a.show(uint64(in.After)+uint64(i)+1, r, people.Text(r.Reason))
			if err != nil {
				return err
			}
			line := log.Line(shown.Number, r)
			shown.Sentence = line.Sentence()
			out.Records = append(out.Records, shown)
		}
		return nil
	})
	return out, err
}

func (a *area) show(number uint64, r fsm.AuditRecord, reason string) (AuditRecord, error) {
	input, err := a.Describe(r.Command, r.Input)
	if err != nil {
		return AuditRecord{}, fmt.Errorf("audit record %d: %w", number, err)
	}
	hash := r.Hash()
	if strings.HasPrefix(r.Actor.Node, "uid ") { // release 8e3049b had the user under this member's number
		r.Actor.From, r.Actor.Node = r.Actor.Node, ""
	}
	return AuditRecord{
		Number: number, Index: r.Index, Time: api.Time(r.Time), Actor: r.Actor.ID, User: r.Actor.From, Node: r.Actor.Node, Reason: reason,
		Command: r.Command, Input: input, Refused: r.Refused, Second: r.Second, Roles: r.Roles, SecondRoles: r.SecondRoles, Waits: r.Waits,
		Previous: hex.EncodeToString(r.Previous[:]), Hash: hex.EncodeToString(hash[:]),
	}, nil
}

const (
	noteLimit  = 2 * time.Second // how long an action waits to get on the record
	notePause  = 20 * time.Millisecond
	longestFor = 900 // bytes of what a note is about
)

// Note puts on the record what an operator has done that is no command, or was
// refused. If nobody leads, the log of this node alone says who it was: then an
// operator may have to act all the same.
func (d Deps) Note(ctx context.Context, who fsm.Actor, reason, action, about string, failed error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), noteLimit)
	defer cancel()
	reason = d.Personal.Reason(ctx, reason)
	note := fsm.Note{Action: action, About: strings.ToValidUTF8(about[:min(len(about), longestFor)], "")}
	if refusal, known := fsm.AsRejection(failed); known {
		note.About += " refused: " + refusal.Code
	} else if failed != nil {
		note.About += " failed"
	}
	// The same request id, however often it takes: it is one action.
	caller := recorder{ctx, fsm.Origin{Actor: who, RequestID: fsm.NewRequestID(), Reason: reason}}
	for {
		_, err := fsm.RecordAction.Submit(caller, d.Proposer, note)
		if err == nil {
			return
		}
		_, refused := fsm.AsRejection(err)
		select {
		case <-time.After(notePause):
		case <-ctx.Done():
			refused = true
		}
		if refused {
			d.Logger.Error("an operator's action is not on the record", "by", who.ID, "user", who.From,
				"action", note.Action, "about", note.About, "err", err)
			return
		}
	}
}

// recorder is an operator as a caller beside the call itself.
type recorder struct {
	context.Context
	origin fsm.Origin
}

func (r recorder) Origin() fsm.Origin  { return r.origin }
func (r recorder) Settled(fsm.Outcome) {}

// note puts a change on the record, or that it was refused.
func (a *area) note(c *api.Call, action, about string, failed error) {
	a.Note(c, c.Actor(), c.Header(headerReason), action, about, failed)
}
