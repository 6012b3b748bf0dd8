package archiver_test

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/fsm/audit/seal"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/ledgerchain"
	"coffer/node/archiver"
	"coffer/store"
	"coffer/store/archivefile"
)

// shop is a closed and sealed ledger that may be archived.
type shop struct {
	*bank.Bank
	dir   string
	disk  *store.ArchiveDisk // of runs; that of dir when nil
	clerk fsm.Actor
	first book.Booked // with a reference and a text
}

const secret = "the words of a customer"

var firstDraft = book.Draft{
	Postings: []book.Posting{bank.Move("cash", "safe", 7)}, Reference: book.Reference{Text: "order-1", Facts: []byte{1}}, Texts: book.Texts{Sealed: secret},
}

func openShop(t *testing.T, transactions int, o fsmtest.Options) *shop {
	o.ArchiveDir = t.TempDir()
	s := &shop{Bank: bank.New(t, o), dir: o.ArchiveDir}
	s.CreateLedger("shop")
	s.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash", "safe")
	s.clerk, s.first = s.Actor, fsmtest.Must(s.Machine, book.Post, firstDraft)
	s.endDay(transactions)
	return s
}

// endDay books transactions, and permits archiving them.
func (s *shop) endDay(transactions int) {
	for left := transactions; left > 0; left -= book.MaxBatch {
		draft := book.Draft{Postings: firstDraft.Postings}
		fsmtest.Must(s.Machine, book.PostBatch, book.Batch{Drafts: slices.Repeat([]book.Draft{draft}, min(left, book.MaxBatch))})
	}
	s.Advance(store.Day)
	s.CloseThrough("shop", ledger.DayOf(s.Clock)-1)
	s.Seal()
	var permission archive.Permission
	s.Bank.Read(func(v *store.View) { permission.Entries, _ = archive.Border(v) })
	bank.By(s.Bank, bank.Root, archive.Permit, permission)
	s.As(s.clerk)
}

func (s *shop) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	defer store.CatchArchiveError(&err)
	v := s.View()
	defer v.Close()
	return read(v)
}

func (s *shop) run(fileRows uint64, keep bool, tell func(archiver.Step) error) error {
	if tell == nil {
		tell = func(archiver.Step) error { return nil }
	}
	r := archiver.Run{Disk: cmp.Or(s.disk, store.NewArchiveDisk(s.dir)), Owner: "cluster-a", Keep: keep, Reader: s, Proposer: s.Proposer(), Tell: tell, FileRows: fileRows, Caller: func(context.Context) fsm.Caller {
		c := s.Caller()
		c.From.Actor = bank.Root
		return c
	}}
	return r.Do(s.Context())
}

func (s *shop) archive(keep bool) {
	s.Helper()
	if err := s.run(0, keep, nil); err != nil {
		s.Fatal(err)
	}
}

// history is all transactions as clients see them.
func (s *shop) history() (all []book.Transaction) {
	s.Bank.Read(func(v *store.View) {
		for _, f := range book.Search(v, book.Filter{Ledger: "shop", Span: book.Days(0, ledger.LastDay, store.Ascending)}) {
			all = append(all, book.TransactionOf(v, f))
		}
	})
	return all
}

func (s *shop) firsts() (entries, details uint64) {
	s.Bank.Read(func(v *store.View) {
		entries, details = ledger.EntriesHistory.Journal.First(v), book.DetailsHistory.Journal.First(v)
	})
	return entries, details
}

func (s *shop) files(pattern string) []string {
	names, err := filepath.Glob(filepath.Join(s.dir, pattern))
	s.Equal(err, nil)
	return names
}

var errKilled = errors.New("killed")

