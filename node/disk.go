package node

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"coffer/node/exit"
	"coffer/store/osfile"
)

// disk is the room that is left where the data directory lies (reliability,
// section 1.4).
type disk struct {
	dir     string
	reserve int64 // bytes below which the node stops
	logger  *slog.Logger
	ask     func(dir string) (free int64, err error)
	last    atomic.Int64 // room when the file system said so last
	silent  atomic.Bool  // it does not say so now
}

func newDisk(dir string, reserve int64, logger *slog.Logger) *disk {
	return &disk{dir: dir, reserve: reserve, logger: logger, ask: osfile.Free}
}

const (
	ballastFile = "ballast"
	diskStep    = time.Second // between two looks
)

// free is the room in bytes that this process may use. When the file system does
// not say, it is what it was before.
func (d *disk) free() int64 {
	if err := d.look(); err != nil {
		if !d.silent.Swap(true) {
			d.logger.Error("the room on the disk is not known", "last", d.last.Load(), "err", err)
		}
		return d.last.Load()
	}
	if d.silent.Swap(false) {
		d.logger.Info("the room on the disk is known again", "free", d.last.Load())
	}
	return d.last.Load()
}

// look asks the file system.
func (d *disk) look() error {
	free, err := d.ask(d.dir)
	if err != nil {
		return fmt.Errorf("read the free disk space of %s: %w", d.dir, err)
	}
	d.last.Store(free)
	return nil
}

// low tells that business writes should stop: four times the reserve are left.
func (d *disk) low() bool { return d.reserve > 0 && d.free() < 4*d.reserve }

// full tells that the node must stop.
func (d *disk) full() bool { return d.reserve > 0 && d.free() < d.reserve }

// prepare looks at the disk before anything is opened. A disk that is full gives
// its ballast back, so that the next start can do what makes room.
func (d *disk) prepare() error {
	if err := d.look(); err != nil && d.reserve > 0 {
		return err
	}
	if !d.full() {
		return d.makeBallast()
	}
	switch err := os.Remove(filepath.Join(d.dir, ballastFile)); {
	case errors.Is(err, os.ErrNotExist):
		return fmt.Errorf("%w: only %d bytes are free in %s, and --disk-reserve requires %d; free some disk space, and start the node again", exit.ErrDiskFull, d.free(), d.dir, d.reserve)
	case err != nil:
		return fmt.Errorf("delete the file ballast, which reserves disk space: %w", err)
	}
	return nil
}

// makeBallast keeps half of the reserve in a file that can be given up.
func (d *disk) makeBallast() error {
	if d.reserve == 0 {
		return nil
	}
	path := filepath.Join(d.dir, ballastFile)
	if info, err := os.Stat(path); err == nil && info.Size() == d.reserve/2 {
		return nil
	}
	if d.free() < 5*d.reserve {
		return nil // not now: it would be what fills the disk
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return fmt.Errorf("create the file ballast, which reserves disk space: %w", err)
	}
	return errors.Join(osfile.Reserve(file, d.reserve/2), file.Close())
}

func (d *disk) removeBallast() error {
	err := os.Remove(filepath.Join(d.dir, ballastFile))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return err
}

// guardDisk watches the disk until the node stops: first it raises an alarm,
// then it stops this node.
func (n *Node) guardDisk() {
	ticker := time.NewTicker(diskStep)
	defer ticker.Stop()
	var raising atomic.Bool
	for {
		select {
		case <-n.stopping:
			return
		case <-ticker.C:
		}
		switch {
		case n.disk.full():
			n.stopDiskFull()
			return
		case n.votes() && raising.CompareAndSwap(false, true):
			n.background.Go(func() { // the disk goes on filling meanwhile
				defer raising.Store(false)
				n.disk.report(n.raiser)
				n.handOverIfFull()
			})
		}
	}
}

// votes tells whether this node has a vote. The full disk of one without stops nobody
// else.
func (n *Node) votes() bool { return n.cluster.Votes(n.dir.Identity.NodeID) }

// stopDiskFull ends the node with room to spare, its leadership handed over.
func (n *Node) stopDiskFull() {
	n.logger.Error("stopping: the disk is nearly full", "free", n.disk.free(), "reserve", n.disk.reserve)
	if err := n.disk.removeBallast(); err != nil {
		n.logger.Error("the ballast is not released", "err", err)
	}
	n.end(exit.ErrDiskFull)
}
