package screener

import (
	"bytes"
	"context"
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/http/api/clock"
	"coffer/http/service/screening/match"
	"coffer/store"
)

// stage visits some rows from after a cursor. The Ref of one that needs no check is zero.
type stage func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref]

func refs[T any](rows iter.Seq2[store.Cursor, T], ref func(*T) (screening.Ref, bool)) iter.Seq2[store.Cursor, screening.Ref] {
	return func(yield func(store.Cursor, screening.Ref) bool) {
		for at, row := range rows {
			named, needed := ref(&row)
			if !needed {
				named = screening.Ref{}
			}
			if !yield(at, named) {
				return
			}
		}
	}
}

var platforms = []string{identity.AEVION, identity.Qash, identity.VaultsPay, identity.VirtuOZ, identity.MyPayVerse}

// stages are the order of a round. Open payments come first, because a new set holds them until they are checked again.
// The place of a round is the number of a stage and a cursor, so a change of this list needs a new match.Version.
var stages = slices.Concat(bankStages(), otherPayoutStages(), sentStages(), customerStages())

func bankStages() []stage {
	return slices.Concat(ofBankAccounts(payoutStage(payment.Requested)), ofBankAccounts(payoutStage(payment.Approved)), ofBankAccounts(creditStage))
}

// sentStages go through the payouts that a bank has and has not paid, so that an officer can still call the bank.
func sentStages() []stage {
	return ofBankAccounts(func(tenant string) stage {
		return func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
			return refs(payment.ByStatus(r, tenant, payment.Out, payment.Submitted, after), func(p *payment.Payment) (screening.Ref, bool) { return p.Ref(), true })
		}
	})
}

// ofBankAccounts makes a stage for each payment API, and one for the bank accounts of all ledgers.
func ofBankAccounts(stageOf func(tenant string) stage) (all []stage) {
	for _, platform := range platforms {
		all = append(all, stageOf(platform))
	}
	return append(all, ofLedgers(payment.BoundTenants, stageOf))
}

func payoutStage(status payment.Status) func(tenant string) stage {
	return func(tenant string) stage {
		return func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
			return refs(payment.ByStatus(r, tenant, payment.Out, status, after), func(p *payment.Payment) (screening.Ref, bool) { return p.Ref(), true })
		}
	}
}

func creditStage(tenant string) stage {
	return func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
		return refs(payment.AllUnmatched(r, tenant, true, after), func(u *payment.Unmatched) (screening.Ref, bool) { return u.Ref(), u.IsScreened() })
	}
}

// ofLedgers goes through a stage of each ledger that has one of some names. Its cursors begin with the ledger's name and a space.
func ofLedgers(names func(store.Reader) []string, stageOf func(tenant string) stage) stage {
	return func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
		return func(yield func(store.Cursor, screening.Ref) bool) {
			reached, within, _ := bytes.Cut(after, []byte(" "))
			ledgers := names(r)
			for _, name := range ledgers[max(slices.Index(ledgers, string(reached)), 0):] {
				for at, ref := range stageOf(name)(r, within) {
					if !yield(append(store.Cursor(name+" "), at...), ref) {
						return
					}
				}
				within = nil
			}
		}
	}
}

func otherPayoutStages() []stage {
	all := []stage{
		func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
			return refs(funds.Waiting(r, funds.PendingQueue, after), func(t *funds.Transaction) (screening.Ref, bool) { return t.Ref(), t.Undecided() })
		},
		func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
			return refs(hotwallet.UnsignedPayouts(r, after), func(t *hotwallet.Transaction) (screening.Ref, bool) { return t.Ref(), true })
		},
	}
	for _, status := range []custody.Status{custody.AwaitingTravelRule, custody.AwaitingSignatures} {
		all = append(all, func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
			return refs(custody.Withdrawals(r, custody.Filter{Status: status}, after), func(w *custody.Withdrawal) (screening.Ref, bool) { return w.Ref(), true })
		})
	}
	return all
}

func customerStages() []stage {
	all := []stage{
		func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
			return refs(identity.AllUsers(r, after), func(u *identity.User) (screening.Ref, bool) {
				return screening.Ref{ID: u.ID, Kind: screening.Customer, Tenant: u.Tenant, Owner: u.ID}, u.DeletedAt == 0 || hasMoney(r, u.ID)
			})
		},
		func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
			return refs(book.Parties(r, after), func(p *book.Party) (screening.Ref, bool) { return p.Ref(), true })
		},
	}
	for _, platform := range platforms {
		all = append(all, func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
			return refs(identity.Partners(r, platform, after), func(t *identity.Tenant) (screening.Ref, bool) {
				return screening.Ref{ID: t.ID, Kind: screening.Partner, Tenant: string(t.ID)}, screening.IsPartner(t)
			})
		})
	}
	return all
}

