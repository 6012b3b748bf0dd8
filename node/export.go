package node

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/snapshot/audit"
	"coffer/store"
)

const (
	maxExports       = 2               // at a time through one listener: each holds all balances
	cosignedPatience = 8 * time.Second // less than a request has
	cosignedPause    = 20 * time.Millisecond
)

// exporter writes snapshots that hold every write answered before, on any node.
func (n *Node) exporter() api.Exporter {
	running := make(chan struct{}, maxExports)
	return func(ctx context.Context, options api.ExportOptions, to io.Writer) error {
		select {
		case running <- struct{}{}:
			defer func() { <-running }()
		case <-ctx.Done():
			return fmt.Errorf("%w: too many other exports are running; try again when one has finished", api.ErrNotApplied)
		}
		size, err := n.publishNow(ctx)
		if err != nil {
			return err
		}
		export, err := n.awaitExport(ctx, size, options.Witnesses)
		if err != nil {
			return err
		}
		return export.WriteArchive(to)
	}
}

func noSnapshot(reason string) error { return api.ErrUnsigned.With(fsm.Text("reason", reason)) }

// publishNow sees to it that a checkpoint covers the newest state, whose size it returns.
func (n *Node) publishNow(ctx context.Context) (size uint64, err error) {
	var signed checkpoint.Publication
	var due bool
	err = n.Read(ctx, fsm.Linearizable, func(v *store.View) (err error) {
		_, published := checkpoint.Latest(v)
		size, due = ledgerchain.Size(v), !published || checkpoint.Due(v)
		if signed, err = n.keys.SignCheckpoint(v, ledgerchain.StoredTiles{State: v}); err != nil {
			return noSnapshot(err.Error())
		}
		return nil
	})
	if err != nil || !due {
		return size, err
	}
	_, err = checkpoint.Publish.Submit(n.self(ctx), n, signed)
	if refusal, ok := fsm.AsRejection(err); ok && refusal.Kind != fsm.Unavailable {
		return 0, noSnapshot(refusal.Code)
	}
	return size, err
}

// awaitExport waits until enough witnesses have cosigned a checkpoint of at least a size.
func (n *Node) awaitExport(ctx context.Context, size uint64, witnesses int) (export *audit.Export, err error) {
	for began := time.Now(); ; time.Sleep(cosignedPause) {
		err = n.Read(ctx, fsm.Linearizable, func(v *store.View) (err error) {
			switch signed, ok := checkpoint.Cosigned(v, size, witnesses); {
			case ok:
				export, err = n.exportOf(v, signed)
			case witnesses > len(settings.Witnesses.Of(v)) || time.Since(began) > cosignedPatience:
				err = noSnapshot(fmt.Sprintf("the newest entries are cosigned by fewer witnesses than the %d requested; try again later, or request fewer witnesses", witnesses))
			}
			return err
		})
		if export != nil || err != nil {
			return export, err
		}
	}
}

// exportOf takes from a view what later views would show otherwise.
func (n *Node) exportOf(v *store.View, signed checkpoint.Signed) (e *audit.Export, err error) {
	e = &audit.Export{
		Created: n.Now(), Term: v.Applied().Term, Index: v.Index(), Signed: signed.Note,
		Checkpoint: ledgerchain.Checkpoint{Origin: signed.Origin, Size: signed.Size, Root: signed.Root},
		Balances:   ledger.Balances(v), BalancesAt: ledgerchain.Size(v), Rows: n.visitRows,
		Stated: book.Stated(v), RecordsErasures: true,
	}
	if e.Signer, err = n.keys.SnapshotSigner(v); err != nil {
		return nil, noSnapshot(err.Error())
	}
	if _, isSealed := ledger.LatestSeal(v); !isSealed {
		_, _ = rand.Read(e.Stated.SealKey[:]) // It never fails.
	}
	e.LedgerID, err = ledgerchain.LedgerID(v)
	return e, err
}

func (n *Node) visitRows(from, to uint64, visit func(ledgerchain.Row)) error {
	select {
	case <-n.stopping:
		return errors.New("the export was interrupted because the node is shutting down; try again when the node is back")
	default:
	}
	return n.Read(context.Background(), fsm.Stale, func(v *store.View) error {
		for index := from; index < to; index++ {
			visit(ledgerchain.RowAt(v, index))
		}
		return nil
	})
}
