package safeguarding_test

import (
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/service/books/safeguarding"
)

func TestTransactionsFindTheirDismissedLinesBehindMoreThan10000WithoutALine(t *testing.T) {
	d := shop(t)
	in := book.Draft{Postings: []book.Posting{bank.Move("cash", "owner", 1)}}
	out := book.Draft{Postings: []book.Posting{bank.Move("owner", "cash", 1)}}
	for drafts := range slices.Chunk(slices.Repeat([]book.Draft{in, out}, 5001), 500) {
		fsmtest.Must(d.Machine, book.PostBatch, book.Batch{Drafts: drafts})
	}
	d.on(2)
	d.books(2, -70, payment.Receipt{External: "rent"})
	d.books(2, -30, payment.Receipt{External: "fee"})
	d.state(2)
	d.dismiss("rent")
	d.dismiss("fee")
	d.post(2, "", bank.Move("owner", "cash", 70))
	d.post(2, "", bank.Move("owner", "cash", 30))
	d.wantsOn(2, figures{1400, 1000, 400, 0, 0, 0})
}

func TestTheSumOfADayWithoutItsArchiveSaysWhatItIs(t *testing.T) {
	d := shop(t)
	d.post(1, "first", bank.Move("cash", "owner", 70))
	d.post(1, "second", bank.Move("cash", "owner", 30))
	mount := d.ArchiveAway()
	d.Equal(d.item(1).Between, []safeguarding.Entry{{
		Figure: safeguarding.InTransit, Kind: safeguarding.BooksOnly, Date: d.day(1).String(), Amount: -100,
		Reference: "sum of the day, because the archive cannot be read",
	}})
	mount()
}
