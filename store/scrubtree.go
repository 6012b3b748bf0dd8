package store

import (
	"bytes"
	"sync"
)

// scrubWatch records how flushes change the tree that the scrub is reading in several steps, so that the scrub can correct
// its running sum. The scrub therefore need not keep a transaction open between steps, which would make the file grow.
type scrubWatch struct {
	// flushing is held by a flush until its rows can be read, so that watching never begins in the middle of a flush.
	flushing sync.Mutex

	mu      sync.Mutex
	tree    treeName
	changes []sumChange // oldest first
}

// begin waits for a running flush to end, and records the changes to the tree from the next flush on.
func (w *scrubWatch) begin(tree treeName) {
	w.flushing.Lock()
	defer w.flushing.Unlock()
	w.set(tree)
}

func (w *scrubWatch) set(tree treeName) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.tree = tree
	w.changes = nil
}

func (w *scrubWatch) watched() treeName {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.tree
}

func (w *scrubWatch) note(changes []sumChange) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.changes = append(w.changes, changes...)
}

// take removes the recorded changes up to and including the given transaction. It returns what the changes to keys less than
// before, which the scrub has already read, have added to the tree's sum.
func (w *scrubWatch) take(transaction int, before []byte) (added uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for len(w.changes) > 0 && w.changes[0].transaction <= transaction {
		if bytes.Compare(w.changes[0].key, before) < 0 {
			added += w.changes[0].added
		}
		w.changes = w.changes[1:]
	}
	return added
}

// treeScrub is the progress of the scrub within one tree.
type treeScrub struct {
	name treeName
	next []byte // the first key that is not read yet
	sum  uint64 // the sum of the rows before next
}

// tree verifies the pages, the rows and the sum of one tree.
func (p *scrubPass) tree(name treeName) error {
	// Try one step without the watch first. Most trees need only one, and beginning the watch would wait for a running
	// flush.
	if p.step(&treeScrub{name: name}) {
		return p.rest()
	}
	p.db.watch.begin(name)
	defer p.db.watch.set(treeName{})
	for at := (treeScrub{name: name}); !p.step(&at); {
		err := p.rest()
		if err != nil {
			return err
		}
	}
	return nil
}

// step verifies the next leaves of a tree in the newest transaction, and reports whether it has reached the end of the tree.
func (p *scrubPass) step(at *treeScrub) (ended bool) {
	b := p.db.hold()
	defer p.db.release(b)
	stored, found := b.tree(at.name)
	if !found {
		return true
	}
	at.sum += p.db.watch.take(b.tx.ID(), at.next)
	sum, next := stored.addUp(p.pagesOf(b), at.next, p.db.options.scrubStep)
	at.sum += sum
	at.next = next
	if next == nil {
		p.corrections[at.name] = stored.checkSum(at.sum)
	}
	return next == nil
}
