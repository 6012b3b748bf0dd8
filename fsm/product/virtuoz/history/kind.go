package history

import (
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Kind says what has happened. Its text is permanent.
type Kind string

// The kinds of events.
const (
	EscrowCreated      Kind = "escrow.created"
	EscrowFunded       Kind = "escrow.funded"
	EscrowReleased     Kind = "escrow.released"
	EscrowCancelled    Kind = "escrow.cancelled"
	EscrowDisputed     Kind = "escrow.disputed"
	DisputeRejected    Kind = "escrow.dispute_rejected"
	DisputeWithdrawn   Kind = "escrow.dispute_withdrawn"
	EscrowResolved     Kind = "escrow.resolved"
	EvidenceAdded      Kind = "escrow.evidence_added"
	EvidenceDeleted    Kind = "escrow.evidence_deleted"
	WalletUpdated      Kind = "wallet.updated" // facts "available" and "held"; never for a hold by staff
	PayoutUpdated      Kind = "payout.updated"
	DepositUpdated     Kind = "deposit.updated"
	KYCUpdated         Kind = "kyc.updated"
	KYCViewed          Kind = "kyc.viewed"
	AccountUpdated     Kind = "account.updated" // facts "change" and "role"
	SessionRevoked     Kind = "session.revoked" // facts "session_id" and "reason"
	TransactionUpdated Kind = "transaction.updated"
	ReportUpdated      Kind = "report.updated"
	TravelRuleUpdated  Kind = "travel_rule.updated"
	PlatformUpdated    Kind = "platform.updated"
	WithdrawalUpdated  Kind = "withdrawal.updated"
	TicketUpdated      Kind = "ticket.updated" // fact "change"
	TicketNoted        Kind = "ticket.noted"   // likewise
	DocumentUpdated    Kind = "document.updated"
)

// Values of facts that decide on a mail.
const (
	Registered  = "registered"           // the "change" with which an account begins
	Answered    = "answered"             // the "change" of a ticket on which staff comment
	TokenReused = "refresh_token_reused" // a "reason" for which a session ends
)

// Aggregate is a type of objects that have events.
type Aggregate string

// The aggregates. Wallets, sessions and KYC cases belong to their user.
const (
	User        Aggregate = "user"
	Escrow      Aggregate = "escrow"
	Transaction Aggregate = "transaction"
	Report      Aggregate = "report"
	TravelRule  Aggregate = "travel_rule"
	Platform    Aggregate = "platform"
	Withdrawal  Aggregate = "withdrawal"
	Ticket      Aggregate = "ticket"
	Document    Aggregate = "document"
)

// audience says who learns of the events of a kind.
type audience struct {
	aggregate Aggregate
	parties   bool                            // Owner and Other hear
	staff     []string                        // roles that hear
	mailed    func(e Event, to store.ID) bool // asked for each party; nil for no mail
}

var (
	contractStaff = []string{rbac.Support, rbac.Compliance, rbac.Operator}
	moneyStaff    = []string{rbac.Compliance, rbac.Operator}
	compliance    = []string{rbac.Compliance}
	whenFinal     = whenIn("settled", "failed", "returned", "posted", "declined", "reversed", "credited", "confirmed", "rolled_back")
)

var audiences = map[Kind]audience{
	EscrowCreated:      {Escrow, true, contractStaff, toOthers},
	EscrowFunded:       {Escrow, true, contractStaff, toOthers},
	EscrowReleased:     {Escrow, true, contractStaff, toOthers},
	EscrowCancelled:    {Escrow, true, contractStaff, toOthers},
	EscrowDisputed:     {Escrow, true, contractStaff, toOthers},
	DisputeRejected:    {Escrow, true, contractStaff, toOthers},
	DisputeWithdrawn:   {Escrow, true, contractStaff, toOthers},
	EscrowResolved:     {Escrow, true, contractStaff, toOthers},
	EvidenceAdded:      {Escrow, true, compliance, nil},
	EvidenceDeleted:    {Escrow, true, compliance, nil},
	WalletUpdated:      {User, true, nil, nil},
	PayoutUpdated:      {Transaction, true, moneyStaff, whenFinal},
	DepositUpdated:     {Transaction, true, moneyStaff, whenFinal},
	KYCUpdated:         {User, true, compliance, whenIn("approved", "rejected", "info_requested")},
	AccountUpdated:     {User, true, []string{rbac.Admin}, whenChanged},
	SessionRevoked:     {User, true, nil, whenReused},
	TransactionUpdated: {Transaction, false, moneyStaff, nil},
	ReportUpdated:      {Report, false, compliance, nil},
	TravelRuleUpdated:  {TravelRule, false, compliance, nil},
	KYCViewed:          {User, false, compliance, nil},
	PlatformUpdated:    {Platform, false, []string{rbac.Editor, rbac.Operator}, nil},
	DocumentUpdated:    {Document, false, []string{rbac.Editor, rbac.Operator}, nil},
	WithdrawalUpdated:  {Withdrawal, true, moneyStaff, whenFinal},
	TicketUpdated:      {Ticket, true, contractStaff, whenAnswered},
	TicketNoted:        {Ticket, false, contractStaff, nil},
}

func toOthers(e Event, to store.ID) bool { return to != e.Actor }

func whenChanged(e Event, _ store.ID) bool { return e.Fact("change").Text != Registered }

func whenAnswered(e Event, _ store.ID) bool { return e.Fact("change").Text == Answered }

func whenReused(e Event, _ store.ID) bool { return e.Fact("reason").Text == TokenReused }

func whenIn(states ...string) func(Event, store.ID) bool {
	return func(e Event, _ store.ID) bool { return slices.Contains(states, e.Status) }
}

// Kinds returns all kinds, sorted.
func Kinds() []Kind { return slices.Sorted(maps.Keys(audiences)) }

// Aggregate is the type of the objects to which events of this kind happen.
func (k Kind) Aggregate() Aggregate { return audiences[k].aggregate }

// HeardBy tells whether a user with a role learns of an event. What is kept from the
// person concerned stays so when that person has become staff.
func (e *Event) HeardBy(user store.ID, role string) bool {
	a := audiences[e.Kind]
	if user == e.Owner || user == e.Other {
		return a.parties
	}
	return slices.Contains(a.staff, role) || len(a.staff) > 0 && (role == rbac.Admin || role == rbac.Auditor)
}

// EventFact is the fact of a mail that holds the number of its event. The two have one kind.
const EventFact = "event"

func (e *Event) mail(ctx *fsm.Context, number uint64) {
	a := audiences[e.Kind]
	if !a.parties || a.mailed == nil {
		return
	}
	for _, to := range [...]store.ID{e.Owner, e.Other} {
		if to != "" && a.mailed(*e, to) {
			facts := []fsm.Detail{fsm.Number(EventFact, int64(number))}
			outbox.SendMail(ctx, outbox.Mail{Tenant: identity.VirtuOZ, User: to, Kind: string(e.Kind), Facts: facts})
		}
	}
}
