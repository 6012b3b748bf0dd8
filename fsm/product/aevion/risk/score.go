package risk

import (
	"cmp"
	"slices"
	"sort"
)

// Verdict is what a model says of one charge.
type Verdict struct {
	Model string `cbor:"1,keyasint"`
	Sum   int64  `cbor:"2,keyasint,omitempty"`
	Score int64  `cbor:"3,keyasint,omitempty"`
	// Strongest are the three inputs that have raised the score most, the strongest first.
	Strongest []Input `cbor:"4,keyasint"`
}

// Reasons returns the names of the strongest inputs.
func (v *Verdict) Reasons() []string {
	names := make([]string, len(v.Strongest))
	for i, in := range v.Strongest {
		names[i] = InputNames[in]
	}
	return names
}

// Sum returns the raw result of the trees: the log-odds of fraud, in 256ths.
func (m *Model) Sum(in *Inputs) int64 {
	sum, _ := m.walk(in)
	return sum
}

// walk returns the sum, and how much the splits on each input have added to it.
func (m *Model) walk(in *Inputs) (sum int64, added Inputs) {
	sum = m.Base
	for i := range m.Trees {
		t := &m.Trees[i]
		node := 0
		for node < Splits {
			input := t.Inputs[node]
			child := 2*node + 1
			if in[input] > t.Thresholds[node] {
				child++
			}
			added[input] += t.Values[child] - t.Values[node]
			node = child
		}
		sum += t.Values[node]
	}
	return sum, added
}

// DecidingSum returns the sum from which the score follows. It is Sum, except that a merchant's only report never
// raises it: one owner must not be able to have a merchant's charges flagged or declined.
func (m *Model) DecidingSum(in *Inputs) int64 {
	_, deciding, _ := m.judge(in)
	return deciding
}

func (m *Model) judge(in *Inputs) (raw, deciding int64, added Inputs) {
	raw, added = m.walk(in)
	if in[Reports] != 1 {
		return raw, raw, added
	}
	clean := in.withoutReports()
	cleanSum, cleanAdded := m.walk(&clean)
	if cleanSum < raw {
		return raw, cleanSum, cleanAdded
	}
	return raw, raw, added
}

// ScoreOf maps a sum to a score from 0 to MaxScore.
func (m *Model) ScoreOf(sum int64) int64 {
	return int64(sort.Search(len(m.Scale), func(i int) bool { return m.Scale[i] > sum }))
}

// Judge scores one charge.
func (m *Model) Judge(in *Inputs) Verdict {
	raw, deciding, added := m.judge(in)
	var order [InputCount]Input
	for i := range order {
		order[i] = Input(i)
	}
	slices.SortStableFunc(order[:], func(a, b Input) int { return cmp.Compare(added[b], added[a]) })
	return Verdict{Model: m.ID, Sum: raw, Score: m.ScoreOf(deciding), Strongest: slices.Clone(order[:3])}
}
