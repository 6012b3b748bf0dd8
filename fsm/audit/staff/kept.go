package staff

import (
	"reflect"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/store"
)

// kept names the members of each command's input that a record keeps; "A.B" is the member B of A.
// A command without a line keeps none. List only ids, codes, amounts, and notes that are encrypted:
// never a credential, a hash of personal data, or a text that grows.
//
// The lines decide on stored bytes. Once a version is released, a change must keep its old lines in legacy.go.
var kept = map[string]string{
	"access.grant/1":              "Customer Role",
	"access.revoke/1":             "Customer Grant",
	"account.update/1":            "Account SetCredit CreditLimit",
	"card.dismiss_report/1":       "Charge Reason",
	"clearing.decide_dispute/1":   "Dispute Status",
	"client.change_app/1":         "Number Suspend",
	"client.delete_credential/1":  "Number",
	"client.create_app/1":         "Name",
	"client.create_credential/1":  "Name Scopes",
	"client.reset_app/1":          "Number",
	"clerk.do/1":                  "Command Payload Ledger Note",
	"compliance.add_report/1":     "Jurisdiction Type Filed Subject",
	"compliance.decide_kyc/1":     "User Status Note",
	"compliance.export_report/1":  "Report Format",
	"compliance.save_transfer/1":  "Transfer Status",
	"compliance.view_kyc/1":       "User File",
	"content.move/1":              "Name Number Action",
	"content.roll_back/1":         "Name Number",
	"content.save/1":              "Name",
	"custody.allocate/1":          "User Asset Network",
	"custody.roll_back/1":         "ID Reason",
	"custody.sign/1":              "ID",
	"donation.approve_campaign/1": "ID",
	"donation.close_campaign/1":   "ID",
	"donation.disburse/1":         "ID Amount Currency Memo",
	"donation.open_pool/1":        "Wallet Total",
	"donation.pause_pool/1":       "ID",
	"donation.refund/1":           "ID Reason",
	"donation.reject_campaign/1":  "ID Reason",
	"donation.resume_pool/1":      "ID",
	"escrow.add_evidence/1":       "ID File",
	"escrow.delete_evidence/1":    "ID File",
	"escrow.reject_dispute/1":     "ID Note",
	"escrow.resolve/1":            "ID Outcome Buyer Seller Note",
	"funds.enter/1":               "Debit User Amount Currency",
	"funds.enter_own/1":           "Source Type",
	"funds.flag/1":                "ID Note Hold",
	"funds.reconcile/1":           "ID Amount Currency",
	"funds.resolve/1":             "ID Outcome Note",
	"governance.close/1":          "ID",
	"governance.open/1":           "ID",
	"identity.judge_user/1":       "User Suspend Reason",
	"kyc.decide_submission/1":     "User Verify Reason",
	"member.appoint/1":            "Order Role",
	"member.change_status/1":      "Order Status",
	"member.remove_factor/1":      "User Reason",
	"outbox.resend/1":             "Delivery",
	"payment.approve_payout/1":    "ID Reason",
	"payment.clear_line/1":        "Tenant ID As To Note Portions",
	"payment.confirm/1":           "ID Amount Currency",
	"payment.end_unmatched/1":     "ID Reason",
	"unclaimed.give_back/1":       "Account Note",
	"unclaimed.pay/1":             "Account Amount Note Debit",
	"payment.pay_unclaimed/1":     "Wallet",
	"payment.reject_payout/1":     "ID Reason",
	"payment.reopen_line/1":       "ID",
	"payment.settle_payout/1":     "ID Reason",
	"platform.raise_epoch/1":      "Reason",
	"reputation.ingest/1":         "User Weight",
	"screening.decide/1":          "Case Verdict",
	"screening.file_report/1":     "Case",
	"ticket.comment/1":            "Addition.Ticket Status",
	"ticket.create/1":             "Requester",
	"ticket.link/1":               "Addition.Ticket Object",
	"ticket.note/1":               "Addition.Ticket Status Assignee",
	"transfer.decide_entry/1":     "Entry Approve",
	"transfer.report_entry/1":     "Type Account Amount Currency Reference",
	"treasury.cancel/1":           "ID",
	"treasury.configure/1":        "Profile.ID Fields",
	"treasury.create/1":           "Profile.ID",
	"treasury.decide/1":           "Subject Approve",
	"treasury.pay/1":              "Customer Amount",
	"treasury.provision/1":        "Customer",
	"treasury.rotate/1":           "Customer",
	"treasury.speed_up/1":         "ID",
	"treasury.sweep/1":            "Customer",
	"wallet.freeze/1":             "ID Reason",
	"wallet.issue_refunds/1":      "Rows",
	"wallet.unfreeze/1":           "ID Reason",
}

// Kept lists the members of a command's input that the record of an act of staff keeps.
func Kept(command string) []string { return strings.Fields(kept[command]) }

// Member returns the member of a structure that a path such as "A.B" names. It is not valid if there is none.
func Member(structure reflect.Value, path string) reflect.Value {
	for name := range strings.SplitSeq(path, ".") {
		if structure.Kind() != reflect.Struct {
			return reflect.Value{}
		}
		structure = structure.FieldByName(name)
	}
	return structure
}

// keptInput is an input of the same command in which all other members are zero.
func keptInput(h fsm.Handler, payload []byte) (store.Raw, error) {
	whole, part := h.Input(), h.Input()
	if err := store.Decode(payload, whole); err != nil {
		return nil, err
	}
	from, to := reflect.ValueOf(whole).Elem(), reflect.ValueOf(part).Elem()
	for _, path := range Kept(h.Name()) {
		Member(to, path).Set(Member(from, path))
	}
	return store.Encode(part), nil
}

// subjectOf returns the person or key that a grant of MyPayVerse has given its role. It is empty for other commands.
func subjectOf(ctx *fsm.Context, h fsm.Handler, encoded []byte) store.ID {
	if h.Name() != "access.grant/1" || legacyOmitsSubjects(ctx) {
		return ""
	}
	result := h.Result()
	if store.Decode(encoded, result) != nil {
		return ""
	}
	return store.ID(Member(reflect.ValueOf(result).Elem(), "Grant.Holder").String())
}

// waits tells from its result that a command which counts its own approvals has changed nothing yet.
func waits(ctx *fsm.Context, h fsm.Handler, encoded []byte) bool {
	result := h.Result()
	switch h.Name() {
	case "access.grant/1":
		return !legacyRecordsWaitingAsDone(ctx) && store.Decode(encoded, result) == nil && Member(reflect.ValueOf(result).Elem(), "Waiting").Bool()
	case "escrow.resolve/1":
		return !legacyRecordsWaitingAsDone(ctx) && store.Decode(encoded, result) == nil && Member(reflect.ValueOf(result).Elem(), "Contract.Resolution.At").IsZero()
	case "member.appoint/1":
		return store.Decode(encoded, result) == nil && Member(reflect.ValueOf(result).Elem(), "Approvals").Interface().(approval.Count).Waits()
	case "funds.resolve/1", "funds.reconcile/1":
		return store.Decode(encoded, result) == nil && Member(reflect.ValueOf(result).Elem(), "WriteOff").Interface().(approval.Count).Waits()
	case "transfer.report_entry/1":
		return true
	case "clerk.do/1":
		return store.Decode(encoded, result) == nil && Member(reflect.ValueOf(result).Elem(), "Wish").Len() > 0
	case "treasury.configure/1", "treasury.rotate/1": // No other domain may import theirs.
		return store.Decode(encoded, result) == nil && Member(reflect.ValueOf(result).Elem(), "Waiting").Bool()
	}
	return false
}
