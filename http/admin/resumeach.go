package admin

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

// SentACH holds the details of a sent NACHA file other than the ids of its payouts.
type SentACH struct {
	Created store.Time  `json:"created" validate:"min=1" doc:"Microseconds since 1970, as the clock in New York showed it"`
	OfDay   int64       `json:"ofDay" validate:"min=1,max=36" doc:"Its place among the files of that day"`
	Date    store.Time  `json:"date" validate:"min=1" doc:"The start of the last day on which it is to be paid, likewise"`
	Groups  []SentGroup `json:"groups" validate:"required,min=1,max=806"`
}

// SentGroup is one batch inside a NACHA file. In SentFile.Payouts, its payouts follow those of the groups before it.
type SentGroup struct {
	Business bool          `json:"business,omitzero"`
	SameDay  bool          `json:"sameDay,omitzero"`
	Web      bool          `json:"web,omitzero"`
	Payer    int64         `json:"payer,omitzero" validate:"min=0,max=200" doc:"Tells apart the batches of one class and day"`
	Sum      ledger.Amount `json:"sum" validate:"min=1,max=999999999999"`
	Traces   []string      `json:"traces" validate:"required,min=1,max=5000,dive,len=15,number"`
}

// SentACHOf returns what bankfile.ReadSent has found in a NACHA file, and nil for any other file.
func SentACHOf(sent *payment.Sent) *SentACH {
	if sent.ACH.Created == 0 {
		return nil
	}
	file := SentACH{Created: sent.ACH.Created, OfDay: sent.ACH.OfDay, Date: sent.Date}
	for _, sum := range sent.ACH.Sums {
		group := SentGroup{Business: sum.Group.Business, SameDay: sum.Group.SameDay, Web: sum.Group.Web, Payer: sum.Group.Payer, Sum: sum.Amount}
		for _, entry := range sent.Entries {
			if entry.Group == sum.Group {
				group.Traces = append(group.Traces, entry.Trace)
			}
		}
		file.Groups = append(file.Groups, group)
	}
	return &file
}

// checkSenders refuses a file of a bank account that the ledger does not have. It also refuses a NACHA file whose reference code
// has only by chance yielded a batch number for the tenant.
func (in *Resume) checkSenders(v *store.View) error {
	for _, file := range in.Files {
		sender := tenantOf{in.tenantOf(&file)}
		if sender.Tenant != in.Tenant {
			if err := sender.checkHolder(v); err != nil {
				return err
			}
		}
		if s := file.Sender; s != nil && !s.Fits(v, sender.Tenant, uint64(file.Number)) {
			return errSent.With(fsm.Text("reason", fmt.Sprintf("a NACHA file with the company id %q fits neither the batch numbers nor the ACH profile of %s: "+
				"check that it belongs to this ledger, and if it does, first set the profile that it was sent with, by coffer payment ach", s.CompanyID, describeTenant(sender.Tenant))))
		}
	}
	return nil
}

// addACH copies the NACHA details of the file into sent, if it has any. For any format, it checks that each payout id has as
// many digits as that format carries.
func (f *SentFile) addACH(sent *payment.Sent) error {
	wantedDigits := 32
	if f.ACH != nil {
		wantedDigits = payment.ACHDigits
		sent.Date = f.ACH.Date
		sent.ACH = payment.ACHFile{Created: f.ACH.Created, OfDay: f.ACH.OfDay}
		for _, given := range f.ACH.Groups {
			group := payment.ACHGroup{Business: given.Business, SameDay: given.SameDay, Web: given.Web, Payer: given.Payer}
			sent.ACH.Add(group, given.Sum)
			for _, trace := range given.Traces {
				entry := payment.ACHEntry{Trace: trace, Group: group}
				sent.Entries = append(sent.Entries, entry)
				sent.ACH.LastTrace = max(sent.ACH.LastTrace, entry.Sequence())
			}
		}
	}
	if f.ACH != nil && len(sent.Entries) != len(f.Payouts) {
		return errSent.With(fsm.Text("reason", fmt.Sprintf("batch %d must have a trace number for each payout", f.Number)))
	}
	for _, digits := range f.Payouts {
		if len(digits) != wantedDigits {
			return api.Invalid("files", fmt.Sprintf("must have %d digits of each payout's id in batch %d", wantedDigits, f.Number))
		}
	}
	return nil
}
