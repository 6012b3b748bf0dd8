package budget

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
)

// ask starts a Take and lets it get as far as it can.
func ask(ctx context.Context, b *Budget, name string, bytes int64) <-chan error {
	answer := make(chan error, 1)
	go func() { answer <- b.Take(ctx, name, bytes) }()
	synctest.Wait()
	return answer
}

// expect checks which of the requests have been granted.
func expect(t *testing.T, want []bool, requests ...<-chan error) {
	t.Helper()
	synctest.Wait()
	var got []bool
	for _, r := range requests {
		got = append(got, len(r) > 0)
	}
	if !slices.Equal(got, want) {
		t.Fatalf("answered are %v, want %v", got, want)
	}
}

func TestAnOwnerWithManyRequestsHoldsOneShareAndDelaysNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, ctx := New(20, 10), t.Context()
		first, second, bob := ask(ctx, b, "ann", 10), ask(ctx, b, "ann", 10), ask(ctx, b, "bob", 10)
		expect(t, []bool{true, false, true}, first, second, bob)
		if b.Short() {
			t.Error("the budget is short while ann only waits for her own share")
		}
		eve := ask(ctx, b, "eve", 10)
		if !b.Short() {
			t.Error("the budget is not short while eve waits")
		}
		b.Give("ann", 10)
		expect(t, []bool{false, true}, second, eve)
		b.Give("bob", 10)
		expect(t, []bool{true}, second)
		b.Give("ann", 10)
		b.Give("eve", 10)
		if b.used != 0 || b.waiting != 0 || len(b.owners) != 0 || len(b.line) != 0 {
			t.Errorf("something is left: %+v", b)
		}
	})
}

func TestALargeRequestIsNotOvertakenUntilItGivesUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := New(10, 10)
		ctx, giveUp := context.WithCancel(t.Context())
		held, large, small := ask(t.Context(), b, "ann", 5), ask(ctx, b, "bob", 10), ask(t.Context(), b, "eve", 1)
		expect(t, []bool{true, false, false}, held, large, small)
		giveUp()
		if err := <-large; !errors.Is(err, context.Canceled) {
			t.Errorf("who gives up gets %v", err)
		}
		if err := <-small; err != nil || b.used != 6 || len(b.owners) != 2 {
			t.Errorf("the next gets %v, and the budget is %+v", err, b)
		}
	})
}

func TestTheLineIsBoundedButTakesEverybodysFirstRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, ctx := New(1, 1), t.Context()
		ask(ctx, b, "holder", 1)
		for i := range MaxWaiting {
			ask(ctx, b, strconv.Itoa(i/MaxWaitingOfOwner), 1)
		}
		if err := <-ask(ctx, b, "0", 1); !errors.Is(err, ErrOwnerWaits) {
			t.Errorf("one more of an owner gets %v", err)
		}
		expect(t, []bool{false}, ask(ctx, b, "ann", 1))
		if err := <-ask(ctx, b, "ann", 1); !errors.Is(err, ErrLineFull) {
			t.Errorf("a second one in a full line gets %v", err)
		}
	})
}
