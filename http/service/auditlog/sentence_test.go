package auditlog

import (
	"fmt"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/audit/staff"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/store"
)

func (o *office) idOf(name string) store.ID {
	for id, known := range o.names {
		if known == name {
			return id
		}
	}
	return ""
}

// told is the line of a record that an actor's command would leave.
func told[In any](o *office, who fsm.Actor, command string, in In) (l Line) {
	o.Read(func(v *store.View) {
		l = o.reader(v).Line(1, fsm.AuditRecord{Actor: who, Command: command, Input: store.Encode(&in)})
	})
	return l
}

func TestNamesakesInALineAreToldApart(t *testing.T) {
	for _, version := range []uint32{2, 3} {
		o := openOffice(t, version)
		o.work()
		ann, fritz := o.idOf("Ann"), o.idOf("Fritz")
		for _, name := range []string{"Fritz", "FRÍTZ", "Fri\u200btz", "Fritz (" + string(fritz[:shortID]) + ")"} {
			o.names[ann] = name
			want := fmt.Sprintf("Fritz (%s) froze %s (%s)’s wallet: a stolen card", fritz[:shortID], name, ann[:shortID])
			o.Equal(o.sentences(Filter{Act: "wallet.freeze"}), []string{want})
		}
	}
}

func TestACustomerWithTheNameOfOtherStaffHasHerID(t *testing.T) {
	o := openOffice(t, 3)
	o.work()
	ann := o.idOf("Ann")
	o.names[ann] = "bert"
	o.Equal(o.sentences(Filter{Act: "wallet.freeze"}), []string{"Fritz froze bert (" + string(ann[:shortID]) + ")’s wallet: a stolen card"})
}

func TestARejectionWithoutAReasonDoesNotBorrowTheAskersNote(t *testing.T) {
	o := openOffice(t, 3)
	fritz, bert := o.signsIn("Fritz", identity.MoneyAdmin), o.signsIn("Bert", identity.MoneyAdmin)
	bank.By(o.Bank, fritz, wallet.FreezeWallet, wallet.Freeze{ID: o.wallet})
	o.Set("AEVION_FOUR_EYES", "1")
	thaw := approval.ActOf("thaw", wallet.UnfreezeWallet, wallet.Freeze{ID: o.wallet, Reason: "fee"})
	bank.By(o.Bank, bert, approval.RejectWish, o.asks(fritz, thaw))
	o.Equal(o.sentences(Filter{Person: "Bert"}), []string{"Bert rejected Fritz’s request to unfreeze Ann’s wallet; Fritz’s note: “fee”"})
}

func TestARejectionAmongOperatorsQuotesWhoHasAsked(t *testing.T) {
	o := openOffice(t, 3)
	o.Read(func(v *store.View) {
		l := o.reader(v).Line(1, fsm.AuditRecord{Actor: bank.Ana, Second: bank.Ben.From, Command: "seal.rotate_salt/1", Reason: "a leak", Refused: staff.Rejected})
		o.Equal(l.Sentence(), "ben of qash rejected ana of qash’s request to replace the salt of the hash chain; ana of qash’s note: “a leak”")
	})
}

func TestANewKeyIsToldWithItsIDAndScopes(t *testing.T) {
	o := openOffice(t, 3)
	first := o.CreateLedger("shop")
	order := book.KeyOrder{Ledger: "shop", Key: identity.NewKey{Prefix: "key", Scopes: []string{book.Read}, Hash: "another"}}
	second := bank.By(o.Bank, bank.Root, book.IssueKey, order)
	o.Equal(o.sentences(Filter{Words: string(first.ID)}), []string{"root created the ledger shop and the key " + string(first.ID) + " with the scopes read, write"})
	o.Equal(o.sentences(Filter{Words: string(second.ID)}), []string{"root issued the key " + string(second.ID) + " with the scope read for the ledger shop"})
	order.Key.Hash = "forgotten"
	gone := told(o, bank.Root, book.IssueKey.Name, order)
	o.Equal(gone.Sentence(), "root issued a key with the scope read for the ledger shop")
}

