package book_test

import (
	"encoding/hex"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func tagged(sealed string, tag byte) book.Texts {
	return book.Texts{Sealed: sealed, Tags: []store.Bytes16{{tag}}}
}

func (s *shop) annotateWith(id, read string, texts book.Texts) book.Transaction {
	return fsmtest.Must(s.Machine, book.AnnotateTransaction, book.Annotation{Of: id, Read: book.Stamp(read), Texts: texts})
}

func TestNoRowKeepsTheTextsOfAnErasedTransaction(t *testing.T) {
	const secret = "therapy for Zebulonia"
	for version, keeps := range map[uint32]bool{4: true, 5: false} { // Version 4 must store what its release stores.
		s := openShop(bank.New(t, fsmtest.Options{Version: version}), "shop")
		d := book.Draft{Postings: []book.Posting{move("ann", "bob", 5)}, Reference: reference("order", 1), Texts: tagged(secret, 1)}
		done := fsmtest.Must(s.Machine, book.Post, d)
		s.Equal(fsmtest.Must(s.Machine, book.Post, d).Repeated, true)
		s.annotateWith(done.ID, secret, tagged(secret, 1))
		s.annotateWith(done.ID, secret, tagged(secret, 2))
		reversal := fsmtest.Must(s.Machine, book.Reverse, book.Reversal{ID: done.ID, Draft: book.Draft{Texts: tagged(secret, 3)}})
		s.Erase(done.Entry)
		s.Erase(reversal.Entry)
		rows := fmt.Sprint(s.Dump())
		s.Equal(strings.Contains(rows, hex.EncodeToString([]byte(secret))), keeps)
	}
}

func TestTheResultOfAnAnnotationShowsItsOwnTextsUntilTheyAreErased(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	done := fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("ann", "bob", 5)}, Texts: tagged("booked", 1)})
	results := []book.Transaction{
		s.annotateWith(done.ID, "booked", tagged("unchanged", 1)),
		s.annotateWith(done.ID, "booked", tagged("second", 2)),
		s.annotateWith(done.ID, "second", tagged("unchanged", 2)),
		s.annotateWith(done.ID, "second", tagged("third", 3)),
	}
	shown := func() (all []string) {
		s.Read(func(v *store.View) {
			for i := range results {
				sealed, err := book.AnnotatedTexts(v, "shop", &results[i])
				if err != nil {
					t.Error(err)
				}
				all = append(all, sealed)
			}
		})
		return all
	}
	s.Equal(shown(), []string{"booked", "second", "second", "third"})
	s.Erase(done.Entry)
	results = append(results, s.annotateWith(done.ID, "", tagged("later", 4)))
	s.Equal(shown(), []string{"", "", "", "", "later"})
}
