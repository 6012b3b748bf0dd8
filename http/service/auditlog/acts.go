package auditlog

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/modules"
)

// Group is a kind of acts that a filter can ask for.
type Group struct {
	Name, Label string
	// acts has what somebody does with each command, as it would follow "asked to". The first word is a
	// verb. Braces hold a member of the input, behind the name of one of the writers if it needs one.
	// A guarded command has its words in its fsm.Guard instead.
	// A key with "=" is for one value of the member that variants names.
	acts map[string]string
}

// Groups lists the kinds of acts.
func Groups() []Group { return slices.Clone(groups) }

const otherGroup = "other"

var groups = []Group{
	{"money", "Money", moneyActs},
	{"customers", "Customers", customerActs},
	{"access", "Roles and keys", accessActs},
	{"books", "Books", bookActs},
	{"content", "Texts and votes", contentActs},
	{"settings", "Settings", settingActs},
	{"cluster", "Cluster", clusterActs},
	{otherGroup, "Other", otherActs},
}

// variants names the member of the input on which the wording depends.
var variants = map[string]string{
	trailCommand: "Action",

	"client.change_app":        "Suspend",
	"funds.enter":              "Debit",
	"holder.decide":            "Verify",
	"identity.judge_user":      "Suspend",
	"identity.suspend_partner": "Suspend",
	"kyc.decide":               "Verify",
	"kyc.decide_submission":    "Verify",
	"payment.clear_line":       "As",
	"system.record_action":     "Action",
	"transfer.decide_entry":    "Approve",
	"treasury.decide":          "Approve",
}

// nouns follow the name of who has asked, where that reads better than "request to".
var nouns = map[string]string{
	"payment.clear_line=credit": "credit of {lineSum:ID} to {party:To} (bank line {lineName:ID})",
	"payment.clear_line=debit":  "debit of {lineSum:ID} from {party:To} (bank line {lineName:ID})",
	"wallet.issue_refunds":      "refund of {refunds:Rows}",
}

