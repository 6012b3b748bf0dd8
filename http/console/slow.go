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
	// slowTimeout is how long a page waits for a slow computation. That is enough to add up a small ledger.
	slowTimeout = 200 * time.Millisecond
	// A result is not recomputed until slowRest times the duration of its computation has passed, or maxSlowRest if that is
	// shorter.
	slowRest    = 100
	maxSlowRest = 10 * time.Minute
	// noticeableAge is how old an outdated result may be before the page mentions its age.
	noticeableAge = time.Minute
	// maxSlow is the maximum number of questions for which one Slow caches or computes results.
	maxSlow = 8
)

// Slow caches results whose cost grows with the size of the ledgers. Q is the key of a result, called its question. A result is
// computed in the background, only when a request asks for it, and once for all readers. So it must not depend on who asks, and
// callers must not modify it. The zero value is ready for use.
type Slow[Q comparable, A any] struct {
	mu   sync.Mutex
	kept map[Q]*slowEntry[A]
}

// SlowAnswer is the latest result that a Slow has for a question.
type SlowAnswer[A any] struct {
	Value A
	Err   error
	// Pending means that there is no result yet. Renewing means that a computation is under way.
	Pending, Renewing bool
	// Dated is when the computation of the result began, if that was more than noticeableAge ago and the state has changed
	// since. Otherwise it is zero.
	Dated store.Time
}

// slowEntry is the latest result for one question.
type slowEntry[A any] struct {
	value A
	err   error
	began time.Time // zero before the first result
	took  time.Duration
	index uint64 // the computation has read the state at this log index or a later one
	// worthWaiting is nil unless a computation is under way. It is done when that computation ends, or after slowTimeout.
	worthWaiting context.Context
}

// Answer returns the cached result for a question, and starts work in the background if a new computation is due. It waits up
// to slowTimeout for the new result, unless the previous computation took that long. The visit must have an open view. The
// function work may outlast the request, so it must open its own views and must not use the visit.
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
	// The age is measured with the system clock, but the page shows times of the node's clock, which may differ.
	if answer.Dated != 0 {
		age := time.Since(answer.Dated.Std())
		answer.Dated = store.TimeOf(clock.Now(v.console.Reader).Add(-age))
	}
	return answer
}

// Beside runs work in the background. It uses Node.Beside, so that a node that stops cancels the work and waits for it. In a
// console without that function it starts a plain goroutine.
func (c *Console) Beside(work func(context.Context)) {
	if c.Node == nil || c.Node.Beside == nil {
		go work(context.Background())
		return
	}
	c.Node.Beside(work)
}

// withoutPanic calls work, and turns a panic into an error. As in a request handler, a bug in one page must not crash the node.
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

// entry returns the cache entry for a question, and creates it if needed. If the cache is full, it evicts the oldest result
// that is not being recomputed. It returns nil if all entries are being computed. The caller must hold s.mu.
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

// due reports whether a computation should start. One is due if there is no result yet. It is also due if the result is an
// error or older than the state at index, once the pause that slowRest sets has passed.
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
