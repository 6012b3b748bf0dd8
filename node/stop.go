package node

import (
	"context"
	"errors"
	"fmt"
	"os/signal"
	"time"

	"coffer/node/exit"
)

// fatal ends the process: after a failed write the disk's state is unknown, and
// what is acknowledged is safe in the log. Damage is noted for the next start.
func (n *Node) fatal(err error) {
	n.broken.CompareAndSwap(nil, &err)
	n.logger.Error("stopping at once", "err", err)
	n.markDamage(err)
	n.flushLog()
	n.config.exit(exit.ExitStorage)
}

// end asks whoever runs the node to stop it, once.
func (n *Node) end(err error) {
	select {
	case n.ended <- err:
	default:
	}
}

// Stop drains and closes everything in reverse order. Nothing acknowledged is
// lost even when it is cut short.
func (n *Node) Stop(ctx context.Context) error {
	n.draining.Store(true)
	n.once.Do(func() { close(n.stopping) })
	n.logger.Info("stopping")
	select {
	case <-time.After(n.config.DrainDelay):
	case <-ctx.Done():
	}
	return n.stop(ctx)
}

// awaitBackground waits for what runs beside the servers, and for the leader's tasks.
func (n *Node) awaitBackground(ctx context.Context) error {
	signal.Stop(n.hangups)
	done := make(chan struct{})
	go func() {
		n.background.Wait()
		n.leading.Lock()
		defer n.leading.Unlock()
		close(done)
	}()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("wait for the end of background work: %w", ctx.Err())
	}
}

// stop closes what is open: HTTP, cluster, store, directory. When the time is
// over it leaves the files to the end of the process, or to another stop: entries
// may still be applied, and the log has everything.
func (n *Node) stop(ctx context.Context) error {
	n.once.Do(func() { close(n.stopping) })
	defer n.flushLog()
	if err := n.closeInOrder(ctx); err != nil {
		return err
	}
	n.logger.Info("stopped")
	return nil
}

// closeInOrder ends all that works on the files, and then closes them.
func (n *Node) closeInOrder(ctx context.Context) error {
	var failures []error
	if n.server != nil {
		failures = append(failures, n.server.stop(ctx))
	}
	if n.unserved != nil {
		n.unserved()
	}
	if n.cluster != nil {
		n.snaps.Stop()
		failures = append(failures, n.cluster.Close(ctx))
	}
	failures = append(failures, n.awaitBackground(ctx))
	if err := errors.Join(failures...); err != nil && ctx.Err() != nil {
		return err
	}
	if n.db != nil {
		failures = append(failures, n.db.Close())
	}
	if n.dir != nil {
		failures = append(failures, n.dir.Close())
	}
	return errors.Join(failures...)
}

// untilStopping returns a context that also ends when the node begins to stop.
func (n *Node) untilStopping(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		select {
		case <-n.stopping:
			cancel()
		case <-ctx.Done():
		}
	}()
	return ctx, cancel
}

// beside runs work in the background, with a context that ends when the node stops. A node that is stopping begins none.
func (n *Node) beside(work func(context.Context)) {
	if !n.running() {
		return
	}
	n.background.Go(func() {
		ctx, cancel := n.untilStopping(context.Background())
		defer cancel()
		work(ctx)
	})
}
