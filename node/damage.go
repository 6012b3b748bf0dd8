package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/node/offsite"
	"coffer/node/pki"
	"coffer/node/repair"
	"coffer/store"
)

// damageOf reports whether an error proves that one of the node's files is wrong, and which kind of damage it is. A panic, a
// broken invariant or a failed write is no such proof.
func damageOf(err error) (kind datadir.DamageKind, isDamage bool) {
	switch {
	case errors.Is(err, repair.ErrOutvoted):
		return datadir.Outvoted, true
	case errors.Is(err, store.ErrDamaged):
		return datadir.DamagedState, true
	case errors.Is(err, cluster.ErrLogDamaged), cluster.IsDamage(err):
		return datadir.DamagedLog, true
	}
	return "", false
}

// markDamage writes the damage file if cause proves damage, so that the next start runs a repair. It reports whether it has
// written the file. An existing file is kept, because later errors are consequences of the first.
func (n *Node) markDamage(cause error) bool {
	n.marking.Lock()
	defer n.marking.Unlock()
	kind, isDamage := damageOf(cause)
	if !isDamage || n.dir == nil || n.dir.Has(datadir.DamageFile) {
		return false
	}
	err := n.dir.WriteJSON(datadir.DamageFile, datadir.Damage{Kind: kind, Cause: cause.Error(), Found: time.Now()})
	if err != nil {
		n.logger.Error("the damage cannot be noted for the next start", "err", err)
	}
	return err == nil
}

// damaged stops the node at the first report of damage to its state, from whichever goroutine. Later reports are ignored.
func (n *Node) damaged(err error) { n.firstDamage.Do(func() { n.fatal(err) }) }

// repairFiles repairs the data directory if it is marked as damaged, and returns the source that was used. The caller sets
// only the options that an operator has given, and repairFiles fills in the rest from the configuration.
func (n *Node) repairFiles(ctx context.Context, o repair.Options) (source string, err error) {
	if n.dir.Identity.Started && !n.dir.Has(datadir.StateFile) {
		lost := fmt.Errorf("%w: %s has vanished", store.ErrDamaged, datadir.StateFile)
		n.markDamage(lost)
		if !n.dir.Has(datadir.DamageFile) {
			return "", exit.Refused("%v", lost)
		}
	}
	if o.ByOperator && n.dir.Identity.Started && !n.dir.Has(datadir.DamageFile) {
		err = repair.Find(n.dir)
		if err != nil && !n.markDamage(err) {
			return "", exit.Refused("%v", err)
		}
	}
	if !n.dir.Has(datadir.DamageFile) {
		return "", nil
	}
	if n.dir.Has(datadir.ForkFile) {
		return "", exit.Refused("the files of this node are damaged, but they are not repaired, because they hold committed entries that the cluster's leader lacks. "+
			"To save these entries, run coffer backup salvage FILE --data-dir %s. To discard them and allow the repair, remove %s", n.dir.Path, n.dir.File(datadir.ForkFile))
	}
	o.Dir = n.dir
	o.Salt = n.config.Secrets.Salt
	o.BackupKeys.Data = n.given
	o.Logger = n.logger
	o.Reserve = 4 * n.config.DiskReserve // With less free space, this node would raise no_space, which can stop all writes.
	o.Backups = append(o.Backups, n.config.Backups.Newest(n.dir.Identity, n.Now())...)
	if !n.gate.Rehearsal && n.config.Offsite.URL != "" {
		o.Offsite = func(ctx context.Context) (*offsite.Store, error) {
			return offsite.Open(ctx, n.config.Offsite.Address, n.given)
		}
	}
	if !n.gate.Rehearsal && pki.HasCredentials(n.dir) {
		o.Addresses = n.config.Peers
		o.Port.Dial = n.relay()
		o.Port.Credentials, err = peerCredentials(n.dir)
		if err != nil {
			return "", err
		}
	}
	return repair.Run(ctx, o)
}

// Repair repairs a stopped node at an operator's request. It tries the given backups in addition to the node's own sources,
// and returns the source that was used, or "" if the files are intact.
func Repair(ctx context.Context, c Config, backups, keys []string) (source string, err error) {
	_, err = datadir.ReadIdentity(c.DataDir)
	if errors.Is(err, os.ErrNotExist) {
		return "", exit.Refused("%s is not the data directory of a node; check --data-dir", c.DataDir)
	}
	c.Logger = slog.New(slog.DiscardHandler)
	n := newNode(c)
	defer func() { err = errors.Join(err, n.stop(context.WithoutCancel(ctx))) }()
	secrets := func() error { return readSecrets(ctx, n) }
	for _, step := range []func() error{n.openDir, secrets, n.setGate} {
		err = step()
		if err != nil {
			return "", err
		}
	}
	return n.repairFiles(ctx, repair.Options{Backups: backups, BackupKeys: envelope.Keys{Secrets: keys}, ByOperator: true})
}
