package events

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

var frame = regexp.MustCompile(`id: (\d+)\nevent: (\S+)\n`)

// framesOf returns the kinds of the events in a text, and their ids.
func framesOf(text []byte) (kinds string, ids []string) {
	for _, m := range frame.FindAllStringSubmatch(string(text), -1) {
		kinds, ids = kinds+" "+m[2], append(ids, m[1])
	}
	return strings.TrimSpace(kinds), ids
}

// connect opens a feed and reads what it has.
func connect(m *fsmtest.Machine, who fsm.Actor, lastID string) (f *feed, kinds string, ids []string) {
	m.Read(func(v *store.View) {
		f = openFeed(v, who, lastID, 1)
		text, _, err := f.news(v, nil)
		m.Equal(err, nil)
		kinds, ids = framesOf(text)
	})
	return f, kinds, ids
}

func draft(b *bank.Bank, buyer fsm.Actor, seller string) escrow.Subject {
	made := bank.By(b, buyer, escrow.Create, escrow.Draft{Terms: escrow.Terms{Title: "racks", Amount: 800, Currency: "USD"}, Counterparty: seller})
	return escrow.Subject{ID: made.Contract.ID}
}

func TestAStreamGoesOnBehindEachOfItsIDsOnAnotherReplica(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann, eve := b.Customer("ann"), b.Customer("eve")
	_, _, ready := connect(b.Machine, ann, "")
	own := draft(b, ann, "")
	draft(b, eve, "")
	bank.By(b, ann, escrow.Fund, own)
	_, kinds, ids := connect(b.Machine, ann, ready[0])
	b.Equal(kinds, "stream.ready escrow.created wallet.updated escrow.funded")
	replica := b.Copy(t)
	for i, id := range ids {
		_, _, rest := connect(replica, ann, id)
		b.Equal(rest, ids[i:])
	}
	end, _ := strconv.ParseUint(ids[len(ids)-1], 10, 64)
	for _, unknown := range []string{"x", "-1", strconv.FormatUint(end+1, 10), strconv.FormatUint(end+idsPerEpoch, 10)} {
		_, kinds, _ := connect(replica, ann, unknown)
		b.Equal(kinds, "stream.ready stream.reset")
	}
}

func TestAHoldByStaffTipsNobodyOff(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann, otto, cleo := b.Customer("ann"), b.Staff("otto", rbac.Operator), b.Staff("cleo", rbac.Compliance)
	credit := bank.By(b, otto, funds.Enter, funds.Entry{User: store.ID(ann.ID), Amount: 500, Currency: "USD", External: "1"})
	bank.By(b, cleo, funds.Resolve, funds.Decision{ID: credit.ID, Outcome: funds.Approve})
	_, _, ready := connect(b.Machine, ann, "")
	b.Equal(bank.By(b, otto, funds.Flag, funds.Doubt{ID: credit.ID, Reason: "fraud", Hold: true}).Review.Held, credit.Amount)
	bank.By(b, cleo, funds.Resolve, funds.Decision{ID: credit.ID, Outcome: funds.Clear})
	for who, want := range map[fsm.Actor]string{ann: "stream.ready", cleo: "stream.ready transaction.updated transaction.updated"} {
		_, kinds, _ := connect(b.Machine, who, ready[0])
		b.Equal(kinds, want)
	}
}

func TestAnEndedSessionHearsOfNothingLater(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann, sam, ada := b.Customer("ann"), b.Staff("sam", rbac.Support), b.Staff("ada", rbac.Admin)
	f, _, _ := connect(b.Machine, sam, "")
	contract := draft(b, ann, "")
	bank.By(b, ada, member.ChangeStatus, member.StatusChange{Order: member.Order{User: store.ID(sam.ID)}, Status: member.Suspended})
	bank.By(b, ann, escrow.Fund, contract)
	b.Read(func(v *store.View) {
		kinds, _ := framesOf(f.last(v))
		b.Equal(kinds, "escrow.created session.revoked account.updated")
	})
}
