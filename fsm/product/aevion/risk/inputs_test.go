package risk_test

import (
	"math"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/product/aevion/risk"
)

const (
	day  = 24 * 60 * 60
	noon = 20_000*day + day/2
)

func TestTheInputsOfAnOwnerFollowTheirCharges(t *testing.T) {
	var owner risk.Habits
	for i, step := range []struct {
		after, amount        int64
		isDeclined           bool
		ratio, heat, minutes int64
		usual                int64
	}{
		{0, 1000, false, 16, 0, 525_600, 1000},
		{90, 3000, false, 48, 0, 1, 2000},
		{day, 2000, false, 16, 8, 1440, 2000},
		{0, 2000, false, 16, 8, 0, 2000},
		{0, 1_000_000, false, 1600, 8, 0, 2800}, // The fifth counts as three times the usual amount.
		{3 * day, 28_000, true, 160, 394, 4320, 2800},
		{0, 2800, false, 16, 522, 0, 2800},
	} {
		now := max(owner.Last, noon) + step.after
		in := risk.Describe(&owner, new(risk.Record), now, step.amount)
		owner.Learn(now, step.amount, !step.isDeclined)
		got := []int64{in[risk.Ratio], in[risk.Heat], in[risk.Minutes], in[risk.Hour], owner.Usual}
		if diff := cmp.Diff([]int64{step.ratio, step.heat, step.minutes, 12, step.usual}, got); diff != "" {
			t.Errorf("charge %d: %s", i+1, diff)
		}
	}
}

func TestAGapOfFourteenDaysStartsAnotherRun(t *testing.T) {
	times := []int64{noon, noon - 13*day, noon - 20*day, noon - 34*day}
	merchant := risk.Record{Run: risk.RunOf(slices.Values(times))}
	for range 90 {
		merchant.Learn(noon + 8*day)
	}
	in := risk.Describe(new(risk.Habits), &merchant, noon+8*day, 1)
	if diff := cmp.Diff([]int64{3, 28, 8, 20}, in[risk.Reports:]); diff != "" {
		t.Error(diff)
	}
}

func TestNoAmountOverflowsAnInput(t *testing.T) {
	var owner risk.Habits
	for _, amount := range []int64{1, math.MaxInt64, 0, math.MaxInt64, math.MaxInt64, math.MaxInt64, 1} {
		in := risk.Describe(&owner, new(risk.Record), noon, amount)
		owner.Learn(noon, amount, true)
		if slices.Min(in[:]) < 0 || owner.Usual < 1 {
			t.Fatalf("the amount %d gives %v and %+v", amount, in, owner)
		}
	}
}

func TestTheUsualAmountGrowsOutOfTinyFirstCharges(t *testing.T) {
	var owner risk.Habits
	for i := range 200 {
		owner.Learn(noon, 1+999*min(int64(i)/4, 1), true)
	}
	if owner.Usual < 900 {
		t.Errorf("after 196 charges of 1000 the usual amount is %d", owner.Usual)
	}
}
