package bankfile

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/moov-io/ach"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

var (
	nachaStart = regexp.MustCompile(`^\x{FEFF}?101 \d{9}`)
	sentID     = regexp.MustCompile(`^[0-9a-f]{15}$`)
	sentTrace  = regexp.MustCompile(`^[0-9]{15}$`)
)

// IsNACHA reports whether a file that Write has made is in that format.
func IsNACHA(file []byte) bool { return nachaStart.Match(file) }

// readSentNACHA returns the only NACHA file in some bytes, whose controls show that it is whole.
func readSentNACHA(file []byte) (*statement.ACHFile, error) {
	read, err := statement.Read(bytes.NewReader(file), statement.Options{})
	switch {
	case err != nil:
		return nil, fmt.Errorf("is incomplete or damaged: %w", err)
	case len(read.ACH) != 1:
		return nil, errors.New("must be one NACHA file, not several joined together")
	}
	return &read.ACH[0], nil
}

func sentNACHA(tenant string, file []byte) (sent payment.Sent, err error) {
	read, err := readSentNACHA(file)
	if err != nil {
		return sent, err
	}
	if read.Reference == trialReference {
		return sent, errTrialFile
	}
	created, err := time.Parse("200601021504", fmt.Sprint(read.Day)+read.Time)
	sent.ACH = payment.ACHFile{Created: store.TimeOf(created), OfDay: 1 + int64(strings.Index(modifiers, read.Modifier))}
	hasPrefix := read.Reference == payment.MessagePrefix(tenant)
	referenced, hasNumber := batchInReference(tenant, &sent.ACH, read.Reference)
	if err != nil || sent.ACH.OfDay == 0 || !hasPrefix && !hasNumber {
		return sent, fmt.Errorf("has a header with the reference code %q, which is not that of a batch of %s: %w",
			read.Reference, payment.LedgerOf(tenant), errForeign)
	}
	var lastDay statement.Day
	for i := range read.Entries {
		lastDay = max(lastDay, read.Entries[i].Batch.Day)
	}
	sent.Date = store.TimeOf(payment.Day(lastDay).Time())
	groups := sentGroups(read, lastDay)
	for i := range read.Entries {
		e := &read.Entries[i]
		if !e.IsCredit() {
			continue
		}
		number := referenced
		if hasPrefix {
			number = batchInData(e.Batch.Data)
		}
		if err := addSentEntry(&sent, e, number, groups[e.Batch]); err != nil {
			return sent, err
		}
	}
	return sent, nil
}

// sentGroups returns a group of its own for each inner batch. The file does not say which company names are those of
// payers, so the inner batches of one class and day are simply counted.
func sentGroups(file *statement.ACHFile, lastDay statement.Day) map[*statement.ACHBatch]payment.ACHGroup {
	groups, counts := map[*statement.ACHBatch]payment.ACHGroup{}, map[payment.ACHGroup]int64{}
	for i := range file.Entries {
		inner := file.Entries[i].Batch
		if _, isKnown := groups[inner]; isKnown {
			continue
		}
		kind := payment.ACHGroup{Business: inner.Class == ach.CCD, Web: inner.Class == ach.WEB, SameDay: inner.Day < lastDay}
		group := kind
		group.Payer = counts[kind]
		counts[kind]++
		groups[inner] = group
	}
	return groups
}

// sentDigits returns what an entry has in the place of a payout's digits.
func sentDigits(e *statement.ACHEntry) string {
	if e.Batch.Class != ach.WEB {
		return strings.ToLower(e.ID)
	}
	found := digitsInAddenda.FindStringSubmatch(e.Text)
	if found == nil {
		return ""
	}
	return strings.ToLower(found[1])
}

// batchInData returns the batch number in the discretionary data, or zero if that holds none.
func batchInData(data string) uint64 {
	number, err := strconv.ParseUint(data, 10, 39) // which has at most 12 digits, like BatchNumber
	if err != nil {
		return 0
	}
	return number
}

func addSentEntry(sent *payment.Sent, e *statement.ACHEntry, number uint64, group payment.ACHGroup) error {
	digits := sentDigits(e)
	isOfBatch := number != 0 && (sent.Number == 0 || number == sent.Number)
	if !isOfBatch || e.Code != "" || !sentID.MatchString(digits) || !sentTrace.MatchString(e.Trace) {
		return fmt.Errorf("has an entry on line %d that is not a payout of the file's batch: use an unchanged copy of the file", e.Line)
	}
	entry := payment.ACHEntry{Trace: e.Trace, Group: group}
	sent.Number = number
	sent.Payouts = append(sent.Payouts, digits)
	sent.Entries = append(sent.Entries, entry)
	sent.ACH.LastTrace = max(sent.ACH.LastTrace, entry.Sequence())
	sent.ACH.Add(entry.Group, ledger.Amount(e.Amount))
	return nil
}

func sentNACHATerms(file []byte) (all []Terms) {
	read, err := readSentNACHA(file)
	if err != nil {
		return nil // ReadSent says what is wrong.
	}
	for i := range read.Entries {
		if e := &read.Entries[i]; e.IsCredit() {
			all = append(all, TermsOf(ledger.Amount(e.Amount), "USD", e.Account))
		}
	}
	return all
}
