package fsmtest

import (
	"context"

	"coffer/fsm"
	"coffer/store"
)

// DB is the machine's store, for tests of the parts of a node. Reopen replaces it.
func (m *Machine) DB() *store.DB { return m.db }

// Reader reads the newest state at every level, as the only node of a cluster does.
func (m *Machine) Reader() fsm.Reader { return reader{m} }

type reader struct{ m *Machine }

func (r reader) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	defer store.CatchArchiveError(&err)
	v := r.m.View()
	defer v.Close()
	return read(v)
}
