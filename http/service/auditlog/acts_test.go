package auditlog

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/audit/staff"
	"coffer/fsm/modules"
	"coffer/fsm/money"
	"coffer/store"
)

// unrecorded lists, by domain, the commands that only customers, keys and nodes send, or that stay
// off the record as steps of another one. A new command gets a sentence, or a place here.
var unrecorded = map[string]string{
	"access":   "claim_account replace_key",
	"account":  "close_days open",
	"approval": "expire",
	"archive":  "add_file keep release",
	"book": "adjust_hold annotate_account annotate_transaction ask_screening cancel_payout capture_hold give_reference hash_balances import_step order_payout place_hold post_batch put_party release_hold " +
		"remove_virtual_account set_virtual_account",
	"card":       "charge issue refund renew report revoke",
	"clearing":   "authorize clear decide expire open_dispute refund reverse set_controls set_limit set_security",
	"client":     "claim_nonce log_in refresh replace_credential use_key_pair",
	"compliance": "submit_kyc",
	"custody":    "attend_due ingest request",
	"donation":   "donate start_campaign",
	"escrow":     "cancel create expire fund open_dispute release",
	"exchange":   "execute record_rates",
	"file":       "add_chunk begin_upload sweep",
	"funds":      "request_payout",
	"governance": "decide vote",
	"holder":     "delete hand_in register state_address state_personal update",
	"hotwallet":  "expire note observe pin rewind sign",
	"identity":   "apply confirm_factor create_key delete_account destroy_data_keys enrol offer_factor prove_address record_failure redeem_otp register remove_factor rename replace_password request_letter request_otp reset_by_otp revoke_key revoke_others revoke_session set_password start_session start_verified",
	"issuing":    "activate apply_conversion attend_due block change_account close decide_conversion decline_report enrol file_report issue make_link produce renew replace resume reveal reveal_batch review_report set_pin toggle_freeze track_delivery track_manufacturing use_link",
	"kyc":        "expire submit",
	"ledger":     "append_external expire_hold index_lines set_calendar",
	"link":       "begin_sending begin_upload cancel_upload finish_sending record_attempt record_backlog record_import record_silence retry_upload",
	"member":     "confirm_email disable_factor end_session end_sessions enrol_factor finish_login log_in refresh register reset_password show_code",
	"outbox":     "add_endpoint change_endpoint change_subscription dispatch dispatch_postponed forget mail_news prefer read_notice read_notices record_attempts record_mails remove_endpoint resend_letter revoke_subscription set_target subscribe test",
	"webhook":    "record resend",
	"payment":    "book_provider close_refund expire_checkouts give_reference open_checkout order_payout play_sandbox request_payout settle_sandbox",
	"reputation": "claim_streak close_days",
	"screening":  "add_chunk record_alerts record_checks",
	"settlement": "deposit",
	"sso":        "sign_in sign_out",
	"system":     "assert begin_ledger begin_term fill_indexes found",
	"transfer":   "add_contact fund_sandbox remove_contact send",
	"wallet":     "cancel_request charge close create_key deposit expire_request open open_account pay_request refund_charge request transfer transfer_many update withdraw",
}

func hasSentence(command string) bool {
	return declaredWords(command).Act != ""
}

// allSentences has the words of all commands with a sentence, by command or by "command=variant".
func allSentences() map[string]fsm.Words {
	all := map[string]fsm.Words{}
	for name, h := range modules.Handlers() {
		words := h.Words()
		if words.Act != "" {
			all[unversioned(name)] = words
		}
		for variant := range words.Variants {
			all[unversioned(name)+"="+variant] = words.ForKey(variant)
		}
	}
	return all
}

