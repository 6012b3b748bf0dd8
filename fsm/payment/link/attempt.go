package link

import (
	"coffer/fsm"
	"coffer/store"
)

// AlarmAfter is how many attempts in a row fail before the alarm rises.
const AlarmAfter = 3

// MaxSealed is how many bytes an encrypted name or cause may have.
const MaxSealed = 2000

// Direction is one of the two duties of a link. They are done side by side.
type Direction string

// The directions.
const (
	Send  Direction = "send"
	Fetch Direction = "fetch"
)

// Duty records the attempts in one direction. Its texts are encrypted, because they may name a file.
type Duty struct {
	Asked        uint64 `cbor:"1,keyasint,omitempty"` // how many attempts people have asked for
	Answered     uint64 `cbor:"2,keyasint,omitempty"` // how many of those are over
	AnswerFault  string `cbor:"3,keyasint,omitempty"` // why the last of those has failed
	Failures     int64  `cbor:"4,keyasint,omitempty"` // in a row, up to AlarmAfter
	Fault        string `cbor:"5,keyasint,omitempty"` // why the last attempt has failed
	WrongHostKey bool   `cbor:"6,keyasint,omitempty"`
}

// Duty returns that of a direction.
func (l *Link) Duty(d Direction) *Duty {
	if d == Send {
		return &l.Sending
	}
	return &l.Fetching
}

// Attempt is the input of RecordAttempt.
type Attempt struct {
	Link         Ref        `cbor:"1,keyasint"`
	Direction    Direction  `cbor:"2,keyasint"`
	Answers      uint64     `cbor:"3,keyasint,omitempty"` // Duty.Asked when it began
	Served       store.Time `cbor:"4,keyasint,omitempty"` // when it began, if it has served a cut-off
	Fault        string     `cbor:"5,keyasint,omitempty"` // encrypted; empty for a success
	WrongHostKey bool       `cbor:"6,keyasint,omitempty"`
}

// RecordAttempt keeps how an attempt has ended. The leader leaves out those that change nothing.
var RecordAttempt = fsm.Command[Attempt, fsm.Nothing]{
	Name: "link.record_attempt/1", Since: 3, System: true, Rejects: ofWork.And(ErrInvalid),
}

func recordAttempt(ctx *fsm.Context, c Attempt) (fsm.Nothing, error) {
	l, err := workOn(ctx, c.Link)
	if err != nil {
		return fsm.Nothing{}, err
	}
	d := l.Duty(c.Direction)
	if len(c.Fault) > MaxSealed || c.Answers > d.Asked {
		return fsm.Nothing{}, Invalid("the attempt has too long a fault, or was not asked for")
	}
	if c.Answers > d.Answered {
		d.Answered = c.Answers
		d.AnswerFault = c.Fault
	}
	d.Fault = c.Fault
	d.WrongHostKey = c.WrongHostKey
	d.Failures = min(d.Failures+1, AlarmAfter)
	if c.Fault == "" {
		d.Failures = 0
	}
	l.Served = max(l.Served, c.Served)
	links.Put(ctx, l)
	return fsm.Nothing{}, nil
}

// Silence is what the bank owes. The leader finds it, because an idle log has no clock and no zones.
type Silence struct {
	Batch      uint64 `cbor:"1,keyasint,omitempty"` // the oldest that has waited too long for an answer
	Statements bool   `cbor:"2,keyasint,omitempty"` // none has arrived for two banking days
}

// Silent is the input of RecordSilence.
type Silent struct {
	Tenant  string  `cbor:"1,keyasint"`
	Silence Silence `cbor:"2,keyasint,omitempty"`
}

// RecordSilence replaces the Silence of a link. It also ends the wait for those batches whose
// payouts people have ended.
var RecordSilence = fsm.Command[Silent, fsm.Nothing]{Name: "link.record_silence/1", Since: 3, System: true, Rejects: ofLink}

func recordSilence(ctx *fsm.Context, c Silent) (fsm.Nothing, error) {
	l, err := linkFor(ctx, fsm.Node, c.Tenant)
	if err != nil {
		return fsm.Nothing{}, err
	}
	for _, b := range Unconfirmed(ctx, c.Tenant) {
		if b.IsOver(ctx) {
			b.Over = true
			batches.Put(ctx, b)
		}
	}
	l.Silence = c.Silence
	links.Put(ctx, l)
	return fsm.Nothing{}, nil
}