// Each run gets one step further than the one before, and the node then loses what it had not flushed.
func TestARunThatIsKilledAtAnyStepLosesNothing(t *testing.T) {
	skipIfShort(t)
	s := openShop(t, 800, fsmtest.Options{})
	want, kills := s.history(), 0
	for ; ; kills++ {
		steps := 0
		err := s.run(256, false, func(archiver.Step) error {
			if steps++; steps > kills%3 {
				return errKilled
			}
			return nil
		})
		s.Reopen(kills%2 == 0)
		s.Equal(s.history(), want)
		if err == nil {
			break
		}
		if !errors.Is(err, errKilled) || kills > 100 {
			t.Fatalf("run %d: %v", kills, err)
		}
		s.Equal(os.WriteFile(filepath.Join(s.dir, "coffer-archive-cluster-a-"+strconv.Itoa(kills)+".new"), []byte("half a file"), 0o600), nil)
	}
	entries, details := s.firsts()
	s.Equal([]uint64{entries, details, uint64(len(s.files("*")))}, []uint64{768, 768, 6})
	if kills < 12 {
		t.Errorf("only %d runs were killed", kills)
	}
}

func TestAFileThatIsLostOrDamagedBeforeItsRowsHaveLeftIsWrittenAgain(t *testing.T) {
	s := openShop(t, 300, fsmtest.Options{})
	want := s.history()
	s.archive(true)
	entries, _ := s.firsts()
	files := s.files("*")
	s.Equal([]int{int(entries), len(files)}, []int{0, 2})
	s.Equal(errors.Join(os.Remove(files[0]), os.Remove(files[1]), os.WriteFile(files[1], []byte("rot"), 0o600)), nil)
	s.refuses(false)
	s.archive(true)
	s.archive(false)
	entries, _ = s.firsts()
	s.Equal(entries, uint64(256))
	s.Equal(s.history(), want)
}

func TestCommandsReadTheArchiveOrNameItsFile(t *testing.T) {
	s := openShop(t, 300, fsmtest.Options{})
	s.archive(false)
	s.Equal(os.Rename(s.dir, s.dir+".away"), nil)
	s.Reopen(true)
	file, _ := fsmtest.Rejects(s.Machine, book.Post, firstDraft, fsm.ErrArchived).Detail("file")
	_ = fsmtest.Rejects(s.Machine, book.Reverse, book.Reversal{ID: s.first.ID}, fsm.ErrArchived)
	s.Book(bank.Move("cash", "safe", 1))

	s.Equal(os.Rename(s.dir+".away", s.dir), nil)
	s.Equal(s.files("ledgerchain*"), []string{filepath.Join(s.dir, file.Text)})
	again := fsmtest.Must(s.Machine, book.Post, firstDraft)
	s.Equal([]any{again.Repeated, again.ID, again.First.Balances[0].Amount}, []any{true, s.first.ID, s.first.Balances[0]})
	other := firstDraft
	other.Reference.Facts = []byte{2}
	_ = fsmtest.Rejects(s.Machine, book.Post, other, book.ErrReference)
	reversal := fsmtest.Must(s.Machine, book.Reverse, book.Reversal{ID: s.first.ID})
	s.Equal(s.history()[0].ReversedBy, reversal.ID)
	_ = fsmtest.Rejects(s.Machine, book.Reverse, book.Reversal{ID: s.first.ID}, book.ErrReversed)
}

// fileHas reports whether the file of details on record holds a text.
func (s *shop) fileHas(text string) (has bool) {
	s.Bank.Read(func(v *store.View) {
		f, _ := book.DetailsHistory.Journal.ArchiveFileOf(v, 0)
		x, err := store.NewArchiveDisk(s.dir).Verify(s.Context(), f, nil)
		s.Equal(err, nil)
		content, err := os.ReadFile(filepath.Join(s.dir, f.Name()))
		s.Equal(err, nil)
		for number := range x.Rows / archivefile.BlockRows {
			rows, err := x.Block(bytes.NewReader(content), number)
			s.Equal(err, nil)
			has = has || bytes.Contains(bytes.Join(rows, nil), []byte(text))
		}
	})
	return has
}