// hasMoney keeps a deleted customer in the rounds, with the name of their identity check, while staff could pay their money out.
// A payout has taken its money from the wallet long before it leaves.
func hasMoney(r store.Reader, user store.ID) bool {
	if payment.SumOf(r, string(user), payment.Requested, payment.Approved, payment.Submitted).Count > 0 {
		return true
	}
	for _, w := range wallet.ByOwner(r, user, nil) {
		if wallet.Balance(r, w.ID) > 0 {
			return true
		}
	}
	return false
}

// placed is a subject of a round, with the place behind it.
type placed struct {
	subject
	place []byte
}

// from reads a bounded number of rows behind a place. It returns the place behind them, which is nil at the end of the round.
func (r *reading) from(place []byte) (rows []placed, next []byte) {
	seen := 0
	for at, ref := range walk(stages, r.view, place) {
		if r.needsCheck(ref) {
			rows = append(rows, placed{r.subject(ref), at})
		}
		seen++
		if seen == subjectsAtOnce {
			return rows, at
		}
	}
	return rows, nil
}

// walk visits the rows of some stages behind a place, which is empty for the beginning. Each row comes with the place behind it.
func walk(stages []stage, r store.Reader, place []byte) iter.Seq2[[]byte, screening.Ref] {
	if len(place) == 0 {
		place = []byte{0}
	}
	return func(yield func([]byte, screening.Ref) bool) {
		after := store.Cursor(place[1:])
		for number := int(place[0]); number < len(stages); number++ {
			for at, ref := range stages[number](r, after) {
				if !yield(append([]byte{byte(number)}, at...), ref) {
					return
				}
			}
			after = nil
		}
	}
}

// needsCheck leaves out a payment that was checked under this set.
func (r *reading) needsCheck(ref screening.Ref) bool {
	if !ref.Kind.IsPayment() {
		return ref.ID != ""
	}
	s, _ := screening.SubjectOf(r.view, ref.ID)
	return !s.Exempt && !s.Basis.IsCurrent(r.view)
}

// NextRound tells when there is a step of a round to take.
func NextRound(r store.Reader, now store.Time) (due store.Time, ok bool) {
	if !screening.On(r) {
		return 0, false
	}
	_, due = screening.NextRound(r, match.Version, now)
	return due, true
}

// CheckRound takes the next step of a round, for screening.RecordChecks. That refuses it if the state has moved on meanwhile.
func (s *Screener) CheckRound(ctx context.Context) (screening.Checks, error) {
	c, err := s.checker(ctx, fsm.Stale)
	if err != nil {
		return screening.Checks{}, err
	}
	var step screening.Step
	var rows []placed
	var among func(list, id string) bool
	now := store.TimeOf(clock.Now(s.Reader))
	err = s.read(ctx, func(r *reading) {
		round, _ := screening.NextRound(r.view, match.Version, now)
		step = screening.Step{Since: round.Since, From: round.Place}
		rows, step.To = r.from(round.Place)
		among = c.listed.freshSince(round.Since)
	})
	if err != nil {
		return screening.Checks{}, err
	}
	made := screening.Checks{Basis: c.basis, Step: &step, Checks: c.checkRows(rows, among, &step)}
	err = s.Reader.Read(ctx, fsm.Stale, func(v *store.View) error {
		made.Checks = onlyNews(v, made.Checks, now)
		return nil
	})
	return made, err
}

// checkRows counts the customers in a step, and ends it early if their findings are many. A payment meets all entries.
func (c *checker) checkRows(rows []placed, among func(list, id string) bool, step *screening.Step) (checks []screening.Check) {
	bytes := 0
	for i := range rows {
		if rows[i].ref.Kind.IsPayment() {
			checks = append(checks, c.check(&rows[i].subject, nil))
		} else {
			checks = append(checks, c.check(&rows[i].subject, among))
			step.Checked++
		}
		bytes += sizeOf(&checks[i])
		if bytes > bytesAtOnce {
			step.To = rows[i].place
			break
		}
	}
	return checks
}

// onlyNews drops the hits that people know of, and then the customers without any. So a round writes little.
func onlyNews(r store.Reader, checks []screening.Check, now store.Time) []screening.Check {
	for i := range checks {
		c := &checks[i]
		c.Findings = slices.DeleteFunc(c.Findings, func(f screening.Finding) bool { return !screening.IsNew(r, c.Ref.ID, &f, now) })
	}
	return slices.DeleteFunc(checks, func(c screening.Check) bool { return len(c.Findings) == 0 && !c.Ref.Kind.IsPayment() })
}
