package offline

import (
	"cmp"
	"context"
	"encoding/hex"
	"fmt"

	"coffer/cluster"
	"coffer/ledgerchain"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store"
)

// run asks who may have more, replays the whole log, records the new membership and drops the log. Each
// step is durable before the next; the last one alone makes the node another.
func (r *recovery) run(ctx context.Context, done *Recovered) error {
	if err := r.before(done); err != nil {
		return err
	}
	if err := r.ask(ctx, done); err != nil || r.flags.DryRun {
		return err
	}
	if r.store != nil {
		// The note tells a run after a crash that the claim in the store is this node's.
		if err := r.noteEpoch(done); err != nil {
			return err
		}
		if err := r.shutOut(ctx, done); err != nil {
			return err
		}
	}
	if r.isBehindStore() {
		return r.installReplay(ctx, done)
	}
	bar := display.NewProgressBar(r.flags.Terminal)
	commands, err := r.log.Replay(ctx, r.machine, func(replayed, all uint64) { bar.Show("replay", replayed, all) })
	bar.Clear()
	if err == nil {
		err = r.failure(nil)
	}
	if err != nil {
		return err
	}
	return r.record(done, commands)
}

// before describes the node as it is and makes sure that it has lost a quorum.
func (r *recovery) before(done *Recovered) (err error) {
	v := r.db.Latest()
	defer v.Close()
	applied, id := v.Applied(), r.dir.Identity
	if done.Before, err = recoveryCandidate(r.dir.Path, id, v, r.log.Summary()); err != nil {
		return err
	}
	members, err := NewestMembers(applied, r.log.Summary())
	if err != nil {
		return err
	}
	r.members = members.Members
	done.Epoch = done.Before.Epoch + 1
	done.isAfterRollback = r.flags.afterRollback()
	otherVoters := 0
	for _, m := range members.Members {
		if m.Voter && m.ID != id.NodeID {
			otherVoters++
		}
		if m.ID == id.NodeID {
			done.Address = m.Address
			continue
		}
		done.Lost = append(done.Lost, m.ID)
	}
	if r.flags.Advertise != "" {
		done.Address = r.flags.Advertise
	}
	switch {
	case otherVoters == 0 && done.Address != "" && !done.isAfterRollback:
		return exit.Refused("node %s is the only voting node of its cluster, so it has lost no quorum and needs no recovery; just start it", id.NodeID)
	case done.Address == "":
		return exit.Refused("the cluster has no address on record for node %s: give --cluster-addr", id.NodeID)
	}
	return nil
}

// record makes the state that of a sole voter in a new epoch, then drops the log.
func (r *recovery) record(done *Recovered, commands uint64) error {
	held := r.log.Summary()
	v := r.db.Latest()
	applied, ledgerEnd := v.Applied(), ledgerchain.Size(v)
	v.Close()
	applied.Index, applied.Term = held.LastIndex, held.LastTerm
	done.Commands = commands
	if held.LastIndex > done.Before.Applied {
		done.From, done.To = done.Before.Applied+1, held.LastIndex
	}
	if ledgerEnd > done.Before.LedgerEnd {
		done.LedgerFrom, done.LedgerTo = done.Before.LedgerEnd+1, ledgerEnd
	}
	applied, err := r.beginEpoch(done, applied)
	if err != nil {
		return err
	}
	if err := r.persist(applied); err != nil {
		return err
	}
	log := r.log
	r.log = nil
	return log.Finish(cluster.State{Index: applied.Index, Term: applied.Term, Installed: true})
}

// beginEpoch returns the record of a sole voter in the next epoch, and leaves the notes for its first start.
func (r *recovery) beginEpoch(done *Recovered, applied store.Applied) (store.Applied, error) {
	applied.Epoch = done.Epoch
	applied.Membership, applied.MembershipIndex = cluster.SoleVoter(r.dir.Identity.NodeID, done.Address), applied.Index
	applied.Installed = true
	done.Digest = hex.EncodeToString(applied.Digest[:])
	if done.isAfterRollback && r.store != nil && r.store.replay != nil { // The operator has seen what the store has.
		return applied, r.noteEpoch(done)
	}
	err := r.dir.WriteJSON(datadir.RecoveryFile, datadir.Recovery{Epoch: done.Before.Epoch, Index: applied.Index, Term: applied.Term})
	if err != nil {
		return applied, err
	}
	return applied, r.noteEpoch(done)
}

// noteEpoch may come first, because the note counts only once the state is in its epoch.
func (r *recovery) noteEpoch(done *Recovered) error {
	r.dir.Identity.Epoch = &datadir.EpochNote{Number: done.Epoch, Reason: done.reason(), Salvaged: r.dir.Identity.IsSalvaged()}
	return r.dir.Save()
}

// persist writes the new record into state.db. It may be of the very entry that
// the file holds already, so its index does not tell when it is there.
func (r *recovery) persist(applied store.Applied) error {
	r.db.Commit(applied)
	for {
		if err := r.db.Flush(); err != nil {
			return r.failure(err)
		}
		held, err := r.db.DurableApplied()
		if err != nil {
			return r.failure(err)
		}
		if held.Epoch == applied.Epoch && held.Index == applied.Index {
			return nil
		}
		select {
		case <-r.flushed:
		case err := <-r.failed:
			return err
		}
	}
}

// failure is what went wrong in the background, else the error itself.
func (r *recovery) failure(err error) error {
	select {
	case cause := <-r.failed:
		return cause
	default:
		return err
	}
}

// reason is what the permanent record says.
func (d *Recovered) reason() string {
	if d.isAfterRollback {
		return fmt.Sprintf("nodes were rolled back; recovered at entry %d", cmp.Or(d.StoreTo, d.Before.LastIndex))
	}
	if d.StoreTo != 0 {
		return fmt.Sprintf("quorum lost; recovered at entry %d, the last one in the offsite store", d.StoreTo)
	}
	if d.To == 0 {
		return fmt.Sprintf("quorum lost; recovered at entry %d of term %d, all of it proven", d.Before.LastIndex, d.Before.LastTerm)
	}
	return fmt.Sprintf("quorum lost; entries %d to %d became committed without proof", d.From, d.To)
}