var moneyActs = map[string]string{
	trailCommand + "=campaign_disbursed":   "pay money out of a campaign to {user:User}",
	trailCommand + "=donation_refunded":    "refund a donation of {user:User}",
	trailCommand + "=matching_pool_opened": "open a matching pool",
	trailCommand + "=payout_rejected":      "reject a payout of {user:User}",
	trailCommand + "=refund_issued":        "refund a payment of {user:User}",

	"card.dismiss_report":        "dismiss the fraud report of charge {Charge}",
	"clearing.decide_dispute":    "set card dispute {Dispute} to {words:Status}",
	"custody.roll_back":          "take back withdrawal {withdrawal:ID}",
	"custody.sign":               "sign withdrawal {withdrawal:ID}",
	"donation.open_pool":         "open a matching pool from {party:Wallet}",
	"donation.pause_pool":        "pause matching pool {ID}",
	"donation.resume_pool":       "resume matching pool {ID}",
	"escrow.reject_dispute":      "reject the dispute about contract {contract:ID}",
	"escrow.resolve":             "resolve the dispute about contract {contract:ID} as “{words:Outcome}”",
	"funds.enter":                "enter a manual credit of {sum:Amount} to {user:User}",
	"funds.enter=true":           "enter a manual debit of {sum:Amount} from {user:User}",
	"funds.enter_own":            "enter the money in suspense of transaction {transaction:Source} as {words:Type}",
	"funds.flag":                 "flag transaction {transaction:ID}",
	"funds.reconcile":            "match transaction {transaction:ID} with {sum:Amount} at the bank",
	"funds.resolve":              "give the verdict “{words:Outcome}” on transaction {transaction:ID}",
	"link.confirm":               "record that the bank has batch {Number} of {Tenant}",
	"link.halt":                  "stop the bank link of {Link.Tenant} at the unknown batch {Number}",
	"link.make_batch":            "export {payouts:Only} of {Link.Tenant} for the bank link",
	"link.recheck":               "check the payouts of batch {Number} of {Tenant} again before they leave",
	"link.run":                   "let the bank link of {Tenant} send and fetch now",
	"link.note_copy":             "take a copy of batch {Number} of {Tenant}, which the bank link has sent",
	"link.write_out":             "take batch {Number} of {Tenant} from the bank link",
	"payment.approve_payout":     "approve {payout:ID}",
	"clerk.do":                   "carry out a task in the console",
	"clerk.end_import":           "end the import of the bank file {SHA256} for {Tenant}",
	"payment.attach_returns":     "attach the bank’s credit {Line} of {Tenant} to the ACH returns that it is for",
	"payment.record_ach_answers": "import the bank’s ACH answers on {payouts:Rows} of {Tenant}",
	"payment.credit":             "import {receipts:Rows} for {Tenant}{lineSums:Rows}",
	"payment.export":             "export the payouts of {Tenant} for the bank",
	"payment.fail_left_out":      "give up {payout:Payout}, which no file for the bank could take",
	"payment.leave_out":          "leave {payouts:Payouts} of {Tenant} out of the file for the bank",
	"payment.pay_unclaimed":      "pay out the unclaimed money in {party:Wallet}",
	"payment.record_lines":       "import {lines:Lines} for {Tenant}{lineSums:Lines}",
	"payment.record_verdicts":    "import the bank’s answers on {payouts:Rows} of {Tenant}{returns:Rows}",
	"payment.reject_payout":      "reject {payout:ID}",
	"payment.take_back":          "take back the receipt {External} of {Tenant}",
	"settlement.reverse":         "reverse deposit {Transaction}",
	"transfer.decide_entry":      "reject reported entry {Entry}",
	"transfer.decide_entry=true": "approve reported entry {Entry}",
	"treasury.cancel":            "cancel payout {transaction:ID}",
	"treasury.decide":            "reject payout {transaction:Subject.ID}",
	"treasury.decide=true":       "approve payout {transaction:Subject.ID}",
	"treasury.pay":               "order a payout for {customer:Customer}",
	"treasury.speed_up":          "raise the fee of transfer {transaction:ID}",
	"treasury.sweep":             "sweep the wallets of {customer:Customer}",
}

var customerActs = map[string]string{
	"client.change_app":             "change app {Number}",
	"client.change_app=true":        "suspend app {Number}",
	"client.create_app":             "create the app “{Name}”",
	"client.found_app":              "create the app “{Name}”",
	"compliance.add_report":         "write a compliance report of the type “{Type}”",
	"compliance.decide_kyc":         "set the KYC case of {user:User} to {words:Status}",
	"compliance.export_report":      "export a report as {Format}",
	"compliance.save_transfer":      "save a transfer under the Travel Rule as {words:Status}",
	"compliance.view_kyc":           "look at the KYC case of {user:User}",
	"custody.allocate":              "allocate an address for {Asset} to {user:User}",
	"donation.approve_campaign":     "approve campaign {campaign:ID}",
	"donation.close_campaign":       "close campaign {campaign:ID}",
	"donation.reject_campaign":      "reject campaign {campaign:ID}",
	"escrow.add_evidence":           "add evidence to contract {contract:ID}",
	"escrow.delete_evidence":        "delete evidence of contract {contract:ID}",
	"holder.decide":                 "reject the KYC application of card holder {Holder}",
	"holder.decide=true":            "verify card holder {Holder}",
	"holder.view_file":              "look at KYC document {File}",
	"identity.add_partner":          "add the partner “{Name}”",
	"identity.change_status":        "set the status of {user:User} to {words:Status}",
	"identity.judge_user":           "end the suspension of {user:User}",
	"identity.judge_user=true":      "suspend {user:User}",
	"identity.suspend_partner":      "end the suspension of {party:Partner}",
	"identity.suspend_partner=true": "suspend {party:Partner}",
	"identity.suspend_user":         "suspend {user:User}",
	"kyc.add_documents":             "add documents to KYC inquiry {Case}",
	"kyc.decide":                    "reject KYC inquiry {Case}",
	"kyc.decide=true":               "approve KYC inquiry {Case}",
	"kyc.decide_submission":         "reject the KYC application of {user:User}",
	"kyc.decide_submission=true":    "verify the identity of {user:User}",
	"kyc.open":                      "open a KYC inquiry for {user:User}",
	"member.change_status":          "set the status of {user:Order.User} to {words:Status}",
	"outbox.resend":                 "send webhook delivery {Delivery} again",
	"reputation.ingest":             "change the reputation of {user:User}",
	"screening.file_report":         "record that the report of screening case {Case} is filed",
	"system.record_action=look":     "look at {About}",
	"ticket.comment":                "answer ticket {ticket:Addition.Ticket}",
	"ticket.create":                 "open a ticket for {user:Requester}",
	"ticket.link":                   "link {Object} to ticket {ticket:Addition.Ticket}",
	"ticket.note":                   "add an internal note to ticket {ticket:Addition.Ticket}",
	"treasury.configure":            "change {Fields} of {customer:Profile.ID}",
	"treasury.create":               "create the customer {customer:Profile.ID}",
	"treasury.provision":            "create a wallet for a user of {customer:Customer}",
	"wallet.freeze":                 "freeze {party:ID}",
	"wallet.unfreeze":               "unfreeze {party:ID}",
}

