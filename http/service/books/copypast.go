package books

import (
	"cmp"
	"maps"
	"slices"

	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

// pastSurvey collects what a ledger has done and its copy must not do again.
type pastSurvey struct {
	references    map[book.Past]bool
	statedThrough payment.Day
	linesRead     map[string]uint64 // by the tenant of the bank account
}

// readInherited passes on what the ledger has got as a copy itself.
func (s *survey) readInherited() error {
	var after store.Cursor
	return s.untilDone(func(v *store.View) (more bool) {
		read := 0
		for at, past := range book.Inherited(v, s.ledger.Name, after) {
			if past.Kind == book.PastLines {
				s.statedThrough = max(s.statedThrough, past.Through)
			} else {
				s.references[past] = true
			}
			if read++; read == partRows {
				after = slices.Clone(at)
				return true
			}
		}
		return false
	})
}

// readLines reads a part of the statement lines that it has not read yet.
func (s *survey) readLines(v *store.View) (more bool) {
	read := 0
	for _, b := range book.BanksOf(v, s.ledger.Name) {
		for last := payment.IntakeOf(v, b.Tenant).Lines; s.linesRead[b.Tenant] < last; read++ {
			if read == partRows {
				return true
			}
			s.linesRead[b.Tenant]++
			l, _ := payment.LineAt(v, b.Tenant, s.linesRead[b.Tenant])
			s.statedThrough = max(s.statedThrough, l.Day)
		}
	}
	return false
}

func (s *pastSurvey) writePast(file *copyFile) {
	if s.statedThrough != 0 {
		file.write(cellsOf(map[string]string{"stated_through": s.statedThrough.String()}))
	}
	for _, past := range slices.SortedFunc(maps.Keys(s.references), func(x, y book.Past) int {
		return cmp.Or(cmp.Compare(x.Kind, y.Kind), cmp.Compare(x.Reference, y.Reference))
	}) {
		file.write(cellsOf(map[string]string{"reference": api.Cell(past.Reference), "used_by": string(past.Kind)}))
	}
}
