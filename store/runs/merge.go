package runs

import (
	"bytes"
	"math"
	"slices"
)

// A run is merged with the newer ones when they are at least minInputs together, and the merge makes it
// mergeGrowth times as large. So a row is rewritten once for each such step in the size of its table.
const (
	minInputs   = 4
	mergeGrowth = 3.5
	// minRunBytes is what a smaller run counts as, so that the flushes of a quiet hour soon share one run.
	minRunBytes = 16 << 10
)

const (
	// spareRewrites lets merges go faster than they must on average, so that few are under way at once.
	spareRewrites = 2
	// minStepBytes keeps a step worth the parts that it rewrites at its edges.
	minStepBytes = 128 << 10
	// usualFlushBytes is what Cost expects of a flush.
	usualFlushBytes = 1 << 20
)

// mergeBudget is how many bytes all merges of the set may write with a flush of some bytes. It follows
// from how often a row is rewritten until it lies in the largest run, so the merges never fall behind.
func (s *Set) mergeBudget(flushed int64) int64 {
	steps := math.Log(max(1, float64(s.Bytes())/float64(flushed))) / math.Log(mergeGrowth)
	return max(int64(float64(flushed)*(steps+spareRewrites)), minStepBytes)
}

// Cost is about the most that an Append to the set writes for each byte of its rows.
func (s *Set) Cost() float64 { return 1 + float64(s.mergeBudget(usualFlushBytes))/usualFlushBytes }

// beginMerges puts an empty output in front of each group of idle runs that is due.
func (c *Catalog) beginMerges(file WritableFile, s *Set, form Form) {
	for at := 0; at < len(s.Runs); at += 1 + s.Runs[at].Inputs {
		inputs := dueForMerge(s.Runs[at:])
		if inputs == 0 {
			continue
		}
		output := c.newRun(form.forMerge(s.Runs[at : at+inputs]))
		output.Inputs = inputs
		newAppender(file, &output, nil).close()
		s.Runs = slices.Insert(s.Runs, at, output)
	}
}

// dueForMerge returns how many of the first runs should become one, or 0.
func dueForMerge(runs []Run) (inputs int) {
	var total int64
	for i, r := range runs {
		if r.Inputs > 0 {
			break
		}
		size := max(r.Bytes, minRunBytes)
		total += size
		if i+1 >= minInputs && float64(total) >= mergeGrowth*float64(size) {
			inputs = i + 1
		}
	}
	return inputs
}

// advanceMerges spends the budget of a flush of so many bytes. The newest merges are the smallest, and
// come first because they reduce the number of runs soonest.
func (s *Set) advanceMerges(file WritableFile, flushed int64) {
	budget := s.mergeBudget(flushed)
	for at := 0; at < len(s.Runs) && budget > 0; at++ {
		output := &s.Runs[at]
		if output.Inputs == 0 {
			continue
		}
		end := at + 1 + output.Inputs
		before := output.Bytes
		isDone := mergeStep(file, output, s.Runs[at+1:end], budget)
		budget -= output.Bytes - before
		if isDone {
			output.Inputs = 0
			s.Runs = slices.Delete(s.Runs, at+1, end)
		}
	}
}

// mergeStep moves about so many bytes of the smallest keys from the inputs to the output. When the
// inputs are empty it deletes them, and reports that the merge is done.
func mergeStep(file WritableFile, output *Run, inputs []Run, budget int64) (isDone bool) {
	end := output.blocksIn(file).end()
	out := newAppender(file, output, end.low)
	in := seekForMerge(file, inputs, output)
	for limit := output.Bytes + budget; in.Key != nil && output.Bytes < limit; in.Next() {
		out.addStripped(in.Key, in.Value)
	}
	out.close()
	if in.Key == nil {
		for _, r := range inputs {
			deleteParts(file, r.ID, allParts)
		}
		return true
	}
	for i := range inputs {
		inputs[i].cutBefore(file, in.Key)
	}
	return false
}

// cutBefore deletes the rows of a run that are before a key.
func (r *Run) cutBefore(file WritableFile, key []byte) {
	blocks := seriesIn(file, r.ID, rowKind)
	first := blocks.deleteBefore(key, func(deleted *part) {
		b := r.blockOf(file, *deleted)
		r.Rows -= int64(b.count)
		r.Bytes -= b.sizeBefore(b.count)
	})
	b := r.blockOf(file, first)
	cut, _ := b.search(key)
	if cut > 0 || len(first.low) > 0 {
		r.Rows -= int64(cut)
		r.Bytes -= b.sizeBefore(cut)
		b.low = nil
		b.putWithout(blocks, 0, cut)
	}
	if !r.Filtered {
		return
	}
	filters := seriesIn(file, r.ID, filterKind)
	first = filters.deleteBefore(key, func(*part) {})
	if len(first.low) > 0 {
		filters.put(part{high: first.high, payload: first.payload})
	}
}

// deleteBefore deletes the parts that end before a key, and returns the one that follows them.
// The caller stores that one without its low bound.
func (s writableSeries) deleteBefore(key []byte, deleted func(*part)) part {
	p := s.find(nil)
	for !p.isEnd() && bytes.Compare(p.high, key) < 0 {
		deleted(&p)
		next := s.after(&p)
		s.delete(&p)
		p = next
	}
	return p
}
