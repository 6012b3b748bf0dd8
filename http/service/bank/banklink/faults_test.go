package banklink

import (
	"context"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/api/egress"
	"coffer/store"
)

// A fault strikes at one moment of a leader's work. It returns what that step then answers.
type fault func(s *site, step string, kill context.CancelFunc) error

var faults = map[string]fault{
	"the answer is lost": func(*site, string, context.CancelFunc) error { return errLost },
	"the leader dies": func(_ *site, _ string, kill context.CancelFunc) error {
		kill()
		return errLost
	},
	"another leader does all the work before this one wakes up": func(s *site, step string, _ context.CancelFunc) error {
		if step != payment.RecordLines.Name { // One process imports one file at a time.
			s.must(s.run())
		}
		return nil
	},
}

// TestNoFaultAroundAnyStepPaysOrCreditsTwice has a round for the moment before and after each step. The
// bank takes files at once, so a missing file proves nothing.
func TestNoFaultAroundAnyStepPaysOrCreditsTwice(t *testing.T) {
	skipIfShort(t)
	for name, strike := range faults {
		t.Run(name, func(t *testing.T) {
			s := newSite(t, Values{Trust: "channel"})
			var taken, struck string
			var left int
			var kill context.CancelFunc
			moment := func(step string) error {
				taken += s.collect()
				left--
				if left != 0 {
					return nil
				}
				struck += step + " "
				return strike(s, step, kill)
			}
			s.intercept(func(step string, do func() error) error {
				if err := moment(step); err != nil {
					return err
				}
				err := do()
				if lost := moment(step); lost != nil {
					return lost
				}
				return err
			})
			for round, isLast := 1, false; !isLast; round++ {
				payout := s.pay(london)
				s.offer("day.xml", s.credit(fmt.Sprint("R", round)))
				order(s, link.Run, named)
				ctx, cancel := context.WithCancel(t.Context())
				kill = cancel
				left = round
				_ = s.leader().sending().step(ctx)
				_ = s.leader().fetching().step(ctx)
				cancel()
				isLast = left > 0
				left = 0
				s.must(s.run())
				s.Equal([]int{times(taken, payout), s.credits(), len(s.names(s.out)), len(s.names(s.kept(sentDir)))}, []int{1, round, 0, round})
				s.shows(strings.TrimSpace(strings.Repeat("sent ", round) + strings.Repeat("imported ", round)))
			}
			for _, step := range []string{link.MakeBatch.Name, "create", link.BeginUpload.Name, "write", link.BeginSending.Name, "rename", link.FinishSending.Name, payment.RecordLines.Name, link.RecordImport.Name, "remove"} {
				s.Equal([]any{step, strings.Count(struck, step+" ") >= 2}, []any{step, true})
			}
			s.Equal(s.names(s.in), []string(nil))
		})
	}
}

// failing lets one kind of step fail until the result is called.
func (s *site) failing(kind string, with error) (mend func()) {
	s.intercept(func(step string, do func() error) error {
		if step == kind && with != nil {
			return with
		}
		return do()
	})
	return func() { with = nil }
}

func (s *site) fails(cause string) {
	s.Helper()
	err := s.run()
	problems := strings.Join(s.status().Problems, " ")
	if err == nil || !strings.Contains(problems, cause) {
		s.Fatalf("got %v and the problems %q, want %q", err, problems, cause)
	}
}

func TestAFullDiskAtTheBankTiesUpOnlyOneBatch(t *testing.T) {
	s := newSite(t, Values{})
	mend := s.failing("write", syscall.ENOSPC)
	first := s.pay(london)
	s.fails("no space")
	second := s.pay(london)
	s.fails("no space")
	s.shows("made")
	s.fails("no space")
	s.shows("made bank_link")
	s.Equal(s.payout(second).Status, payment.Approved)
	mend()
	s.must(s.run())
	s.shows("sent sent")
	taken := s.collect()
	s.Equal([]int{times(taken, first), times(taken, second)}, []int{1, 1})
}

func TestNothingIsSentOrImportedWithoutItsCopy(t *testing.T) {
	s := newSite(t, Values{Trust: "channel"})
	s.pay(london)
	s.offer("day.xml", s.credit("A"))
	s.intercept(func(_ string, do func() error) error { // The disk fails after each attempt has checked it.
		s.must(os.RemoveAll(s.kept(tmpDir)))
		return do()
	})
	s.fails(tmpDir)
	s.shows("made")
	s.Equal([]int{len(s.names(s.in)), len(s.names(s.out)), s.credits()}, []int{0, 1, 0})
}

func TestNothingIsWrittenBeforeTheOffsiteStoreHasItsName(t *testing.T) {
	s := newSite(t, Values{})
	payout := s.pay(london)
	s.engine.Gate = egress.Gate{Admit: func(context.Context) error {
		batches := s.status().Batches
		if len(batches) > 0 && batches[0].Status == link.Sending {
			return egress.ErrUnshipped
		}
		return nil
	}}
	mend := s.failing("write", errLost)
	s.fails("offsite store")
	mend()
	s.Equal(s.collect(), "")
	s.engine.Gate = egress.Gate{}
	s.must(s.run())
	s.Equal(times(s.collect(), payout), 1)
}

func TestNeitherAHangingBankNorALongImportDelaysACutoff(t *testing.T) {
	s := newSite(t, Values{Trust: "channel", Cutoff: "15:00"})
	s.pay(london)
	s.offer("day.xml", s.credit("A"))
	s.Set("QPAYNET_BANK_ACCOUNT", "Example Ltd;"+london+";NWBKGB2L")
	other := s.leader().config
	other.Tenant = identity.AEVION
	other.Send = "sftp://nobody@127.0.0.1/in"
	other.Fetch = other.Send
	order(s, link.Set, other)
	order(s, link.Start, link.Starting{Tenant: other.Tenant, Revision: 1})

	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	hanging := make(chan struct{}, 3)
	hang := func() error {
		hanging <- struct{}{}
		<-ctx.Done()
		return ctx.Err()
	}
	s.engine.Secret = func(name string) (string, error) {
		if name == SSHKeyVariable { // Only the other tenant needs it, which so never gets to connect.
			return "", hang()
		}
		return "", nil
	}
	s.intercept(func(step string, do func() error) error {
		if step == payment.RecordLines.Name {
			return hang()
		}
		if step == link.FinishSending.Name {
			defer cancel()
		}
		return do()
	})
	go func() {
		for range cap(hanging) {
			<-hanging
		}
		s.log.Lock()
		defer s.log.Unlock()
		s.Advance(store.Hour)
	}()
	s.engine.Work(ctx)
	s.shows("sent")
}
