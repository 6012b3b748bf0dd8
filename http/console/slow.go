package console

import (
	"context"
	"fmt"
	"runtime/debug"
	"sync"
	"time"

	"coffer/http/api/clock"
	"coffer/store"
)

const (
	// slowTimeout is how long a page waits for slow figures. Small books are added up within it.
	slowTimeout = 200 * time.Millisecond
	// Slow figures are kept for slowRest times as long as they took, and at most for maxSlowRest.
	slowRest    = 100
	maxSlowRest = 10 * time.Minute
	// noticeableAge is how old an answer may be before a page says so.
	noticeableAge = time.Minute
	// maxSlow bounds the questions whose answers one Slow keeps or works on.
	maxSlow = 8
)

// Slow keeps answers whose cost grows with the books. They are worked out beside the request, only while somebody
// asks, and once for all readers. So they must not depend on who asks, and nobody may change them.
// The zero value is ready for use.
type Slow[Q comparable, A any] struct {
	mu   sync.Mutex
	kept map[Q]*slowEntry[A]
}

// SlowAnswer is the latest that is known about a question.
type SlowAnswer[A any] struct {
	Value A
	Err   error
	// Pending means that there is no answer yet, and Renewing that a newer one is being worked out.
	Pending, Renewing bool
	// Dated is when the work began, if that is over a minute ago and the state has changed since. Else it is zero.
	Dated store.Time
}

// slowEntry is the latest result for one question.
type slowEntry[A any] struct {
	value A
	err   error
	began time.Time // zero before the first result
	took  time.Duration
	index uint64 // of the state that the work has read at least
	// worthWaiting is nil unless work is under way. It ends with that work, or after slowTimeout.
	worthWaiting context.Context
}

// Answer returns what is known about a question, and has it worked out anew if that is due. It needs an open view.
// The work must open views of its own, and must not use the visit.
func (s *Slow[Q, A]) Answer(v *Visit, question Q, work func(context.Context) (A, error)) SlowAnswer[A] {
	logger := v.console.Logger
	logged := func(ctx context.Context) (A, error) {
		value, err := withoutPanic(ctx, work)
		if err != nil && ctx.Err() == nil {
			logger.Warn("figures of the console could not be worked out", "err", err)
		}
		return value, err
	}
	answer := s.answer(v.View.Index(), v.console.Beside, question, logged)
	if answer.Dated != 0 { // Its age is measured, but the page shows a time of the node's clock.
		age := time.Since(answer.Dated.Std())
		answer.Dated = store.TimeOf(clock.Now(v.console.Reader).Add(-age))
	}
	return answer
}

// Beside starts work with the node's help, or on its own in a console whose Node offers none.
func (c *Console) Beside(work func(context.Context)) {
	if c.Node == nil || c.Node.Beside == nil {
		go work(context.Background())
		return
	}
	c.Node.Beside(work)
}

// withoutPanic turns a panic into an error. As in a request, a fault of one page must not end the node.
func withoutPanic[A any](ctx context.Context, work func(context.Context) (A, error)) (value A, err error) {
	defer func() {
		fault := recover()
		if fault != nil {
			err = fmt.Errorf("panic: %v\n%s", fault, debug.Stack())
		}
	}()
	return work(ctx)
}

func (s *Slow[Q, A]) answer(index uint64, beside func(func(context.Context)), question Q, work func(context.Context) (A, error)) SlowAnswer[A] {
	s.mu.Lock()
	defer s.mu.Unlock()
	e := s.entry(question)
	if e == nil {
		return SlowAnswer[A]{Pending: true}
	}
	if e.worthWaiting == nil && e.due(index) {
		waiting, ended := context.WithTimeout(context.Background(), slowTimeout)
		e.worthWaiting = waiting
		beside(func(ctx context.Context) {
			defer ended()
			s.renew(ctx, e, index, work)
		})
	}
	waiting := e.worthWaiting
	if waiting != nil && e.took < slowTimeout {
		s.mu.Unlock()
		<-waiting.Done()
		s.mu.Lock()
	}
	return e.answer(index)
}

func (s *Slow[Q, A]) renew(ctx context.Context, e *slowEntry[A], index uint64, work func(context.Context) (A, error)) {
	fresh := slowEntry[A]{began: time.Now(), index: index}
	fresh.value, fresh.err = work(ctx)
	fresh.took = time.Since(fresh.began)
	s.mu.Lock()
	defer s.mu.Unlock()
	*e = fresh
}

// entry makes room for a new question by forgetting the oldest answer. It is nil while all places are being worked on.
func (s *Slow[Q, A]) entry(question Q) *slowEntry[A] {
	if s.kept == nil {
		s.kept = map[Q]*slowEntry[A]{}
	}
	if s.kept[question] != nil {
		return s.kept[question]
	}
	if len(s.kept) == maxSlow {
		s.forgetOldest()
	}
	if len(s.kept) < maxSlow {
		s.kept[question] = &slowEntry[A]{}
	}
	return s.kept[question]
}

func (s *Slow[Q, A]) forgetOldest() {
	var oldest Q
	found := false
	for question, e := range s.kept {
		older := !found || e.began.Before(s.kept[oldest].began)
		if e.worthWaiting == nil && older {
			oldest = question
			found = true
		}
	}
	if found {
		delete(s.kept, oldest)
	}
}

// due reports whether there is no result, or that it may have changed and its rest is over.
func (e *slowEntry[A]) due(index uint64) bool {
	unchanged := e.index >= index && e.err == nil
	rested := time.Since(e.began) >= e.took+min(slowRest*e.took, maxSlowRest)
	return e.began.IsZero() || !unchanged && rested
}

func (e *slowEntry[A]) answer(index uint64) SlowAnswer[A] {
	a := SlowAnswer[A]{Value: e.value, Err: e.err, Pending: e.began.IsZero(), Renewing: e.worthWaiting != nil}
	outdated := !a.Pending && e.index < index
	if outdated && time.Since(e.began) > noticeableAge {
		a.Dated = store.TimeOf(e.began)
	}
	return a
}
