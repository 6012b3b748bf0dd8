package payment

import (
	"fmt"
	"slices"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// The limits of NACHA files.
const (
	// ACHDigits is how many leading digits of a payout's id its entry in a NACHA file carries.
	ACHDigits = 15
	// MaxACHFiles is how many files a sender can create in one day. The file ID modifier, which distinguishes the files of a
	// day, is a single letter or digit.
	MaxACHFiles = 36
	// MaxACHGroups is how many inner batches a file can have. Each file reserves this many trace numbers, one for the
	// balancing debit of each inner batch.
	MaxACHGroups = 4
	maxTrace     = 9_999_999
)

// ACHGroup identifies an inner batch of a NACHA file. A file has one inner batch for each combination of entry class and
// effective day that its payouts use.
type ACHGroup struct {
	Business bool `cbor:"1,keyasint,omitempty"` // the entry class is CCD if set, and PPD otherwise
	SameDay  bool `cbor:"2,keyasint,omitempty"` // the effective day is ACHFile.SameDay if set, and Batch.Date otherwise
}

// ACHSum is the total of the payouts in an inner batch. The bank's statement shows such a total as one debit, without naming
// any payout.
type ACHSum struct {
	Group  ACHGroup      `cbor:"1,keyasint,omitempty"`
	Amount ledger.Amount `cbor:"2,keyasint"`
}

// ACHFile holds the data of a batch's NACHA file other than its payouts. It is zero for a batch in another format.
type ACHFile struct {
	Profile ACHProfile `cbor:"1,keyasint,omitempty"`
	Created store.Time `cbor:"2,keyasint,omitempty"` // the wall-clock time in New York
	OfDay   int64      `cbor:"3,keyasint,omitempty"` // the file's position among the files of that day, from 1
	SameDay store.Time `cbor:"4,keyasint,omitempty"` // start of the day of the same-day payouts; zero if that is Batch.Date
	// LastTrace is the sequence number in the trace number of the file's last payout. The balancing debits use the numbers
	// that follow it.
	LastTrace int64    `cbor:"5,keyasint,omitempty"`
	Sums      []ACHSum `cbor:"6,keyasint,omitempty"`
}

// ACHEntry holds the ACH data of a payout. It is set when the payout is put into a NACHA file.
type ACHEntry struct {
	Trace string   `cbor:"1,keyasint,omitempty"` // 15 digits
	Group ACHGroup `cbor:"2,keyasint,omitempty"`
	// Codes lists the returns and notifications of change received for the payout, each as a space followed by
	// ACHAnswer.mark.
	Codes      string        `cbor:"3,keyasint,omitempty"`
	Correction Correction    `cbor:"4,keyasint,omitempty"`
	ReturnedIn ACHReturnFile `cbor:"5,keyasint,omitempty"`
}

// ACHExport is the part of an Export that asks for a NACHA file. The caller fills it in, because the state machine knows
// neither the time zone, nor the Federal Reserve's business days, nor the payees, which are encrypted.
type ACHExport struct {
	Created    store.Time `cbor:"1,keyasint,omitempty"` // Created and SameDay are as in ACHFile
	SameDay    store.Time `cbor:"2,keyasint,omitempty"`
	Businesses []store.ID `cbor:"3,keyasint,omitempty"` // the payouts whose payees are businesses
}

// Trace builds a trace number from the first eight digits of the routing number and a seven-digit sequence number.
func (p *ACHProfile) Trace(sequence int64) string {
	return fmt.Sprintf("%.8s%07d", p.Routing, sequence)
}

// Sequence returns the sequence number in the entry's trace number, or zero if it has none.
func (e *ACHEntry) Sequence() int64 {
	sequence, _ := strconv.ParseInt(e.Trace[min(len(e.Trace), 8):], 10, 64)
	return sequence
}

// Add adds an amount to the total of an inner batch. A negative amount takes a payout out of the total.
func (f *ACHFile) Add(group ACHGroup, amount ledger.Amount) {
	f.Sums = slices.Clone(f.Sums) // The stored row may share this slice, so change a copy.
	at := slices.IndexFunc(f.Sums, func(sum ACHSum) bool { return sum.Group == group })
	if at < 0 {
		at = len(f.Sums)
		f.Sums = append(f.Sums, ACHSum{Group: group})
	}
	f.Sums[at].Amount += amount
}

// FilesOn returns how many files have been created on a day. If the clock has gone back to an earlier day, it returns the
// count of the latest day, so that the numbering continues.
func (o *Originator) FilesOn(day Day) int64 {
	if day > o.Day {
		return 0
	}
	return o.Files
}

// NextFile returns the originator's next file, without its sums. Trace numbers must ascend within a file, so they restart at
// 1 if this file's sequence numbers would exceed seven digits.
func (o *Originator) NextFile(c *ACHExport, payouts int) ACHFile {
	f := ACHFile{Profile: o.Profile, Created: c.Created, OfDay: o.FilesOn(DayOf(c.Created)) + 1, SameDay: c.SameDay}
	f.LastTrace = o.LastTrace + int64(payouts)
	if f.LastTrace+MaxACHGroups > maxTrace {
		f.LastTrace = int64(payouts)
	}
	return f
}

// Entry returns the ACH entry of a payout. The parameter following is the number of payouts that come after it in the file.
func (f *ACHFile) Entry(following int, speed Speed, isBusiness bool) ACHEntry {
	group := ACHGroup{Business: isBusiness, SameDay: speed == SameDay && f.SameDay != 0}
	return ACHEntry{Trace: f.Profile.Trace(f.LastTrace - int64(following)), Group: group}
}

// number turns a new batch into a NACHA file, and gives each payout its entry with a trace number. The payouts must be
// ordered newest first.
func (c *ACHExport) number(ctx *fsm.Context, b *Batch, payouts []Payment) error {
	o, hasProfile := OriginatorOf(ctx, b.Tenant)
	b.ACH = o.NextFile(c, len(payouts))
	if !hasProfile || b.ACH.OfDay > MaxACHFiles {
		return ErrNothingApproved.With(fsm.Text("reason", "The tenant has no ACH profile, or has had all NACHA files of this day."))
	}
	isBusiness := map[store.ID]bool{}
	for _, id := range c.Businesses {
		isBusiness[id] = true
	}
	for i := range payouts {
		p := &payouts[i]
		p.Out.ACH = b.ACH.Entry(i, p.Out.Speed, isBusiness[p.ID])
		b.ACH.Add(p.Out.ACH.Group, p.Amount)
	}
	o.LastTrace = 0 // The trace numbers may have restarted at 1, and pass only raises the counter.
	o.pass(ctx, &b.ACH)
	return nil
}

// pass advances the originator's counters past a file and stores them, so that no later file repeats its trace numbers or
// its file ID modifier.
func (o *Originator) pass(ctx *fsm.Context, f *ACHFile) {
	if day := DayOf(f.Created); day > o.Day {
		o.Day = day
		o.Files = 0
	}
	if DayOf(f.Created) == o.Day || f.OfDay == o.Files+1 {
		o.Files = max(o.Files, f.OfDay)
	}
	o.LastTrace = max(o.LastTrace, f.LastTrace+MaxACHGroups)
	originators.Put(ctx, *o)
}
