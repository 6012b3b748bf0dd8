package auditlog

import (
	"cmp"
	"math"
	"sort"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/audit/staff"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

// trailWalk goes down the rows that the trails of all users had before version 3.
type trailWalk struct {
	*search
	below      uint64     // the next row has a lower number; 0 until the first one is looked for
	until      store.Time // no later row counts
	next       *identity.AuditRow
	unreadable error
}

func (s *search) walkTrail(below uint64) trailWalk {
	w := trailWalk{search: s, below: min(below, identity.AuditLength(s.View)+1), until: cmp.Or(s.Until, math.MaxInt64)}
	if start, recorded := fsm.StaffAuditStart(s.View); recorded {
		w.until = min(w.until, start.Time-1)
	}
	if !MayHaveOlderActs(s.View) || s.Source == Operators || w.until < s.Since {
		w.below = 1
	}
	return w
}

// peek returns the next row of the period, or nil. The walk ends at an archive that cannot be read.
func (w *trailWalk) peek() *identity.AuditRow {
	if w.below == 0 {
		w.below = 1 + uint64(sort.Search(int(identity.AuditLength(w.View)), w.tooNew))
	}
	if w.next != nil || w.below == 1 {
		return w.next
	}
	var row identity.AuditRow
	w.unreadable = tryArchive(func() { row = identity.AuditAt(w.View, w.below-1) })
	if w.unreadable != nil || row.At < w.Since {
		w.below = 1
		return nil
	}
	w.next = &row
	return w.next
}

// tooNew takes a row that cannot be read for an old one, as all in the archive are older than the rest.
func (w *trailWalk) tooNew(i int) (later bool) {
	if w.until == math.MaxInt64 {
		return false
	}
	unreadable := tryArchive(func() { later = identity.AuditAt(w.View, uint64(i)+1).At > w.until })
	return later && unreadable == nil
}

func (w *trailWalk) skip() {
	w.below--
	w.next = nil
}

// trailAct says which command has written a row of a trail.
type trailAct struct {
	command string
	id      string // the detail that has the id of its object
	variant string // the value of the member that variants names
	whose   whose
}

// whose says when a row is an act of staff.
type whose uint8

const (
	onOthers    whose = iota // somebody has written it on another user's trail
	always                   // only staff can do it
	ofAnyHolder              // customers do it too, so only who has a role now or came by single sign-on counts
)

var trailActs = map[string]trailAct{
	"access.grant":          {command: "access.grant", whose: ofAnyHolder},
	"access.revoke":         {command: "access.revoke", whose: ofAnyHolder},
	"campaign_approved":     {command: "donation.approve_campaign", id: "campaignId", whose: always},
	"campaign_closed":       {command: "donation.close_campaign", id: "campaignId"},
	"campaign_disbursed":    {command: trailCommand},
	"campaign_rejected":     {command: "donation.reject_campaign", id: "campaignId", whose: always},
	"customer.configure":    {command: "treasury.configure", whose: ofAnyHolder},
	"customer.create":       {command: "treasury.create", whose: always},
	"customer.rotate":       {command: "treasury.rotate", whose: ofAnyHolder},
	"customer.sweep":        {command: "treasury.sweep", whose: ofAnyHolder},
	"donation_refunded":     {command: trailCommand},
	"kyc_rejected":          {command: "kyc.decide_submission"},
	"kyc_verified":          {command: "kyc.decide_submission", variant: "true"},
	"matching_pool_opened":  {command: trailCommand, whose: always},
	"matching_pool_paused":  {command: "donation.pause_pool", id: "poolId", whose: always},
	"matching_pool_resumed": {command: "donation.resume_pool", id: "poolId", whose: always},
	"mfa.reset":             {command: "member.remove_factor"},
	"payout_approved":       {command: "payment.approve_payout", id: "payoutId"},
	"payout_paid":           {command: "payment.settle_payout", id: "payoutId"},
	"payout_rejected":       {command: trailCommand},
	"proposal_opened":       {command: "governance.open", id: "proposalId", whose: always},
	"rbac_cache.invalidate": {command: "platform.raise_epoch", whose: always},
	"refund_issued":         {command: trailCommand},
	"role.nominate":         {command: "member.appoint"},
	"role.set":              {command: "member.appoint"},
	"status.set":            {command: "member.change_status"},
	"transaction_approved":  {command: "funds.resolve", id: "transactionId", whose: always},
	"transaction_cleared":   {command: "funds.resolve", id: "transactionId", whose: always},
	"transaction_declined":  {command: "funds.resolve", id: "transactionId", whose: always},
	"transaction_flagged":   {command: "funds.flag", id: "transactionId", whose: always},
	"transaction_reversed":  {command: "funds.resolve", id: "transactionId", whose: always},
	"unmatched_cleared":     {command: "payment.clear_line", id: "unmatchedId", whose: always},
	"unmatched_ended":       {command: "payment.end_unmatched", id: "unmatchedId", whose: always},
	"user_restored":         {command: "identity.judge_user"},
	"user_suspended":        {command: "identity.judge_user", variant: "true"},
	"wallet_frozen":         {command: "wallet.freeze", id: "walletId", whose: always},
	"wallet_unfrozen":       {command: "wallet.unfreeze", id: "walletId", whose: always},
	"webhook_resent":        {command: "outbox.resend", id: "deliveryId"},
}

// providerActs are on a user's own trail, without an actor, only where the identity provider has decided.
var providerActs = map[string]string{"role.grant": identity.GrantRole.Name, "role.revoke": identity.RevokeRole.Name}

var decisions = map[string]bool{"approval_asked": true, "approval_given": true, "approval_refused": true}

// ofTrail returns the act of staff or of the provider that a row tells of, or nil. It judges by the kind of
// act and not by the roles of today, so that the acts of people who have left stay.
func (s *search) ofTrail(row *identity.AuditRow) *act {
	known, listed := trailActs[row.Action]
	byProvider := providerActs[row.Action] != "" && row.Actor == ""
	possible := row.Actor != "" || known.whose != onOthers || byProvider || decisions[row.Action]
	if !possible || detail(row, "approvedBy") != "" { // The row of the approval tells of that act.
		return nil
	}
	s.spent += openCost
	tenant := identity.TenantOf(s.View, row.User)
	actor, isUser := identity.Get(s.View, tenant, store.ID(usable(string(cmp.Or(row.Actor, row.User)))))
	if !isUser {
		return nil // Operators have records, and keys and nodes are no staff.
	}
	a := &act{AuditRecord: fsm.AuditRecord{Time: row.At, Actor: fsm.Actor{Kind: fsm.User, ID: string(actor.ID), Tenant: tenant}}}
	switch {
	case decisions[row.Action]:
		return s.ofWish(a, row)
	case byProvider:
		a.Actor.Kind, a.Actor.ID = fsm.Service, identity.Provider
		known.command = providerActs[row.Action]
	case !listed || known.whose == ofAnyHolder:
		if actor.Person() == "" && len(identity.RolesOf(s.View, actor)) == 0 {
			return nil
		}
	}
	a.Command = cmp.Or(known.command, trailCommand)
	a.Waits = row.Action == "role.nominate"
	a.in.texts = s.membersOf(row, known, tenant)
	return a
}

// trailCommand stands for the command behind a row that lacks the facts for that command's sentence, or is not listed.
const trailCommand = "identity.trail"

// ofWish reads the act from the request, which is kept.
func (s *search) ofWish(a *act, row *identity.AuditRow) *act {
	w, found := approval.Get(s.View, a.Actor.Tenant, store.ID(detail(row, "approvalId")))
	if !found {
		return nil
	}
	a.Command, a.Input = w.Act.Command, w.Act.Payload
	if row.Action == "approval_asked" {
		a.Waits = true
		return a
	}
	a.Second, a.Actor.ID = a.Actor.ID, string(w.AskedBy)
	if row.Action == "approval_refused" {
		a.Refused, a.Reason = staff.Rejected, w.Reason
	}
	return a
}

// membersOf gives the facts of a row the names that they have in the inputs of commands.
func (s *search) membersOf(row *identity.AuditRow, known trailAct, tenant string) map[string]string {
	user, id, customer := string(row.User), detail(row, known.id), detail(row, "customerId")
	members := map[string]string{
		"ID": id, "Delivery": id, "User": user, "Order.User": user, "Subject.User": user, "Subject.Tenant": tenant,
		"Customer": customer, "Profile.ID": customer, "Fields": detail(row, "fields"), "Grant": detail(row, "holder"),
		"Role": detail(row, "role"), "Status": detail(row, "status"), "Reason": detail(row, "reason"),
		"Action": row.Action, "Outcome": strings.TrimPrefix(row.Action, "transaction_"),
	}
	if member := declaredWords(known.command).VariantField; member != "" {
		members[member] = cmp.Or(known.variant, detail(row, "as"), members[member])
	}
	if known.id != "unmatchedId" {
		return members
	}
	for _, bank := range []string{tenant, identity.Qash, identity.VaultsPay} {
		if line, found := payment.GetUnmatched(s.View, bank, store.ID(id)); found {
			members["Tenant"], members["Note"] = bank, line.Ending
		}
	}
	if row.Actor != "" {
		members["To"] = user
	}
	return members
}

func detail(row *identity.AuditRow, name string) string {
	for _, d := range row.Details {
		if d.Name == name {
			return d.Text
		}
	}
	return ""
}