func TestAnErasureNamesItsFirstEntries(t *testing.T) {
	type erasure struct {
		Entries []string `cbor:"1,keyasint"`
	}
	o := openOffice(t, 3)
	one := told(o, bank.Root, "seal.erase_openings/1", erasure{[]string{"e1"}})
	o.Equal([]any{one.Sentence(), one.Row().Objects}, []any{"root erased the details of entry e1", []string{"e1"}})
	many := told(o, bank.Root, "seal.erase_openings/1", erasure{slices.Repeat([]string{"e"}, 12)})
	o.Equal(many.Sentence(), "root erased the details of entries e, e, e, e, e, e, e, e, e, e and 2 more")
	type wider struct {
		Entries  []string `cbor:"1,keyasint"`
		Holds    []string `cbor:"2,keyasint"`
		Ledger   string   `cbor:"3,keyasint"`
		Accounts []string `cbor:"4,keyasint"`
	}
	others := told(o, bank.Root, "seal.erase_openings/1", wider{Holds: []string{"h1", "h2"}, Ledger: "shop", Accounts: []string{"ann"}})
	o.Equal(others.Sentence(), "root erased the details of holds h1, h2 and of account ann in the ledger shop")
}

func TestImportsBackupsAndOperatorsOfPlatformsReadWell(t *testing.T) {
	o := openOffice(t, 3)
	backup := func(about string) Line {
		return told(o, bank.Root, fsm.RecordAction.Name, fsm.Note{Action: "backup", About: about})
	}
	balance := payment.Step{Tenant: identity.Qash, Statements: make([]payment.Statement, 1)}
	for want, l := range map[string]Line{
		"ana of qash imported a bank statement without new lines for qash": told(o, bank.Ana, payment.RecordLines.Name, balance),

		"root took a backup (sha256 ab, not encrypted)":                       backup("sha256 ab for 0 recipients"),
		"root took a backup (sha256 ab, encrypted for 1 recipient)":           backup("sha256 ab for 1 recipients"),
		"root took a backup (sha256 ab, encrypted for 10 recipients)":         backup("sha256 ab for 10 recipients"),
		"root tried to take a backup (sha256 -, not encrypted), which failed": backup("sha256 - for 0 recipients failed"),
		"root asked to take a backup":                                         backup("asked for"),
	} {
		o.Equal(l.Sentence(), want)
	}
}

func TestFiltersIgnoreAccentsButNotThePunctuationOfAmounts(t *testing.T) {
	o := openOffice(t, 3)
	o.work()
	o.names[o.idOf("Bert")] = "Bért Müller"
	for _, f := range []Filter{{Person: "bert"}, {Person: "mull"}, {Person: "Muller Bèrt"}, {Source: Staff, Words: "muller fóund"}} {
		o.Equal(len(o.sentences(f)), 2)
	}
	o.Equal(holdsAll("17,000.00 KZT", termOf("17.00")), false)
}

func TestAPersonIsFoundByTheirWholeAddress(t *testing.T) {
	o := openOffice(t, 3)
	o.work()
	o.Read(func(v *store.View) {
		r := o.reader(v)
		r.Address = func(u identity.User) string { return string(u.ID) + "@example.org" }
		o.Equal(len(r.Read(Filter{Person: string(o.idOf("Bert")) + "@Example.org"}, "", 10).Lines), 2)
		o.Equal(len(r.Read(Filter{Person: "@example.org"}, "", 10).Lines), 0)
	})
}

func TestOnlyALedgerFromBeforeVersion3MayHaveOlderActs(t *testing.T) {
	for version, want := range map[uint32]bool{2: true, 3: false} {
		o := openOffice(t, version)
		o.work()
		o.Read(func(v *store.View) { o.Equal(MayHaveOlderActs(v), want) })
	}
}