func TestEveryCommandOfStaffOrOperatorsHasASentence(t *testing.T) {
	for name := range modules.Handlers() {
		command := unversioned(name)
		domain, verb, _ := strings.Cut(command, ".")
		listed := slices.Contains(strings.Fields(unrecorded[domain]), verb)
		if listed == hasSentence(command) {
			t.Errorf("%s needs exactly one of these: an Act in its Words, if staff or operators send it; "+
				"a place in unrecorded of acts_test.go", command)
		}
		if listed && len(staff.Kept(name)) > 0 {
			t.Errorf("%s is an act of staff, and has no sentence", command)
		}
	}
}

func TestEverySentenceNamesAGroupThatTheFilterHas(t *testing.T) {
	for key, words := range allSentences() {
		if !slices.ContainsFunc(groups, func(g Group) bool { return g.Name == words.Group }) {
			t.Errorf("%s has the group %q, which is not among the groups of acts.go", key, words.Group)
		}
	}
}

var braces = regexp.MustCompile(`\{(?:(\w+):)?([\w.]+)\}`)

// ofTasks are the commands of keys that get on the record only inside a task of staff, which names the ledger.
var ofTasks = []string{"book.book_line", "book.change_account", "book.open_account", "book.post", "book.reverse", "book.undo_line"}

func TestSentencesNameOnlyWhatARecordHolds(t *testing.T) {
	for key, words := range allSentences() {
		command, _, varied := strings.Cut(key, "=")
		h := modules.Handlers()[command+"/1"]
		if varied && h.Words().VariantField == "" && h.Words().Variant == nil {
			t.Errorf("%s is a variant, but its command has neither Variant nor VariantField", key)
			continue
		}
		paths := strings.Fields(h.Words().VariantField)
		for _, found := range braces.FindAllStringSubmatch(words.Act+words.Noun, -1) {
			paths = append(paths, found[2])
			if found[1] != "" && writers[found[1]] == nil {
				t.Errorf("%s: there is no writer %s", key, found[1])
			}
			if found[1] == "sum" {
				paths = append(paths, "Currency")
			}
		}
		kept := staff.Kept(h.Name())
		for _, path := range paths {
			if path == "Ledger" && slices.Contains(ofTasks, command) {
				continue
			}
			outer, _, _ := strings.Cut(path, ".")
			isKept := len(kept) == 0 || slices.Contains(kept, path) || slices.Contains(kept, outer)
			if !staff.Member(reflect.ValueOf(h.Input()).Elem(), path).IsValid() || !isKept {
				t.Errorf("%s: its record has no %s", key, path)
			}
		}
	}
}

func TestWhatIsKeptOfAnInputExistsAndCanBeReadAgain(t *testing.T) {
	for name, h := range modules.Handlers() {
		for _, path := range staff.Kept(name) {
			if !staff.Member(reflect.ValueOf(h.Input()).Elem(), path).IsValid() {
				t.Errorf("the input of %s has no %s", name, path)
			}
		}
		if err := store.Decode(store.Encode(h.Input()), h.Input()); err != nil {
			t.Errorf("an input of %s without members: %v", name, err)
		}
	}
}

func TestRowsOfTrailsAreToldAsCommandsWithSentences(t *testing.T) {
	for action, known := range trailActs {
		if !hasSentence(known.command) {
			t.Errorf("%s is told as %s, which has no sentence", action, known.command)
		}
	}
}

func TestVerbsGoIntoThePast(t *testing.T) {
	for words, want := range map[string]string{
		"approve it": "approved it", "credit it": "credited it", "freeze it": "froze it", "verify it": "verified it", "set it": "set it",
	} {
		if got := Past(words); got != want {
			t.Errorf("%q is %q", words, got)
		}
	}
}

func TestSumsHaveTheirThousandsApart(t *testing.T) {
	for units, want := range map[int64]string{1700: "17.00 KZT", 123456789: "1,234,567.89 KZT", -12345600: "-123,456.00 KZT"} {
		if got := money.Text(units, "KZT"); got != want {
			t.Errorf("%d is %q", units, got)
		}
	}
}
