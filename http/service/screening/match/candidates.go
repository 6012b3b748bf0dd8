package match

// tally counts how much of each listed name a reading has. It is reused, and all zero between two uses.
type tally struct {
	of      []count
	touched []int32
}

type count struct {
	weight float32
	words  uint8
	last   uint16 // the word of the reading that has counted last, from 1
}

// candidates returns the names that have enough of a reading to be judged.
func (x *Index) candidates(r *reading) (names []int32) {
	t, _ := x.tallies.Get().(*tally)
	defer x.tallies.Put(t)
	for i := range r.words {
		for _, l := range r.words[i].like {
			for _, number := range x.terms[l.term].names {
				c := &t.of[number]
				if c.last == 0 {
					t.touched = append(t.touched, number)
				}
				if c.last != uint16(i+1) {
					*c = count{c.weight + float32(x.terms[l.term].weight), min(c.words, maxWords) + 1, uint16(i + 1)}
				}
			}
		}
	}
	for _, number := range t.touched {
		c := t.of[number]
		t.of[number] = count{}
		if c.words < 2 && r.whole > 1 && len(x.names[number].words) > 1 {
			continue
		}
		if got := float64(c.weight); got >= 0.5*x.names[number].weight || got >= 0.6*r.weight {
			names = append(names, number)
		}
	}
	t.touched = t.touched[:0]
	return names
}
