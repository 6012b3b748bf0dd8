// Package governance lets the users of a tenant decide: proposals, ballots and what
// came of them.
//
// A ballot is a row that never changes. Running sums of all ballots are kept beside
// them, so that a tally costs no scan; before anything is decided the ballots are
// counted again one by one, and must say the same. A result follows from whole
// numbers alone.
//
// A draft is its author's: its texts go when the author does. Whoever opens the vote
// publishes it. From then on others rely on what it says, so it stays.
package governance

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Mode is how people vote.
type Mode string

// The modes of a vote.
const (
	YesNo    Mode = "yes-no-abstain"
	Ranked   Mode = "ranked-choice" // options in order of preference, decided by instant run-off
	Weighted Mode = "weighted"      // everybody divides one vote among the options
)

// simple are the options of YesNo, in this order.
var simple = []string{"yes", "no", "abstain"}

// Status is the state of a proposal. Executed and Rejected are final.
type Status string

// The states of a proposal.
const (
	Draft    Status = "draft"
	Open     Status = "open"
	Closing  Status = "closing" // open, but voting is over and the ballots are counted; no row says so
	Executed Status = "executed"
	Rejected Status = "rejected"
)

// Outcome is why a proposal has its final state.
type Outcome string

// The outcomes of a vote. Only Passed executes a proposal.
const (
	Passed    Outcome = "passed"
	Defeated  Outcome = "rejected"
	Tie       Outcome = "tie"
	NoQuorum  Outcome = "no_quorum"
	Withdrawn Outcome = "withdrawn" // a draft that was never voted on
)

// Booking names what a proposal leaves in the records of the product that it is for.
type Booking struct {
	Module   string `cbor:"1,keyasint"` // of its chain entry
	Voter    string `cbor:"2,keyasint"` // kind of the points for a vote
	Vote     int64  `cbor:"3,keyasint"`
	Author   string `cbor:"4,keyasint"` // kind of the points for its author
	Passed   int64  `cbor:"5,keyasint"`
	Rejected int64  `cbor:"6,keyasint"` // although there was a quorum
}

// Proposal is something to vote on.
type Proposal struct {
	ID        store.ID   `cbor:"1,keyasint"`
	Tenant    string     `cbor:"2,keyasint"`
	Author    store.ID   `cbor:"3,keyasint"`
	Title     string     `cbor:"4,keyasint,omitempty"` // encrypted, see Wording
	Summary   string     `cbor:"5,keyasint,omitempty"`
	Options   []string   `cbor:"6,keyasint,omitempty"`
	Category  string     `cbor:"7,keyasint"`
	Mode      Mode       `cbor:"8,keyasint"`
	Quorum    int64      `cbor:"9,keyasint"`  // percent of the electorate
	Threshold int64      `cbor:"10,keyasint"` // percent that the winner needs
	Booking   Booking    `cbor:"11,keyasint"`
	Status    Status     `cbor:"12,keyasint"`
	Outcome   Outcome    `cbor:"13,keyasint,omitempty"`
	CreatedAt store.Time `cbor:"14,keyasint"`
	EndsAt    store.Time `cbor:"15,keyasint,omitempty"` // of voting; of a draft what its author wants
	ClosedAt  store.Time `cbor:"16,keyasint,omitempty"`
	EndedBy   store.ID   `cbor:"17,keyasint,omitempty"` // administrator who did not wait for EndsAt

	Electorate identity.Electorate `cbor:"18,keyasint,omitempty"` // since the vote was opened
	Result     *Result             `cbor:"19,keyasint,omitempty"`
}

// Wording is all that a proposal says, encrypted: that of a draft under the key of its
// author. A vote is opened with one under the key of the appliance, and options that
// everybody can read, because the chain will hold them for good.
type Wording struct {
	Title   string   `cbor:"1,keyasint"`
	Summary string   `cbor:"2,keyasint"`
	Body    string   `cbor:"3,keyasint"`
	Options []string `cbor:"4,keyasint,omitempty"` // those of YesNo are known
}

// body is the long text of a proposal, which lists do not show.
type body struct {
	Proposal store.ID `cbor:"1,keyasint"`
	Text     string   `cbor:"2,keyasint"`
}

var (
	proposals = store.NewTable("governance.proposals", func(p *Proposal) store.ID { return p.ID })
	ending    = store.AddIndex(proposals, "ending", func(p *Proposal) (store.Time, bool) { return p.EndsAt, p.Status == Open })
	bodies    = store.NewTable("governance.bodies", func(b *body) store.ID { return b.Proposal })
)

// Get returns a proposal of a tenant.
func Get(r store.Reader, tenant string, id store.ID) (Proposal, bool) {
	p, ok := proposals.Get(r, id)
	if !ok || p.Tenant != tenant {
		return Proposal{}, false
	}
	return p, true
}

// BodyOf returns the long text of a proposal, encrypted.
func BodyOf(r store.Reader, p *Proposal) string {
	b, _ := bodies.Get(r, p.ID)
	return b.Text
}

// Ending visits the votes that are open, the first to end first.
func Ending(r store.Reader) iter.Seq[Proposal] {
	return func(yield func(Proposal) bool) {
		for _, p := range ending.Scan(r, store.All{}, nil) {
			if !yield(p) {
				return
			}
		}
	}
}

// StatusAt is the state at a time: voting may be over before anybody has counted.
func (p *Proposal) StatusAt(now store.Time) Status {
	if p.Status == Open && p.EndsAt <= now {
		return Closing
	}
	return p.Status
}

// Rejections of the commands on proposals.
var (
	ErrNoProposal = fsm.Reject(fsm.NotFound, "proposal_not_found")
	ErrNoDraft    = fsm.Reject(fsm.NotFound, "draft_proposal_not_found")
	ErrNoOpen     = fsm.Reject(fsm.NotFound, "open_proposal_not_found")
)

// say stores what a proposal says.
func (p *Proposal) say(ctx *fsm.Context, w Wording) {
	p.Title, p.Summary, p.Options = w.Title, w.Summary, w.Options
	if p.Mode == YesNo {
		p.Options = simple
	}
	bodies.Put(ctx, body{Proposal: p.ID, Text: w.Body})
}
