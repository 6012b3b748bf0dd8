package books

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// ErrNotCopied refuses the copy of a ledger that would free money or lift a stop. Its detail "reason" says what to do.
var ErrNotCopied = fsm.Reject(fsm.Conflict, "ledger_not_copied")

// survey is what a copy has to know of its ledger before it writes anything.
type survey struct {
	live   *Live
	ledger book.Ledger
	names  *namer
	pastSurvey

	holds             map[store.ID]openHold
	stopped, recalled []string // the names of accounts
	restored          []string // those of bank accounts whose payouts are paused after a restore
	closedThrough     ledger.Day
}

// survey reads the accounts and holds of the only ledger, and returns ErrNotCopied if they stand in the way of a copy.
//
// It moves the moment of the books to its last view, in which it reads again the holds that have changed meanwhile. So a
// hold that is captured during the copy is either open in the file, or its transaction is there.
func (b *Live) survey() (*survey, error) {
	s := &survey{live: b, ledger: b.ledgers[0].Ledger, holds: map[store.ID]openHold{}}
	if s.ledger.BuiltIn() {
		return nil, ErrNotCopied.With(fsm.Text("reason", "it belongs to a payment API, whose holds, freezes and limits no import can carry. "+
			"To move the cluster, restore a backup. For the books alone, use --format csv"))
	}
	s.names = newNamer(Scope{Ledger: s.ledger.Name})
	s.pastSurvey = pastSurvey{references: map[book.Past]bool{}, linesRead: map[string]uint64{}}
	var began store.Time
	if err := b.part(func(v *store.View) { began = v.Applied().Time }); err != nil {
		return nil, err
	}
	if err := cmp.Or(s.readInherited(), s.untilDone(s.readLines), s.readHolds(), s.readAccounts(), b.part(func(v *store.View) { s.catchUp(v, began) })); err != nil {
		return nil, err
	}
	if obstacles := s.obstacles(); len(obstacles) > 0 {
		return nil, ErrNotCopied.With(fsm.Text("reason", strings.Join(obstacles, ". Also, ")))
	}
	return s, nil
}

// untilDone reads in one view after another, for as long as there is more.
func (s *survey) untilDone(read func(*store.View) (more bool)) (err error) {
	for more := true; more && err == nil; {
		err = s.live.part(func(v *store.View) { more = read(v) })
	}
	return err
}

func (s *survey) readHolds() error {
	var after store.Cursor
	return s.untilDone(func(v *store.View) (more bool) {
		read := 0
		for at, h := range ledger.Holds(v, s.ledger.Name, "", after) {
			s.see(v, h)
			if read++; read == partRows {
				after = slices.Clone(at)
				return true
			}
		}
		return false
	})
}

func (s *survey) see(v *store.View, h ledger.Hold) {
	if h.Status != ledger.Held {
		delete(s.holds, h.ID)
		if past, hasReference := book.PastOf(v, &h); hasReference {
			s.references[past] = true
		}
		return
	}
	a, _ := ledger.Get(v, h.Account)
	described := book.DescribeHold(v, h)
	s.holds[h.ID] = openHold{described, s.names.account(v, described.Debit, &a), s.live.texts(v, described.Texts)}
}

func (s *survey) readAccounts() error {
	for a, err := range s.live.chart(s.names.scope) {
		if err != nil {
			return err
		}
		if a.state.Flags&ledger.Stopped != 0 {
			s.stopped = append(s.stopped, a.Name)
		}
		if a.state.Recalled != 0 {
			s.recalled = append(s.recalled, a.Name)
		}
	}
	return nil
}

func (s *survey) catchUp(v *store.View, began store.Time) {
	for e := range (book.Feed{Ledger: s.ledger}).StoredAfter(v, began) {
		if h, isHold := ledger.HoldOf(v, e.Subject); isHold {
			s.see(v, h)
		}
	}
	for _, b := range book.BanksOf(v, s.ledger.Name) {
		if payment.RestoreOf(v, b.Tenant).Open() {
			s.restored = append(s.restored, b.Name())
		}
	}
	for more := true; more; {
		more = s.readLines(v)
	}
	s.closedThrough = ledger.LockOf(v, s.ledger.Name).Through
	s.live.height = ledger.Size(v)
}

// openHolds returns them in the order in which they were placed.
func (s *survey) openHolds() []openHold {
	return slices.SortedFunc(maps.Values(s.holds), func(x, y openHold) int {
		return cmp.Or(cmp.Compare(x.State.CreatedAt, y.State.CreatedAt), cmp.Compare(x.State.ID, y.State.ID))
	})
}

// obstacles says what guards money in the ledger and cannot be carried, and what to do about each.
func (s *survey) obstacles() (all []string) {
	var payouts, screened []string
	for _, h := range s.openHolds() {
		if h.Payout != "" {
			payouts = append(payouts, string(h.Payout))
		} else if h.Screening != "" {
			screened = append(screened, string(h.State.ID))
		}
	}
	slices.Sort(payouts)
	add := func(names []string, format string) {
		if len(names) > 0 {
			all = append(all, fmt.Sprintf(format, someOf(names)))
		}
	}
	add(slices.Compact(payouts), "payouts are open, and the bank may still pay them: %s. Cancel or reject them, or import the statements that end them")
	add(s.restored, "a restore may have lost payouts of these bank accounts: %s. First run coffer payment resume")
	add(screened, "these holds may be captured only while their screening is clear: %s. Capture or release them")
	add(s.recalled, "money is withheld for recalls of the bank on these accounts: %s. Resolve the statement lines of those recalls")
	add(s.stopped, "screening stops these accounts: %s. Decide their cases first. While a party stays blocked, the ledger can move only with a backup")
	return all
}

// maxNamed is how many objects an obstacle names.
const maxNamed = 5

func someOf(names []string) string {
	if len(names) > maxNamed {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:maxNamed], ", "), len(names)-maxNamed)
	}
	return strings.Join(names, ", ")
}
