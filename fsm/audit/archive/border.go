package archive

import (
	"cmp"
	"fmt"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/store"
)

// Histories are the journals that grow with each payment, the chain first.
func Histories() []store.History {
	return []store.History{ledger.EntriesHistory, book.DetailsHistory, identity.AuditHistory, reputation.EventsHistory, outbox.EventsHistory, outbox.NoticesHistory}
}

// Border returns how many of the chain's first entries are sealed and in closed periods, and says
// in a sentence what keeps the next one out.
func Border(r store.Reader) (entries uint64, why string) {
	latest, _ := ledger.LatestSeal(r)
	entries, why = latest.Size, fmt.Sprintf("No seal covers entry %d. To go further, run: coffer audit seal", latest.Size)
	for l := range book.All(r) {
		if !l.Ready(r) {
			return 0, "The entries from before the upgrade are still being indexed."
		}
		if at, open := ledger.FirstOpen(r, l.Name); open && at.Height <= entries {
			entries, why = at.Height-1, fmt.Sprintf("Entry %d is dated %s in the ledger %s, which is not closed through that day.", at.Height-1, at.Day, l.Name)
		}
	}
	return entries, why
}

// OpenLedger is a ledger with a sealed entry in a period that is not closed.
type OpenLedger struct {
	Name  string
	Entry uint64     // the first such entry
	Day   ledger.Day // its value date
}

// OpenLedgers returns all ledgers that keep sealed entries out of the archive, in the order of those entries.
func OpenLedgers(r store.Reader) (all []OpenLedger) {
	latest, _ := ledger.LatestSeal(r)
	for l := range book.All(r) {
		if !l.Ready(r) {
			continue // Border tells of that.
		}
		at, open := ledger.FirstOpen(r, l.Name)
		if open && at.Height <= latest.Size {
			all = append(all, OpenLedger{l.Name, at.Height - 1, at.Day})
		}
	}
	slices.SortStableFunc(all, func(a, b OpenLedger) int { return cmp.Compare(a.Entry, b.Entry) })
	return all
}

// Limit is the number below which the rows of a journal may be archived under the permit in force.
// The newest old row always stays, so that a search for a later time needs no file.
func Limit(r store.Reader, h store.History) uint64 {
	p, permitted := permits.Get(r, permitKey)
	if !permitted {
		return 0
	}
	return (max(h.Before(r, p.Before), h.Journal.First(r)+1) - 1) / store.DropRows * store.DropRows
}

// End is the number of the first row of a journal that no file has.
func End(r store.Reader, j *store.RawJournal) (end uint64) {
	for f := range j.ArchiveFiles(r, max(j.First(r), 1)-1) {
		end = f.End
	}
	return end
}

func historyOf(journal string) (store.History, bool) {
	for _, h := range Histories() {
		if h.Journal.Name() == journal {
			return h, true
		}
	}
	return store.History{}, false
}
