package auditlog

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/identity/sso"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// office is a bank whose staff come through the identity provider.
type office struct {
	*bank.Bank
	names  map[store.ID]string
	wallet store.ID // of the customer Ann
}

func openOffice(t *testing.T, version uint32) *office {
	o := &office{Bank: bank.New(t, fsmtest.Options{Version: version})}
	o.names = map[store.ID]string{store.ID(o.Register("ann@example.org").ID): "Ann"}
	o.wallet = o.Open("KZT", "", 1000)
	return o
}

func (o *office) arrival(name string, roles ...string) sso.Arrival {
	in := sso.Arrival{Assurance: identity.Assurance{Factor: true, At: o.Clock}, Links: []identity.Link{{Tenant: identity.AEVION, Roles: roles}}}
	copy(in.Token[:], fmt.Sprint(len(o.History())))
	copy(in.Person[:], name)
	return in
}

func (o *office) signsIn(name string, roles ...string) fsm.Actor {
	opened := bank.By(o.Bank, fsm.Actor{Tenant: identity.AEVION}, sso.SignIn, o.arrival(name, roles...)).Opened[0]
	o.names[opened.User] = name
	return fsm.Actor{Kind: fsm.User, Tenant: opened.Tenant, ID: string(opened.User), Session: string(opened.Session), From: "an address"}
}

func (o *office) leaves(name string) {
	o.As(fsm.Actor{Tenant: identity.AEVION})
	_ = fsmtest.Rejects(o.Machine, sso.SignIn, o.arrival(name), sso.ErrNoRole)
}

func (o *office) asks(who fsm.Actor, act approval.Act) approval.Decide {
	act.Roles = []string{identity.MoneyAdmin}
	return approval.Decide{ID: bank.By(o.Bank, who, approval.AskFor, act).Wish.ID}
}

func (o *office) reader(v *store.View) *Reader {
	return &Reader{View: v, Text: func(_, stored string) string { return stored }, Name: func(u identity.User) string { return o.names[u.ID] }}
}

// lines reads the whole log in parts of a size, and returns it oldest first.
func (o *office) lines(f Filter, size int) (all []Line) {
	o.Read(func(v *store.View) {
		for from, more := "", true; more; more = from != "" {
			page := o.reader(v).Read(f, from, size)
			all, from = append(all, page.Lines...), page.Next
		}
	})
	slices.Reverse(all)
	return all
}

func (o *office) sentences(f Filter) (all []string) {
	for _, l := range o.lines(f, 2) {
		all = append(all, l.Sentence())
	}
	return all
}

// work has Fritz act alone, ask Bert twice, and leave.
func (o *office) work() {
	fritz, bert := o.signsIn("Fritz", identity.MoneyAdmin), o.signsIn("Bert", identity.MoneyAdmin)
	bank.By(o.Bank, fritz, wallet.FreezeWallet, wallet.Freeze{ID: o.wallet, Reason: "a stolen card"})
	o.Set("AEVION_FOUR_EYES", "1")
	thaw := approval.ActOf("thaw", wallet.UnfreezeWallet, wallet.Freeze{ID: o.wallet, Reason: "found again"})
	first := o.asks(fritz, thaw)
	first.Reason = "call her first"
	bank.By(o.Bank, bert, approval.RejectWish, first)
	bank.By(o.Bank, bert, approval.ApproveWish, o.asks(fritz, thaw))
	o.leaves("Fritz")
}

var (
	actsOfStaff = []string{
		"Fritz froze Ann’s wallet: a stolen card",
		"Fritz asked to unfreeze Ann’s wallet: found again",
		"Bert rejected Fritz’s request to unfreeze Ann’s wallet; Bert’s reason: “call her first”; Fritz’s note: “found again”",
		"Fritz asked to unfreeze Ann’s wallet: found again",
		"Bert approved Fritz’s request to unfreeze Ann’s wallet: found again",
	}
	actsOfProvider = []string{
		"The identity provider gave Fritz the role qpaynet-admin in aevion",
		"The identity provider gave Bert the role qpaynet-admin in aevion",
		"The identity provider took the role qpaynet-admin in aevion from Fritz",
	}
)

func TestActsOfStaffAndOfTheProviderOutlastTheRoles(t *testing.T) {
	for _, version := range []uint32{2, 3} {
		t.Run(fmt.Sprint("version ", version), func(t *testing.T) {
			o := openOffice(t, version)
			o.work()
			o.Equal(o.sentences(Filter{Source: Staff}), actsOfStaff)
			o.Equal(o.sentences(Filter{Source: Provider}), actsOfProvider)
			o.Equal(o.sentences(Filter{Person: "bert"}), []string{actsOfStaff[2], actsOfStaff[4]})
			o.Equal(o.sentences(Filter{Act: "wallet.freeze"}), actsOfStaff[:1])
			o.Equal(o.sentences(Filter{Act: "access"}), actsOfProvider)
			o.Equal(o.sentences(Filter{Words: "STOLEN " + string(o.wallet)}), actsOfStaff[:1])
			staff := o.lines(Filter{Source: Staff}, 10)
			o.Equal(o.sentences(Filter{Source: Staff, Since: staff[1].Time, Until: staff[3].Time}), actsOfStaff[1:4])
		})
	}
}

