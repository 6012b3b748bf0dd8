package audit

import (
	"fmt"
	"slices"
	"strings"
)

// Screened is how a payment, or one of its customers, stood when the payment was booked.
type Screened struct {
	Customer  string             `json:"customer,omitempty"` // empty for the payment's own check of its payee or payer
	Result    string             `json:"result"`             // cleared, stopped or unchecked
	Set       uint64             `json:"set,omitzero"`
	Lists     []ListVersion      `json:"lists,omitempty"`
	Decisions []ScreeningVerdict `json:"decisions,omitempty"`
}

// The results.
const (
	cleared   = "cleared"
	stopped   = "stopped"
	unchecked = "unchecked"
)

// ListVersion is one list of a set.
type ListVersion struct {
	List    string `json:"list"`
	Version uint64 `json:"version"`
	Effect  string `json:"effect"`
	SHA256  string `json:"sha256"`
}

// ScreeningVerdict is what people have decided on a case.
type ScreeningVerdict struct {
	Case     string `json:"case"`
	Decision string `json:"decision"`
}

// screeningEvent has the private members of an entry of screening, or those of a payment's check.
type screeningEvent struct {
	Event   string        `json:"event"`
	Set     uint64        `json:"set"`
	Subject string        `json:"subject"`
	Result  string        `json:"result"`
	Case    string        `json:"case"`
	Verdict string        `json:"verdict"`
	Lists   []ListVersion `json:"lists"`

	index uint64
}

// ofPayment trusts the payment's own entry, which names a check only if the payment was clear.
func ofPayment(events []screeningEvent, check *screeningEvent) Screened {
	if check.Set == 0 {
		return Screened{Result: unchecked}
	}
	return Screened{Result: cleared, Set: check.Set, Decisions: ofCustomer(events, check.Subject).Decisions}
}

// ofCustomer follows the events in their order. A round records each new hit as a check, so it only advances the set.
func ofCustomer(events []screeningEvent, customer string) Screened {
	s := Screened{Customer: customer}
	stops := false
	for _, e := range events {
		switch {
		case e.Event == "round":
			s.Set = e.Set
		case e.Subject != customer:
		case e.Event == "check":
			s.Set = e.Set
			stops = e.Result != "clear"
		case e.Event == "decision":
			s.Decisions = append(s.Decisions, ScreeningVerdict{Case: e.Case, Decision: e.Verdict})
			stops = e.Verdict == "block" || e.Verdict == "reject"
		}
	}
	switch {
	case stops:
		s.Result = stopped
	case s.Set == 0:
		s.Result = unchecked
	default:
		s.Result = cleared
	}
	return s
}

func withoutRounds(events []screeningEvent) []screeningEvent {
	return slices.DeleteFunc(slices.Clone(events), func(e screeningEvent) bool { return e.Event == "round" })
}

func listsOf(events []screeningEvent, set uint64) []ListVersion {
	for _, e := range events {
		if e.Event == "import" && e.Set == set {
			return e.Lists
		}
	}
	return nil
}

// String is a line for people.
func (s Screened) String() string {
	if s.Customer == "" && s.Result == unchecked {
		return "the payment records no sanctions check of an external payee or payer"
	}
	var lists []string
	for _, l := range s.Lists {
		text := fmt.Sprintf("%s version %d, sha256 %s", l.List, l.Version, l.SHA256)
		if l.Effect != "stop" {
			text += ", whose hits block no payment"
		}
		lists = append(lists, text)
	}
	line := s.Result
	if s.Set != 0 {
		line += fmt.Sprintf(" under set %d: %s", s.Set, strings.Join(lists, "; "))
	}
	for _, d := range s.Decisions {
		line += fmt.Sprintf("; people have decided %s on %s", d.Decision, d.Case)
	}
	if s.Customer == "" {
		return line
	}
	return s.Customer + ": " + line
}

// customersCaveat follows the lines about customers. Unlike the payment's own, those rest on what the file has chosen to show.
const customersCaveat = "The list of customers in this file is not signed, and the file may omit screening entries about them. Only a full snapshot (coffer audit export) shows that nothing is missing."
