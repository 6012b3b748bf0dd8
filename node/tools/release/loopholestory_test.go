//go:build linux

package release

import (
	"fmt"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/node/dev"
	"coffer/store"
)

// switchedOff is the lowest guard level of release 0.6, and the unsafe value of each of its 17 switches.
var switchedOff = [][2]string{
	{"COFFER_GUARD_LEVEL", "4"},
	{"COFFER_DUAL_CONTROL_STRICT", "0"}, {"COFFER_DUAL_CONTROL_KEYS", "0"}, {"COFFER_STRICT_SCOPES", "0"}, {"COFFER_STRICT_SCREENING", "0"},
	{"COFFER_OIDC_TWO_FACTORS", "0"}, {"COFFER_PAUSE_EXPORTS", "0"}, {"COFFER_CHECK_PAYOUTS", "0"}, {"COFFER_PAYOUTS_WITHOUT_ADDRESS", "1"},
	{"QASH_CHECK_ENTRIES", "0"}, {"VIRTUOZ_BRANCH_AFTER_RESTORE", "0"}, {"VIRTUOZ_REQUIRE_ACCOUNT_KEY", "0"},
	{"AEVION_PRIVATE_LEDGER", "0"}, {"AEVION_STAFF_ENTRIES", "0"}, {"QPAYNET_STRIPE_LIVE_ONLY", "0"}, {"MYPAYVERSE_REQUIRE_MFA", "0"},
	{"MYPAYVERSE_INDEPENDENT_APPROVAL", "0"}, {"VAULTSPAY_RATE_LIMIT_NO_TOKEN", "0"},
}

// story is an installation in production at version 6, in which each loophole is used once.
type story struct {
	*bank.Bank
	// pausedKey is the key of a ledger that is older than the restore, and whose exports nobody resumes.
	pausedKey fsm.Actor
	// key is the installation's own key for personal data.
	key *secret.Key
	platforms
}

// beginSwitchedOff returns a new ledger in which every safety check has been switched off.
func beginSwitchedOff(t *testing.T) *bank.Bank {
	b := bank.New(t, fsmtest.Options{Version: loopholeVersion})
	for _, setting := range switchedOff {
		b.Set(setting[0], setting[1])
	}
	return b
}

// beginUpgraded returns a ledger of the first version that has been finalized to version 6.
func beginUpgraded(t *testing.T) *bank.Bank {
	b := bank.New(t, fsmtest.Options{Version: fsm.FirstVersion})
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: loopholeVersion})
	buildIndexes(b)
	return b
}

// tellStory uses every loophole once.
func tellStory(b *bank.Bank) {
	s := openStory(b)
	for _, l := range loopholes() {
		s.use(l)
	}
}

// openStory gives the installation its customers and staff, and puts it into production.
func openStory(b *bank.Bank) *story {
	s := &story{Bank: b}
	s.beginDataKey()
	for i, api := range []string{"QPAYNET", "QASH", "VAULTSPAY", "VIRTUOZ"} {
		s.Set(api+"_BANK_ACCOUNT", fmt.Sprintf("Example Ltd;001234567%d;TESTUS33", i))
	}
	s.openPlatforms()
	s.openLedger("paused")
	s.pausedKey = s.Actor
	s.Set("AEVION_ENV", "production")
	s.Set("COFFER_SANDBOX", "0")
	s.Set("AEVION_ADMIN_REQUIRE_MFA", "0")
	return s
}

// loopholeDataKey opens the offsite stores of the story, and guards nothing else.
const loopholeDataKey = "data-key-of-a-recorded-release-not-for-production"

// beginDataKey does what the first leader does, so that a node can start on the story's data.
func (s *story) beginDataKey() {
	given, err := secret.NewDataKeys(loopholeDataKey)
	check(s.TB, err)
	keys, err := personal.New(personal.Options{Given: given, Reader: s.Reader()})
	check(s.TB, err)
	first, err := keys.First()
	check(s.TB, err)
	s.AsNode(func() { fsmtest.Must(s.Machine, identity.UseKeyVersion, first) })
	s.key, err = keys.Of(s.Context(), "")
	check(s.TB, err)
}

// seal encrypts a record of personal data. The bank's placeholders will not do for a record, because a node that has
// restored the story reads records, and takes one that is not JSON for a bug.
func (s *story) seal(record any) string { return personal.SealValue(s.key, record) }

func (s *story) use(l loophole) {
	use := l.prepare(s)
	s.note(loopholeBegins, l.name)
	s.Advance(store.Second) // A test finalizes the upgrade here, which must not shift the times of the next commands.
	use()
	s.note(loopholeEnds, l.name)
}

func (s *story) note(action, name string) {
	bank.By(s.Bank, bank.Root, fsm.RecordAction, fsm.Note{Action: action, About: name})
}

// openLedger creates a ledger with a bank account, in which Ann has 10.00 EUR and Bob has nothing. Its key acts from now on.
func (s *story) openLedger(name string) {
	s.CreateLedger(name)
	s.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	s.OpenAccounts(ledger.Liability, "EUR", 0, "ann", "bob")
	s.OpenAccounts(ledger.Equity, "EUR", book.Unlimited, "owner")
	s.Book(bank.Move("cash", "ann", 1000))
	binding := bank.Binding(name)
	binding.Bank.Number = dev.TestIBAN(name)
	bank.By(s.Bank, bank.Root, book.Bind, binding)
}

// payOut orders a payout in the acting key's ledger, to a payee without an address.
func (s *story) payOut(reference, debit string, amount ledger.Amount) book.OfPayout {
	s.Helper()
	order := bank.PayoutOrder(reference, debit, amount)
	order.Payee = s.seal(payment.BankAccount{Owner: "Ann Example", Number: "DE89370400440532013000"})
	return book.OfPayout{ID: fsmtest.Must(s.Machine, book.OrderPayout, order).State.ID}
}

// export puts the approved payouts of the acting key's ledger into a batch for the bank.
func (s *story) export() {
	s.Helper()
	bank.By(s.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: s.Actor.Tenant})
}

// bookLine books a statement line of the acting key's ledger with postings of the key's choice.
func (s *story) bookLine(line store.ID, postings ...book.Posting) {
	s.Helper()
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: line, Postings: postings})
}

// todaysLine is a statement line of today.
func (s *story) todaysLine(amount ledger.Amount, currency string) payment.Line {
	return payment.Line{Day: payment.DayOf(s.Clock), Amount: amount, Currency: currency}
}

// importCredit lets the bank of a platform report a credit of today with a pay-in reference.
func (s *story) importCredit(platform, reference string, amount ledger.Amount, currency string) {
	s.Helper()
	s.As(fsm.Actor{Tenant: platform})
	s.ImportLine(s.todaysLine(amount, currency), payment.Receipt{Reference: reference})
}

// confirm lets an operator confirm a user's e-mail address, which production asks for.
func (s *story) confirm(who fsm.Actor) fsm.Actor {
	s.Helper()
	bank.By(s.Bank, bank.Root, identity.VerifyEmail, identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)})
	return who
}

func (s *story) grant(who fsm.Actor, role string) {
	s.Helper()
	bank.By(s.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}, Role: role})
}
