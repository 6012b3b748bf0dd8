package limits

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// deposit is one deposit that still counts for the daily cap.
type deposit struct {
	User   store.ID   `cbor:"1,keyasint"`
	At     store.Time `cbor:"2,keyasint"`
	Amount int64      `cbor:"3,keyasint"` // in tiyin that caps count
}

// window is a user's deposits of the last 24 hours in one number.
type window struct {
	User store.ID `cbor:"1,keyasint"`
	Sum  int64    `cbor:"2,keyasint"`
	// Expected is what the user is about to deposit, see Expect.
	Expected int64 `cbor:"3,keyasint,omitempty"`
}

var (
	deposits = store.NewTable("limits.deposits", func(d *deposit) store.Pair[store.ID, store.Time] {
		return store.PairOf(d.User, d.At)
	})
	windows = store.NewTable("limits.windows", func(w *window) store.ID { return w.User })
)

// Deposited returns what a user has deposited in the last 24 hours before Now, and
// is about to. Deposits that are older leave the window here.
func Deposited(ctx *fsm.Context, user store.ID) int64 {
	w, ok := windows.Get(ctx, user)
	if !ok {
		return 0
	}
	var old []deposit
	for _, d := range deposits.Scan(ctx, user, nil) {
		if d.At.Add(store.Day) > ctx.Now {
			break
		}
		old = append(old, d)
	}
	if len(old) == 0 {
		return w.Sum + w.Expected
	}
	for _, d := range old {
		w.Sum -= d.Amount
		deposits.Delete(ctx, store.PairOf(user, d.At))
	}
	windows.Put(ctx, w)
	return w.Sum + w.Expected
}

// Expect adds to what a user is about to deposit, such as an open checkout. Once
// that has ended, the same amount below zero takes it back.
func Expect(ctx *fsm.Context, user store.ID, amount int64) {
	w, _ := windows.Get(ctx, user)
	w.User, w.Expected = user, w.Expected+amount
	windows.Put(ctx, w)
}

// RecordDeposit adds a deposit to the window. Deposits of one request are one there.
func RecordDeposit(ctx *fsm.Context, user store.ID, amount int64) {
	Deposited(ctx, user) // where there is no cap, nobody else looks
	w, _ := windows.Get(ctx, user)
	w.User, w.Sum = user, w.Sum+amount
	windows.Put(ctx, w)
	same, _ := deposits.Get(ctx, store.PairOf(user, ctx.Now))
	deposits.Put(ctx, deposit{User: user, At: ctx.Now, Amount: same.Amount + amount})
}

// CheckExpected compares what is expected of users with what others say it should
// be, for their invariants.
func CheckExpected(v *store.View, want map[store.ID]int64) error {
	found := 0
	for _, w := range windows.Scan(v, store.All{}, nil) {
		if w.Expected != want[w.User] {
			return fmt.Errorf("%d is expected of %s, not %d", w.Expected, w.User, want[w.User])
		}
		if w.Expected != 0 {
			found++
		}
	}
	if found != len(want) {
		return fmt.Errorf("something is expected of %d users, not of %d", found, len(want))
	}
	return nil
}

func windowsAddUp(v *store.View) error {
	sums := map[store.ID]int64{}
	for _, d := range deposits.Scan(v, store.All{}, nil) {
		sums[d.User] += d.Amount
	}
	for _, w := range windows.Scan(v, store.All{}, nil) {
		if sums[w.User] != w.Sum {
			return fmt.Errorf("deposits of %s add up to %d, but the total kept for the deposit limit is %d", w.User, sums[w.User], w.Sum)
		}
		delete(sums, w.User)
	}
	if len(sums) > 0 {
		return fmt.Errorf("%d users have deposits but no total for the deposit limit", len(sums))
	}
	return nil
}
