package risk

// Habits are what is known of the charges of one owner in one currency. The zero value is an owner without any.
type Habits struct {
	Paid  int64 `cbor:"1,keyasint,omitempty"` // how many charges were paid
	Usual int64 `cbor:"2,keyasint,omitempty"` // a moving average of their amounts
	Heat  int64 `cbor:"3,keyasint,omitempty"` // right after the last charge
	Last  int64 `cbor:"4,keyasint,omitempty"` // the time of the last charge
}

const (
	usualRatio = 16 // the ratio of a charge of the usual amount
	hotRatio   = 32 // what a ratio has above this adds to the heat
	maxRatio   = 1600
	maxHeat    = 1_000_000_000
	maxMinutes = 365 * day / minute // also the value for an owner's first charge

	averagedCharges = 32
	// From this charge on, an amount moves the average as if it were at most outlierFactor times that average.
	firstCappedCharge = 5
	outlierFactor     = 3
)

func (h *Habits) ratio(amount int64) int64 {
	if h.Usual == 0 {
		return usualRatio
	}
	return min(usualRatio*amount/h.Usual, maxRatio)
}

func (h *Habits) heatAt(now int64) int64 {
	elapsed := max(now-h.Last, 0)
	return h.Heat * day / (day + elapsed)
}

func (h *Habits) minutesSinceCharge(now int64) int64 {
	if h.Last == 0 {
		return maxMinutes
	}
	return min(max(now-h.Last, 0)/minute, maxMinutes)
}

// Learn adds a charge. One that was declined raises the heat, but leaves the usual amount alone: otherwise a thief
// could repeat a charge until it looks usual.
func (h *Habits) Learn(now, amount int64, paid bool) {
	amount = min(amount, MaxAmount)
	excess := max(h.ratio(amount)-hotRatio, 0)
	h.Heat = min(h.heatAt(now)+excess, maxHeat)
	h.Last = now
	if !paid {
		return
	}
	h.Paid++
	if h.Paid >= firstCappedCharge {
		amount = min(amount, outlierFactor*h.Usual)
	}
	step := (amount - h.Usual) / min(h.Paid, averagedCharges)
	if amount > h.Usual {
		step = max(step, 1) // Otherwise rounding would keep a tiny average where it is.
	}
	h.Usual = max(h.Usual+step, 1)
}