var accessActs = map[string]string{
	"access.grant":                "grant the role {Role} at {customer:Customer}",
	"access.revoke":               "revoke the access {Grant} at {customer:Customer}",
	"book.issue_key":              "issue {ledgerKey:Ledger}{scopes:Key.Scopes} for the ledger {ledger:Ledger}",
	"book.revoke_key":             "revoke the ledger key {ID}",
	"system.record_action=denied": "try what their roles do not allow ({About})",
	"identity.create_tenant":      "create the tenant {ID}",
	"identity.issue_partner_key":  "issue {partnerKey:Partner}{scopes:Key.Scopes} for {party:Partner}",
	"identity.open_account":       "open an account without a password in {Tenant}",
	"identity.revoke_partner_key": "revoke the key {Key} of {party:Partner}",
	"identity.revoke_role":        "take the role {Role} in {Subject.Tenant} from {user:Subject.User}",
	"identity.rewrap_data_keys":   "encrypt the keys of personal data with the new data key",
	"identity.use_key_version":    "switch to a new data key",
	"member.appoint":              "give {user:Order.User} the role {Role}",
	"member.remove_factor":        "remove the second factor of {user:User}",
	"platform.raise_epoch":        "raise the epoch of roles",
	"treasury.rotate":             "replace a wallet key of {customer:Customer}",
}

var bookActs = map[string]string{
	"book.close_period":            "close the books of {ledger:Ledger} through {Through}",
	"book.create":                  "create the ledger {ledger:Name} and {ledgerKey:Name}{scopes:Key.Scopes}",
	"book.define_currency_in":      "define the currency {Code} in the ledger {ledger:Ledger}",
	"book.define_currency":         "define the currency {Code} in the ledger {ledger:Ledger}",
	"checkpoint.cosign":            "add a witness’s signature to a checkpoint",
	"checkpoint.publish":           "publish a checkpoint",
	"ledger.record_scan":           "check the hash chain up to entry {To}",
	"seal.close_period":            "seal the hash chain at entry {Size}",
	"system.record_action=archive": "archive the {About}",
	"system.record_action=export":  "export a {About}",
}

var contentActs = map[string]string{
	"content.move":       "take the step “{Action}” with version {Number} of the text {Name.Slug} ({Name.Locale})",
	"content.roll_back":  "roll the text {Name.Slug} ({Name.Locale}) back to version {Number}",
	"content.save":       "save a draft of the text {Name.Slug} ({Name.Locale})",
	"content.send_trial": "send a test of a mail",
	"governance.close":   "close the vote on proposal {vote:ID}",
	"governance.open":    "open the vote on proposal {vote:ID}",
	"governance.propose": "make a proposal",
}

