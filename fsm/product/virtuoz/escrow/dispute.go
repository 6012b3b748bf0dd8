package escrow

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// DisputeStatus is the state of a dispute.
type DisputeStatus string

// The states of a dispute. All but the first are final.
const (
	DisputeOpen      DisputeStatus = "open"
	DisputeResolved  DisputeStatus = "resolved"
	DisputeRejected  DisputeStatus = "rejected"
	DisputeWithdrawn DisputeStatus = "withdrawn"
)

// Dispute is a party's complaint, and what became of it.
type Dispute struct {
	Status      DisputeStatus `cbor:"1,keyasint,omitempty"`
	OpenedBy    Side          `cbor:"2,keyasint,omitempty"`
	Reason      string        `cbor:"3,keyasint,omitempty"`
	Description string        `cbor:"4,keyasint,omitempty"` // encrypted
	Note        string        `cbor:"5,keyasint,omitempty"` // of who closed it, encrypted
	OpenedAt    store.Time    `cbor:"6,keyasint,omitempty"`
	ClosedAt    store.Time    `cbor:"7,keyasint,omitempty"`
}

func (d *Dispute) end(status DisputeStatus, note string, now store.Time) {
	if d.Status == DisputeOpen {
		d.Status, d.Note, d.ClosedAt = status, note, now
	}
}

// Complaint is the input of OpenDispute.
type Complaint struct {
	ID          store.ID `cbor:"1,keyasint"`
	Reason      string   `cbor:"2,keyasint"` // one of the surface's words
	Description string   `cbor:"3,keyasint"` // encrypted
}

// OpenDispute stops a funded contract between two parties.
var OpenDispute = fsm.Command[Complaint, Shown]{Name: "escrow.open_dispute/1", Rejects: rejectionsOf(rbac.UseEscrow)}

func openDispute(ctx *fsm.Context, in Complaint) (Shown, error) {
	c, side, err := begin(ctx, rbac.UseEscrow, in.ID, history.EscrowDisputed)
	if err != nil {
		return Shown{}, err
	}
	if c.Seller == "" {
		return Shown{}, member.InState(c.Status)
	}
	c.Dispute = Dispute{Status: DisputeOpen, OpenedBy: side, Reason: in.Reason, Description: in.Description, OpenedAt: ctx.Now}
	c.advance(ctx, history.EscrowDisputed, 0, fsm.Text("reason", in.Reason))
	return Show(ctx, c, ctx.Now), nil
}

// Dismissal is the input of RejectDispute.
type Dismissal struct {
	ID   store.ID `cbor:"1,keyasint"`
	Note string   `cbor:"2,keyasint,omitempty"` // encrypted
}

// RejectDispute lets a contract go on: staff reject its dispute, or who opened it withdraws
// it. One person is enough, since no money moves and either party may open another.
var RejectDispute = fsm.Command[Dismissal, Shown]{
	Name: "escrow.reject_dispute/1", Rejects: rejectionsOf(rbac.DecideDispute),
	Words: fsm.Words{Act: "reject the dispute about contract {contract:ID}", Group: "money"},
}

func rejectDispute(ctx *fsm.Context, in Dismissal) (Shown, error) {
	c, side, err := reach(ctx, rbac.DecideDispute, in.ID)
	if err != nil {
		return Shown{}, err
	}
	event, status := history.DisputeWithdrawn, DisputeWithdrawn
	if side == Staff {
		event, status = history.DisputeRejected, DisputeRejected
	}
	if err := c.allows(event, side); err != nil {
		return Shown{}, err
	}
	if side != Staff && side != c.Dispute.OpenedBy {
		return Shown{}, identity.ErrForbidden
	}
	if side != Staff && c.Approvals.Waits() { // else who is about to lose could void the count, again and again
		return Shown{}, member.InState(c.Status).With(fsm.Text("reason", "staff are deciding it"))
	}
	c.Dispute.end(status, in.Note, ctx.Now)
	c.advance(ctx, event, 0)
	return Show(ctx, c, ctx.Now), nil
}
