package risk

import (
	"context"
	"math"

	"coffer/fsm/product/aevion/risk"
)

// The recipe: Newton boosting of the log loss.
const (
	treeCount    = 32
	learningRate = 0.3
	l2           = 10
	maxLeaf      = 1   // in log-odds
	unit         = 256 // of a stored value, in one log-odd
)

// example is a charge during training.
type example struct {
	derivatives
	sum   int32
	label float32
	node  uint8 // in the tree that is being grown
	bins  [risk.InputCount]uint8
}

// derivatives are the first two of the loss, with the first one negated, for one example or added up over many.
type derivatives struct{ gradient, hessian float64 }

func (d *derivatives) add(more derivatives) {
	d.gradient += more.gradient
	d.hessian += more.hessian
}

func (d derivatives) minus(part derivatives) derivatives {
	return derivatives{d.gradient - part.gradient, d.hessian - part.hessian}
}

// gain is proportional to what one leaf over these examples lowers the loss.
func (d derivatives) gain() float64 { return d.gradient * d.gradient / (d.hessian + l2) }

func (d derivatives) value() int64 {
	step := learningRate * d.gradient / (d.hessian + l2)
	return int64(math.Round(unit * max(-maxLeaf, min(maxLeaf, step))))
}

// boost returns a model that has only its base and its trees. The charges must have both fraud and good ones.
func boost(ctx context.Context, charges []*charge, progress func(trees int)) (*risk.Model, error) {
	var frauds float64
	for _, c := range charges {
		frauds += float64(c.label())
	}
	model := &risk.Model{Base: int64(math.Round(unit * math.Log(frauds/(float64(len(charges))-frauds))))}
	b := binsOf(charges)
	examples := make([]example, len(charges))
	for i, c := range charges {
		examples[i] = example{sum: int32(model.Base), label: c.label(), bins: b.of(&c.inputs)}
	}
	for len(model.Trees) < treeCount {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		progress(len(model.Trees))
		model.Trees = append(model.Trees, growTree(examples, b))
	}
	return model, nil
}

// growTree fits the next tree, and adds its leaves to the sums of the examples.
func growTree(examples []example, b *bins) risk.Tree {
	tree := risk.Tree{Inputs: make([]risk.Input, risk.Splits), Thresholds: make([]int64, risk.Splits), Values: make([]int64, risk.Nodes)}
	var root derivatives
	for i := range examples {
		examples[i].begin()
		root.add(examples[i].derivatives)
	}
	tree.Values[0] = root.value()
	for level := range risk.Depth {
		growLevel(&tree, level, examples, b)
	}
	for i := range examples {
		examples[i].sum += int32(tree.Values[examples[i].node])
	}
	return tree
}

func (e *example) begin() {
	probability := 1 / (1 + math.Exp(-float64(e.sum)/unit))
	e.node = 0
	e.hessian = probability * (1 - probability)
	e.gradient = float64(e.label) - probability
}

// histogram adds up the examples of one node, for each bin of each input.
type histogram [risk.InputCount][maxBins]derivatives

// growLevel splits each node of one level, and moves its examples to its children.
func growLevel(tree *risk.Tree, level int, examples []example, b *bins) {
	first := 1<<level - 1
	histograms := make([]histogram, 1<<level)
	for i := range examples {
		e := &examples[i]
		h := &histograms[int(e.node)-first]
		for input, bin := range e.bins {
			h[input][bin].add(e.derivatives)
		}
	}
	var splits [risk.Splits]split
	for i := range histograms {
		node := first + i
		s := histograms[i].bestSplit(b)
		splits[node] = s
		tree.Inputs[node] = risk.Input(s.input)
		tree.Thresholds[node] = b[s.input][s.bin]
		tree.Values[2*node+1] = s.below.value()
		tree.Values[2*node+2] = s.above.value()
	}
	for i := range examples {
		e := &examples[i]
		s := &splits[e.node]
		e.node = 2*e.node + 1
		if int(e.bins[s.input]) > s.bin {
			e.node++
		}
	}
}

// split parts the examples of a node into those up to a bin and those above it.
type split struct {
	input, bin   int
	below, above derivatives
}

// bestSplit returns the split with the highest gain. If none has any, both of its sides get the value of the whole node.
func (h *histogram) bestSplit(b *bins) split {
	var whole derivatives
	for _, d := range h[0] {
		whole.add(d)
	}
	best := split{below: whole, above: whole}
	const minGain = 1e-6 // above the errors of rounding
	bestGain := whole.gain() + minGain
	for input := range h {
		var below derivatives
		for bin := range b[input] {
			below.add(h[input][bin])
			above := whole.minus(below)
			gain := below.gain() + above.gain()
			if gain > bestGain {
				best = split{input: input, bin: bin, below: below, above: above}
				bestGain = gain
			}
		}
	}
	return best
}
