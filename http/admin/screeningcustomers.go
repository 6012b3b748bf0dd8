package admin

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// ScreenedCustomer is the screening status of a customer, a party or a partner, with the time of its last screening.
type ScreenedCustomer struct {
	ID         store.ID         `json:"id"`
	Kind       screening.Kind   `json:"kind"`
	Tenant     string           `json:"tenant"`
	Party      string           `json:"party,omitempty" doc:"The id that the ledger's program has given it, if it is a party"`
	Account    string           `json:"account,omitempty" doc:"The name of a liability account that has no party, so that nothing screens its holder"`
	Status     string           `json:"status" doc:"clear, review or blocked; pending while a check is due; unscreened before the first; withheld for the operator's own account"`
	Set        uint64           `json:"set,omitzero" doc:"Of its latest check or finished re-screening"`
	ScreenedAt *api.Time        `json:"screenedAt,omitempty"`
	Entry      string           `json:"entry,omitempty" doc:"The entry of the hash chain that records that"`
	Case       store.ID         `json:"case,omitempty" doc:"Its latest case about a list"`
	CaseStatus screening.Status `json:"caseStatus,omitempty"`
}

// ScreenedCustomers is one page of screening statuses. A page may be empty and still have a next page.
type ScreenedCustomers struct {
	Customers []ScreenedCustomer `json:"customers"`
	Next      api.Cursor         `json:"next,omitzero" doc:"As after, it gives the next page"`
}

const customersPerPage = 500

type screenedRequest struct {
	After api.Cursor `query:"after"`
}

func listScreenedCustomers(c *api.Call, in screenedRequest) (out ScreenedCustomers, err error) {
	out.Customers = []ScreenedCustomer{}
	err = c.Read(func(v *store.View) error {
		if !screening.On(v) {
			return screening.ErrNoList
		}
		if !ledger.Listed(v) {
			return ledger.ErrNotReady
		}
		seen := 0
		for place, ref := range screener.Customers(v, in.After.Store()) {
			if ref.ID != "" {
				out.Customers = append(out.Customers, screenedCustomer(v, ref, c.Actor()))
			}
			seen++
			if seen == customersPerPage {
				out.Next = api.Cursor(place)
				break
			}
		}
		return nil
	})
	return out, err
}

func screenedCustomer(v *store.View, ref screening.Ref, reader fsm.Actor) ScreenedCustomer {
	if ref.Kind == screener.AccountWithoutParty {
		return ScreenedCustomer{ID: ref.ID, Kind: ref.Kind, Tenant: ref.Tenant, Account: ledger.NameOf(v, ref.ID), Status: "unscreened"}
	}
	party, _ := book.PartyOf(v, ref.ID)
	row := ScreenedCustomer{ID: ref.ID, Kind: ref.Kind, Tenant: ref.Tenant, Party: party.Name}
	anyCase := screening.Case{Subject: ref}
	// Operators may not know of a case about themselves. Their row is withheld whether or not a case exists, so that
	// withholding it reveals nothing.
	if !anyCase.Sees(v, reader) {
		row.Status = "withheld"
		return row
	}
	set, height := screening.LastScreened(v, ref)
	if height != 0 {
		check := ledger.FactAt(v, height-1)
		row.Set = set
		row.ScreenedAt = new(api.Time(check.Entry.Time))
		row.Entry = check.ID
	}
	subject, _ := screening.SubjectOf(v, ref.ID)
	if latest, found := screening.CaseOf(v, subject.Case); found {
		row.Case = latest.ID
		row.CaseStatus = latest.Status
	}
	switch {
	case subject.Standing == screening.Clear && subject.StoppingRecords > 0:
		row.Status = string(screening.Review)
	case subject.Standing == screening.Clear && subject.Due != 0:
		row.Status = "pending"
	case subject.Standing == screening.Clear && height == 0:
		row.Status = "unscreened"
	default:
		row.Status = cmp.Or(string(subject.Standing), "clear")
	}
	return row
}
