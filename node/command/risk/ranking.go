package risk

import (
	"maps"
	"math"
	"slices"

	"coffer/fsm/product/aevion/risk"
)

// ranking is charges by a sum or a score, the highest first. Charges with the same value are declined together.
type ranking struct {
	steps        []step
	goods, fraud int
}

// step counts the charges that have a value or a higher one.
type step struct {
	value        int64
	goods, fraud int
}

// rank takes the lowest suspects for the good ones, so its counts are estimates if there are suspects. They use up the
// share of false declines, and a new model can only decline other good charges by letting as many suspects through.
func rank(charges []*charge, valueOf func(*charge) int64) *ranking {
	byValue := map[int64]tally{}
	for _, c := range charges {
		value := valueOf(c)
		byValue[value] = byValue[value].with(c)
	}
	badSuspects := count(charges).suspects - goodSuspects(charges)
	r := new(ranking)
	for _, value := range slices.Backward(slices.Sorted(maps.Keys(byValue))) {
		at := byValue[value]
		bad := min(at.suspects, badSuspects)
		badSuspects -= bad
		r.goods += at.goods + at.suspects - bad
		r.fraud += at.reports + bad
		r.steps = append(r.steps, step{value: value, goods: r.goods, fraud: r.fraud})
	}
	return r
}

func rankBy(m *risk.Model, charges []*charge) *ranking {
	return rank(charges, func(c *charge) int64 { return m.DecidingSum(&c.inputs) })
}

// from counts the charges that have a value or a higher one.
func (r *ranking) from(value int64) (found step) {
	for _, s := range r.steps {
		if s.value < value {
			break
		}
		found = s
	}
	return found
}

// threshold returns the lowest value from which at most a share of the good charges is declined.
func (r *ranking) threshold(share float64) int64 {
	for _, s := range r.steps {
		if float64(s.goods) > share*float64(r.goods) {
			return s.value + 1
		}
	}
	return r.steps[len(r.steps)-1].value
}

func (r *ranking) averagePrecision() (precision float64) {
	before := 0
	for _, s := range r.steps {
		precision += float64(s.fraud-before) / float64(r.fraud) * float64(s.fraud) / float64(s.fraud+s.goods)
		before = s.fraud
	}
	return precision
}

// falseDeclines is the share of good charges that a model is scaled to decline.
const falseDeclines = 0.005

// calibrate gives a model its scale. Every ten points halve the share of good charges that reach a score.
func calibrate(m *risk.Model, charges []*charge) {
	r := rankBy(m, charges)
	m.Scale = make([]int64, risk.MaxScore)
	for i := range m.Scale {
		score := i + 1
		m.Scale[i] = r.threshold(falseDeclines * math.Exp2(float64(risk.DeclinedFrom-score)/10))
	}
	declined := r.from(m.Scale[risk.DeclinedFrom-1])
	m.Declines = int64(declined.goods+declined.fraud) * risk.Million / int64(len(charges))
}