var settingActs = map[string]string{
	"platform.reload_policy":        "load a signed policy",
	"platform.reload_texts":         "load a signed bundle of texts",
	"settings.record_configuration": "record the configuration of {Node}",
}

var clusterActs = map[string]string{
	"system.admit":                    "admit the node {Node}",
	"system.announce":                 "announce the address of the node {Node}",
	"system.begin_epoch":              "start epoch {Epoch} on {Node}",
	"system.finalize_upgrade":         "finalize the upgrade to version {Version}",
	"system.plan_members":             "found the cluster on the node {Founder.Node}, with the names of its other nodes",
	"system.end_plan":                 "note that {Nodes} vote, as planned",
	"system.revoke_token":             "revoke a join token",
	"system.restate_alarm":            "restate the cause of the alarm {Kind}",
	"system.raise_alarm":              "raise the alarm {Kind}",
	"system.record_action":            "record “{words:Action}” ({About})",
	"system.record_action=backup":     "take a backup ({About})",
	"system.record_action=demote":     "take the vote from a node ({About})",
	"system.record_action=membership": "change the members of the cluster ({About})",
	"system.record_action=promote":    "give a node a vote ({About})",
	"system.record_action=remove":     "remove a node ({About})",
	"system.record_action=transfer":   "change the leader ({About})",
	"system.record_action=verify":     "verify the hash chain ({About})",
}

// otherActs have what operators say to a request. The act itself has a line of its own, with both names.
var otherActs = map[string]string{
	trailCommand: "record “{words:Action}” for {user:User}",

	"approval.approve":        "approve request {ID}",
	"approval.approve_danger": "approve request {ID}",
	"approval.ask_for":        "ask for “{words:Kind}”",
	"approval.prepare_alone":  "announce that they will approve their own request {ID}",
	"approval.renew":          "ask anew for the stale request {ID}",
	"approval.withdraw":       "withdraw request {ID}",
	"approval.reject":         "reject request {ID}",
	"approval.reject_danger":  "reject request {ID}",
}

// wording is how the log speaks of one act.
type wording struct{ group, verb, noun string }

// wordingOf finds the words for a command without its version. One that has none is named as it is.
func wordingOf(command string, in input) wording {
	if guard := modules.GuardOf(command + "/1"); guard.Words.Act != "" {
		return guardedWording(command, guard, in)
	}
	keys := []string{command}
	if member, varies := variants[command]; varies {
		keys = []string{command + "=" + in.text(member), command}
	}
	for _, key := range keys {
		for _, g := range groups {
			if verb, found := g.acts[key]; found {
				return wording{group: g.Name, verb: verb, noun: nouns[key]}
			}
		}
	}
	return wording{group: otherGroup, verb: "run the command " + command}
}

// guardedWording takes the words from the declaration of a command. A row of a user's trail has only texts in place of an input.
func guardedWording(command string, guard *fsm.UntypedGuard, in input) wording {
	variant := in.text(variants[command])
	if guard.Variant != nil && in.encoded != nil {
		variant = guard.Variant(in.encoded)
	}
	verb := cmp.Or(guard.Variants[variant].Act, guard.Words.Act)
	return wording{group: guard.Group, verb: verb, noun: cmp.Or(nouns[command+"="+variant], nouns[command])}
}

var irregular = map[string]string{
	"carry": "carried", "supply": "supplied", "try": "tried", "split": "split", "withdraw": "withdrew",
	"admit": "admitted", "cancel": "cancelled", "flag": "flagged", "freeze": "froze", "give": "gave", "leave": "left", "let": "let",
	"make": "made", "pay": "paid", "permit": "permitted", "run": "ran", "send": "sent", "set": "set", "stop": "stopped", "sweep": "swept",
	"take": "took", "unfreeze": "unfroze", "verify": "verified", "write": "wrote",
}

// Past puts the first word of a wording into the past tense.
func Past(words string) string {
	verb, rest, _ := strings.Cut(words, " ")
	if form, found := irregular[verb]; found {
		return form + " " + rest
	}
	return strings.TrimSuffix(verb, "e") + "ed " + rest
}