func TestWhatIsErasedBeforeDuringOrAfterARunLeavesTheArchive(t *testing.T) {
	skipIfShort(t)
	for _, when := range []string{archiver.Working, archiver.Written, archiver.Released, "afterwards"} {
		s := openShop(t, 300, fsmtest.Options{})
		erase := func() {
			bank.By(s.Bank, bank.Root, seal.EraseOpenings, seal.Erasure{Entries: []string{s.first.Entry}})
		}
		s.Equal(s.run(0, false, func(step archiver.Step) error {
			if step.What == when && strings.HasPrefix(step.File, "book.details") {
				erase()
			}
			return nil
		}), nil)
		erase()
		s.Equal(s.history()[0].Texts, "")
		s.Equal(s.fileHas(secret), when == archiver.Released || when == "afterwards")
		s.archive(false)
		s.Equal([]any{s.history()[0].Texts, s.fileHas(secret), len(s.files("book*")), len(s.files("superseded/book*"))}, []any{"", false, 1, 1})
	}
}

func TestProofsAreTheSameWhenTheLowestTilesHaveLeftToo(t *testing.T) {
	skipIfShort(t)
	s := openShop(t, 66_000, fsmtest.Options{Unchecked: true})
	proofs := func() (all [][]ledgerchain.Hash) {
		s.Bank.Read(func(v *store.View) {
			for _, index := range []uint64{0, 300, 65_535, 65_536, 66_001} {
				proof, err := ledgerchain.InclusionProof(ledgerchain.StoredTiles{State: v, Cache: new(ledgerchain.TileCache)}, 66_002, index)
				s.Equal(err, nil)
				all = append(all, proof)
			}
			s.Equal(ledgerchain.CheckTiles(v), nil)
		})
		return all
	}
	want := proofs()
	s.archive(false)
	s.Reopen(true)
	s.Equal(proofs(), want)
	s.CheckInvariants()
	tiles := slices.DeleteFunc(s.Dump(), func(row string) bool { return !strings.HasPrefix(row, "ledgerchain.tiles ") })
	s.Equal(len(tiles), 2) // Tile 256 of level 0, and the first of level 1.

	s.Equal(os.RemoveAll(s.dir), nil)
	s.Reopen(true)
	s.Book(bank.Move("cash", "safe", 1))
	s.Bank.Read(func(v *store.View) {
		s.Equal(ledgerchain.VerifyTree(v, ledger.FirstUnarchived(v), ledger.Size(v)), (*ledgerchain.Fault)(nil))
	})
}

func TestARunMovesItsOwnFilesBackAndLeavesThoseOfOthersAlone(t *testing.T) {
	s := openShop(t, 300, fsmtest.Options{})
	s.archive(false)
	want, aside := s.files("*"), filepath.Join(s.dir, store.SupersededDir)
	foreign := "book.details-000000000000-000000000512-0123456789abcdef.archive"
	s.Equal(errors.Join(os.Mkdir(aside, 0o700), os.Rename(want[0], filepath.Join(aside, filepath.Base(want[0]))), os.WriteFile(filepath.Join(s.dir, foreign), nil, 0o600)), nil)
	var told []archiver.Step
	s.Equal(s.run(0, false, func(step archiver.Step) error { told = append(told, step); return nil }), nil)
	s.Equal(told, []archiver.Step{{What: archiver.Unknown, File: foreign}})
	s.Equal(s.files("*.archive"), []string{want[0], filepath.Join(s.dir, foreign), want[1]})
}

func TestAFileIsSupersededOnlyWhereItsReplacementIs(t *testing.T) {
	s := openShop(t, 300, fsmtest.Options{})
	s.archive(false)
	old := s.files("book*")
	bank.By(s.Bank, bank.Root, seal.EraseOpenings, seal.Erasure{Entries: []string{s.first.Entry}})
	s.archive(true)
	s.Equal([]any{s.fileHas(secret), len(s.files("book*"))}, []any{true, 2})
	s.archive(false)
	replacement := s.files("book*")[0]
	s.Equal(errors.Join(os.Rename(replacement, replacement+".away"), os.Rename(s.files("superseded/*")[0], old[0])), nil)
	s.refuses(false)
	s.Equal(s.files("book*.archive"), old)
	s.Equal(os.Rename(replacement+".away", replacement), nil)
}
