package store

import (
	"bytes"
	"sync"
)

// scrubWatch tells the scrub how flushes change the tree that it reads in several steps. So the scrub
// holds no transaction open between its steps, which would make the file grow.
type scrubWatch struct {
	// flushing is held by a flush until its rows can be read, so that none is half noted.
	flushing sync.Mutex

	mu      sync.Mutex
	tree    treeName
	changes []sumChange // oldest first
}

// begin notes the changes of a tree from the next flush on.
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

// take forgets the changes up to a transaction, and returns what those before a key have added.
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

// treeScrub is how far the scrub of one tree has come.
type treeScrub struct {
	name treeName
	next []byte // the first key that is not read yet
	sum  uint64 // of the rows before it
}

// tree verifies the pages, the rows and the sum of one tree.
func (p *scrubPass) tree(name treeName) error {
	// Most trees take one step, and so need not wait for a flush to end.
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

// step reads the next leaves of a tree as it is now, and reports whether that has ended it.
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