func TestAnUpgradeNeitherLosesNorRepeatsAnAct(t *testing.T) {
	o := openOffice(t, 2)
	o.work()
	bank.By(o.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 3})
	bank.By(o.Bank, o.signsIn("Bert", identity.MoneyAdmin), wallet.FreezeWallet, wallet.Freeze{ID: o.wallet})
	const frozen = "Bert froze Ann’s wallet"
	o.Equal(o.sentences(Filter{Source: Staff}), append(slices.Clone(actsOfStaff), frozen))
	o.Equal(o.sentences(Filter{Person: "Bert"}), []string{actsOfStaff[2], actsOfStaff[4], frozen})
	all := o.sentences(Filter{})
	o.Equal(all[len(all)-3:], []string{actsOfProvider[2], "root finalized the upgrade to version 3", frozen})
}

func TestARecordHasTheRolesOfItsTimeAndNoCredential(t *testing.T) {
	o := openOffice(t, 3)
	o.work()
	o.signsIn("Bert", identity.Accountant)
	approved := o.lines(Filter{Source: Staff}, 10)[4]
	o.Equal([][]string{approved.Who.Roles, approved.Second.Roles}, [][]string{{identity.MoneyAdmin}, {identity.MoneyAdmin}})
	o.Read(func(v *store.View) {
		r := fsm.Audit(v, approved.Number-1, 1)[0]
		o.Equal(r.Actor, fsm.Actor{Kind: fsm.User, ID: approved.Who.ID, Tenant: identity.AEVION})
	})
}

func TestARecordKeepsOnlyListedMembersOfTheInput(t *testing.T) {
	o := openOffice(t, 3)
	o.As(o.Admin())
	const text = "text that nobody has encrypted"
	fsmtest.Must(o.Machine, reputation.IngestEvent, reputation.Ingest{User: store.ID(o.Actor.ID), Kind: "helpful-comment", Source: "forum", Weight: 1, Meta: text})
	lines := o.lines(Filter{Source: Staff}, 10)
	o.Equal(len(lines), 1)
	o.Read(func(v *store.View) {
		o.Equal(bytes.Contains(fsm.Audit(v, lines[0].Number-1, 1)[0].Input, []byte(text)), false)
	})
}

func TestWhatStaffDoAsCustomersIsNotRecorded(t *testing.T) {
	o := openOffice(t, 3)
	o.As(o.Admin())
	own := o.Open("KZT", "", 500)
	fsmtest.Must(o.Machine, wallet.TransferFunds, wallet.Transfer{From: own, To: o.wallet, Amount: 100})
	o.Equal(o.sentences(Filter{Source: Staff}), []string(nil))
}

func TestASecretActNamesNobodyAndIsNotFoundByPerson(t *testing.T) {
	o := openOffice(t, 3)
	o.work()
	o.Read(func(v *store.View) {
		r := o.reader(v)
		r.Secret = func(command string) bool { return command == "wallet.freeze" }
		o.Equal(r.Read(Filter{Act: "wallet.freeze"}, "", 10).Lines[0].Sentence(), "Somebody froze Ann’s wallet: a stolen card")
		o.Equal(len(r.Read(Filter{Act: "wallet.freeze", Person: "Fritz"}, "", 10).Lines), 0)
		o.Equal(len(r.Read(Filter{Act: "wallet.freeze", Words: "qpaynet-admin"}, "", 10).Lines), 0)
	})
}

func TestAnUnknownOrRefusedCommandStillHasALine(t *testing.T) {
	o := openOffice(t, 3)
	o.Read(func(v *store.View) {
		unknown := o.reader(v).Line(1, fsm.AuditRecord{Actor: bank.Root, Command: "future.act/1"})
		o.Equal(unknown.Sentence(), "root ran the command future.act")
		change := settings.Update{Changes: []settings.Change{{Name: "QPAYNET_FEE_PPM", Text: "x"}}}
		refused := o.reader(v).Line(1, fsm.AuditRecord{Actor: bank.Root, Command: settings.UpdateSettings.Name, Input: store.Encode(&change), Refused: "invalid_setting"})
		o.Equal(refused.Sentence(), "root tried to set QPAYNET_FEE_PPM to x, which was refused (invalid setting)")
	})
}

func TestAnActionWithoutACommandTellsItsFate(t *testing.T) {
	o := openOffice(t, 3)
	for about, want := range map[string]string{
		"node-2":                       "root changed the leader (node-2)",
		"asked for":                    "root asked to change the leader",
		"node-2 refused: not_eligible": "root tried to change the leader (node-2), which was refused (not eligible)",
		"node-2 failed":                "root tried to change the leader (node-2), which failed",
	} {
		bank.By(o.Bank, bank.Root, fsm.RecordAction, fsm.Note{Action: "transfer", About: about})
		all := o.sentences(Filter{Act: "cluster"})
		o.Equal(all[len(all)-1], want)
	}
}

func TestAPersonOrADateIsFoundAtOnceInALongLog(t *testing.T) {
	o := openOffice(t, 3)
	o.work()
	last := o.lines(Filter{Source: Staff}, 10)[4]
	o.As(bank.Root)
	for range budget / 1000 * 2 {
		var batch []fsm.Request
		for range 500 {
			batch = append(batch, fsmtest.Request(o.Machine, fsm.RecordAction, fsm.Note{Action: "backup"}))
		}
		o.Apply(batch...)
	}
	o.Read(func(v *store.View) {
		for _, f := range []Filter{{Person: "Fritz"}, {Source: Staff, Until: last.Time}} {
			page := o.reader(v).Read(f, "", 50)
			o.Equal([]any{len(page.Lines), page.Next}, []any{len(actsOfStaff), ""})
		}
		page := o.reader(v).Read(Filter{Words: "stolen"}, "", 50)
		o.Equal([]any{len(page.Lines), page.Next != ""}, []any{0, true})
	})
	o.Equal(o.sentences(Filter{Words: "stolen"}), actsOfStaff[:1])
}
