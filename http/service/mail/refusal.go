package mail

import (
	"errors"
	"fmt"
	"net/textproto"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Kind says what a Refusal means for its mail.
type Kind string

// The kinds of refusals. A mail is given up for Dead and Expired, and waits for the others.
const (
	Dead        Kind = "dead"        // the address does not exist
	Expired     Kind = "expired"     // no server has taken the mail within outbox.MailLife
	Refused     Kind = "refused"     // a 5xx that is about this node, the sender or the text
	Deferred    Kind = "deferred"    // a 4xx, or a connection that broke
	Unsupported Kind = "unsupported" // an address is not ASCII, and the server lacks SMTPUTF8
)

// noCode is the Code of a Refusal that is no reply of the server.
const noCode = "none"

// Refusal is why a mail was not taken. It keeps the codes of the server's reply but not its
// words, which quote the recipient.
type Refusal struct {
	Kind Kind
	Step string // the command that was refused, such as RCPT
	Code string // such as "554 5.7.1", "550" or "none"
}

// Error names step and code.
func (r *Refusal) Error() string {
	return fmt.Sprintf("mail %s at %s with code %s", r.Kind, r.Step, r.Code)
}

// Is lets errors.Is find ErrNoRecipient in the refusal of a dead address.
func (r *Refusal) Is(target error) bool { return target == ErrNoRecipient && r.Kind == Dead }

// closing reports whether the server has announced the end of the connection.
func (r *Refusal) closing() bool { return strings.HasPrefix(r.Code, "421") }

// endsConnection reports whether the server hears no further command.
func (r *Refusal) endsConnection() bool { return r.closing() || r.Kind == Deferred && r.Code == noCode }

// enhancedCode is a status of RFC 3463 at the start of a reply.
var enhancedCode = regexp.MustCompile(`^[45]\.\d{1,3}\.\d{1,3}\b`)

// deadAddress lists the statuses that can only be about the recipient: no such mailbox or
// domain, bad syntax, moved, a null MX, disabled. Postfix refuses the client and the sender
// at RCPT too, the latter with 5.1.0, 5.1.7 or 5.1.8, so neither a bare 550 nor all of 5.1 will do.
var deadAddress = []string{"5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"}

// refusalOf reads the failure of one step of a conversation.
func refusalOf(step string, err error) *Refusal {
	reply, answered := errors.AsType[*textproto.Error](err)
	if !answered {
		return &Refusal{Kind: Deferred, Step: step, Code: noCode}
	}
	r := &Refusal{Kind: Refused, Step: step, Code: strconv.Itoa(reply.Code)}
	status := enhancedCode.FindString(reply.Msg)
	if status != "" {
		r.Code += " " + status
	}
	switch {
	case reply.Code < 500:
		r.Kind = Deferred
	case step == "RCPT" && slices.Contains(deadAddress, status):
		r.Kind = Dead
	}
	return r
}
