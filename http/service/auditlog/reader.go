package auditlog

import (
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/store"
)

// Reader reads the log in one view, for one person.
type Reader struct {
	View *store.View
	// Text decrypts a note that was written in a platform, or at the admin socket for "".
	Text func(platform, stored string) string
	// Name is what a user is called. It is empty if the reader may not know.
	Name func(identity.User) string
	// Address is a user's e-mail address, by which Filter.Person finds them. It is empty if the reader
	// may not know, and may be nil.
	Address func(identity.User) string
	// Sees decides on a line that has no people and no words yet. Without it the reader sees all.
	Sees func(*Line) bool
	// Secret means that the reader may not know who has asked for a command. It may be nil.
	Secret func(command string) bool

	// Pseudonym is ledgerchain.Salt.Pseudonym, by which Filter.Person finds an operator whom the chain names. It may be nil.
	Pseudonym func(login string) string

	staffByName map[string][]string // see staffCalled
	lacksStaff  bool                // the log has more people than staffByName knows
}

// Page is a part of the log, newest first.
type Page struct {
	Lines []Line
	// Next is where the next part begins, and empty at the end. A part may have no lines and yet a next one.
	Next string
	// Unreadable is why acts of staff before version 3 are missing: they lie in an archive that cannot be read.
	Unreadable error
}

// What one Read may spend, and what things cost. A unit is the decoding of one small row.
const (
	budget       = 12_000
	openCost     = 2
	wordCost     = 20
	bytesPerUnit = 128 // of an input that is decoded
	copiesPerRow = 32  // an input that is only copied costs that much less
)

// Line words one record, whose number is from 1 on.
func (r *Reader) Line(number uint64, record fsm.AuditRecord) Line {
	a := act{AuditRecord: record, number: number}
	a.open()
	l := r.heading(&a)
	r.word(&a, &l)
	return l
}

// Read returns up to limit lines, from the newest on or from a Page.Next. A damaged place is the
// beginning. It stops early once it has done some tens of milliseconds of work.
func (r *Reader) Read(f Filter, from string, limit int) (page Page) {
	s := r.begin(f, from)
	for {
		a, ofTrail, more := s.peek()
		page.Unreadable = s.trail.unreadable
		if !more {
			return page
		}
		if s.spent >= budget {
			page.Next = s.place()
			return page
		}
		l, fits := s.examine(a)
		if fits && len(page.Lines) == limit {
			page.Next = s.place()
			return page
		}
		if fits {
			page.Lines = append(page.Lines, l)
		}
		if ofTrail {
			s.trail.skip()
		} else {
			s.records.skip()
		}
	}
}

// search is one Read, which walks down two journals by their times.
type search struct {
	*Reader
	Filter
	words   []term
	people  *people // nil for everybody
	records recordWalk
	trail   trailWalk
	spent   int
}

func (r *Reader) begin(f Filter, from string) *search {
	s := &search{Reader: r, Filter: f}
	for word := range strings.FieldsSeq(f.Words) {
		s.words = append(s.words, termOf(word))
	}
	if f.Person != "" {
		s.people = &people{Reader: r, wanted: termOf(f.Person), fits: map[string]bool{}}
	}
	first, second, _ := strings.Cut(from, "-")
	belowRecord, _ := strconv.ParseUint(first, 10, 64)
	belowRow, _ := strconv.ParseUint(second, 10, 64)
	s.records = s.walkRecords(belowRecord)
	s.trail = s.walkTrail(belowRow)
	return s
}

func (s *search) place() string { return decimal(s.records.below) + "-" + decimal(s.trail.below) }

// peek returns the newest act that has not been skipped. It is nil for a row of a trail that is no act of staff.
// It leaves the trails alone while there are newer records, because their rows may be in the archive.
func (s *search) peek() (a *act, ofTrail, more bool) {
	record := s.records.peek()
	if record != nil && record.Time > s.trail.until {
		return record, false, true
	}
	row := s.trail.peek()
	if row != nil && (record == nil || row.At > record.Time) {
		s.spent++
		return s.ofTrail(row), true, true
	}
	return record, false, record != nil
}

// examine asks the cheap questions first.
func (s *search) examine(a *act) (l Line, fits bool) {
	if a == nil {
		return l, false
	}
	s.spent += 1 + len(a.Input)/bytesPerUnit/copiesPerRow
	if s.Source != "" && a.source() != s.Source {
		return l, false
	}
	if s.people != nil && !slices.ContainsFunc(a.People(), s.people.means) {
		return l, false
	}
	s.spent += openCost + len(a.Input)/bytesPerUnit
	a.open()
	l = s.heading(a)
	wanted := s.Act == "" || s.Act == l.Group || s.Act == l.Command
	hidden := s.Sees != nil && !s.Sees(&l) || s.people != nil && s.hides(l.Command)
	if !wanted || hidden {
		return l, false
	}
	s.spent += wordCost
	s.word(a, &l)
	s.spent += a.keysRead
	return l, l.has(s.words)
}

// Request words what a wish asks for, as it would follow "asked to". The note is what its author has written into the input.
func (r *Reader) Request(w *approval.Wish) (words, note string) {
	a := act{AuditRecord: fsm.AuditRecord{Actor: fsm.Actor{Tenant: w.Tenant}, Command: w.Act.Command, Input: w.Act.Payload}}
	a.open()
	s := sentence{Reader: r, act: &a, platform: w.Tenant}
	s.write(a.words.verb)
	for _, part := range s.parts {
		words += part.Text
	}
	return words, s.notes(s.storedNotes()...)
}
