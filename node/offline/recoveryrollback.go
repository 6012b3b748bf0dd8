package offline

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/history"
	"coffer/node/offsite/replay"
)

// After a rollback, the copies of a cluster may have different histories. So a recovery cannot go by indexes and terms, as
// it does after a lost quorum. It compares the copies, keeps one history, and lists what the others have beside it.

// afterRollback reports whether the operator has chosen between histories.
func (f *RecoverFlags) afterRollback() bool { return f.UseNewest || f.AcceptLoss }

// lostHistory returns the reason of the alarm that says that this node's history is the rolled-back one.
func (r *recovery) lostHistory() (reason string, isLost bool) {
	v := r.db.Latest()
	defer v.Close()
	alarm, isLost := fsm.LostHistory(v)
	return alarm.Reason, isLost
}

// chooseHistory is ask for a recovery after a rollback. It changes nothing.
func (r *recovery) chooseHistory(ctx context.Context, done *Recovered) error {
	if r.isRecovered(&done.Before) {
		return exit.Refused("node %s was already recovered or restored, and has not run since. Start the node", done.Before.NodeID)
	}
	answers := r.askPeers(ctx, done, r.members)
	err := r.askStore(ctx, done)
	if err == nil && r.store != nil {
		err = r.loadStore(ctx, done)
	}
	if err != nil {
		return err
	}
	hasMore, isForked := r.compareWithStore()
	reason, isRolledBack := r.lostHistory()
	isProvenNewest := !isRolledBack && isForked && r.dir.Has(datadir.ForkFile)
	r.takesStore = r.flags.UseNewest && (hasMore || isForked) && !isProvenNewest
	if r.flags.UseNewest && isRolledBack && !r.takesStore {
		return exit.Refused("this node does not have the newest data, and could not get that data from an offsite store. The node's alarm says that %s. "+
			"Run this command on the node that the alarm names, or give those writes up with --accept-loss and without --use-newest", reason)
	}
	r.hasProof = isRolledBack || isForked || r.dir.Has(datadir.ForkFile) || slices.ContainsFunc(answers, saysHistoryIsLost)
	err = r.checkPeers(done, answers)
	if err == nil && r.takesStore {
		err = r.askLaterMembers(ctx, done)
	}
	if err != nil {
		return err
	}
	r.listLosses(ctx, done, answers)
	switch {
	case r.flags.AcceptLoss || r.flags.DryRun:
	case len(done.Losses) > 0:
		return exit.Refused("the acknowledged writes listed above would be lost, because they are not in the data that this recovery keeps. Nothing has changed. " +
			"Add --accept-loss to give them up, or run this command on the node whose writes you want to keep")
	case r.isCopyUnasked:
		return exit.Refused("a node or offsite store that could not be asked may hold acknowledged writes, which would be lost. Nothing has changed. " +
			"Start the nodes or fix the offsite store named above, or add --accept-loss to continue without them")
	}
	return ctx.Err()
}

// isRecovered reports whether the node is in an epoch that has not begun yet. A second recovery would list no losses.
func (r *recovery) isRecovered(own *RecoveryCandidate) bool {
	v := r.db.Latest()
	defer v.Close()
	note := r.dir.Identity.Epoch
	return note != nil && note.Number == own.Epoch && v.Applied().Installed && own.LastIndex == own.Applied && len(r.members) == 1
}

func saysHistoryIsLost(a peerAnswer) bool {
	return slices.ContainsFunc(a.status.Alarms, func(text string) bool {
		kind, about, _ := strings.Cut(text, " ")
		alarm := fsm.Alarm{Kind: kind, Node: about}
		return alarm.IsAboutLostHistory()
	})
}

// loadStore replays the store from its own base, because this node's state may not lead to the store's log.
func (r *recovery) loadStore(ctx context.Context, done *Recovered) (err error) {
	s := r.store
	dir := r.dir.File(datadir.RepairDir)
	options := s.replayOptions(ctx, dir)
	err = errors.Join(os.RemoveAll(dir), datadir.MakeDir(options.Scratch))
	if err == nil {
		s.replay, err = replay.Open(options)
	}
	if err == nil {
		err = r.replayStore(ctx)
	}
	switch {
	case err == nil || ctx.Err() != nil:
		return err
	case r.flags.UseNewest:
		return exit.Refused("the log in the offsite store %s cannot be replayed: %v. Fix that and run this command again, or skip the offsite store with --ignore-store", s.store.Location, err)
	}
	r.noteUnasked(done, "the offsite store for its writes", err)
	if s.replay != nil {
		err = s.replay.Close()
		s.replay = nil
		return err
	}
	return nil
}

// compareWithStore reports whether the store has entries beyond this node's log, and whether it has another history.
func (r *recovery) compareWithStore() (hasMore, isForked bool) {
	if r.store == nil || r.store.replay == nil {
		return false, false
	}
	own, stored := r.db.Latest(), r.store.replay.DB().Latest()
	hasMore = stored.Index() > r.log.Summary().LastIndex
	isForked = fsm.Forked(own, stored)
	own.Close()
	stored.Close()
	onlyOwn, onlyStored, _ := history.Compare(history.CopyOf(r.db), history.CopyOf(r.store.replay.DB())) // listLosses reports an error.
	return hasMore, isForked || onlyOwn.Count > 0 && onlyStored.Count > 0
}

// listLosses compares the history that is kept with each other copy, and says what only one of the two has.
func (r *recovery) listLosses(ctx context.Context, done *Recovered, answers []peerAnswer) {
	type copyOf struct {
		holder string
		read   history.Copy
	}
	copies := []copyOf{{"this node", history.CopyOf(r.db)}}
	if r.store != nil && r.store.replay != nil {
		copies = append(copies, copyOf{"the offsite store", history.CopyOf(r.store.replay.DB())})
	}
	if r.takesStore {
		slices.Reverse(copies)
	}
	for _, a := range answers {
		copies = append(copies, copyOf{"node " + a.ID, r.copyOfPeer(ctx, a.Member)})
	}
	kept := copies[0]
	r.say("The cluster continues with the data of %s.", kept.holder)
	var saved history.Surplus
	for _, other := range copies[1:] {
		onlyKept, lost, err := history.Compare(kept.read, other.read)
		if err != nil {
			r.noteUnasked(done, other.holder+" for its writes", err)
			continue
		}
		if onlyKept.Count > saved.Count {
			saved = onlyKept
			saved.Holder = other.holder
		}
		isListed := slices.ContainsFunc(done.Losses, func(s history.Surplus) bool { return slices.Equal(s.Entries, lost.Entries) })
		if lost.Count > 0 && !isListed {
			lost.Holder = other.holder
			done.Losses = append(done.Losses, lost)
		}
	}
	if saved.Count > 0 {
		r.sayEntries(fmt.Sprintf("These writes are kept. They are missing from the data of %s:", saved.Holder), saved)
	}
	for _, lost := range done.Losses {
		r.sayEntries(fmt.Sprintf("These writes will be lost. They are in the data of %s, but not in the data that is kept:", lost.Holder), lost)
	}
	if len(done.Losses) == 0 {
		r.say("The recovery loses no transaction, payout or payout file, as far as the other nodes and the offsite store could be checked.")
	}
	r.say("Other kinds of writes, such as new holds, accounts, keys and passwords, were not compared, and may be lost without being listed here.")
	if slices.ContainsFunc(done.Losses, hasBankFile) {
		r.say("The bank may already have received the payout files listed above. So that no payout is paid twice, record each file that was sent with coffer payment resume.")
	}
}

func hasBankFile(s history.Surplus) bool {
	return slices.ContainsFunc(s.Entries, func(e history.Entry) bool { return e.Kind == history.KindFile })
}

func (r *recovery) copyOfPeer(ctx context.Context, m cluster.Member) history.Copy {
	return func(q history.Question) (page history.Page, err error) {
		ctx, cancel := context.WithTimeout(ctx, peersTimeout)
		defer cancel()
		err = cluster.AskHistory(ctx, r.port, m, q, &page)
		return page, err
	}
}

// entriesShown is how many entries of one list a terminal gets. A dry run shows all that are listed.
const entriesShown = 20

func (r *recovery) sayEntries(heading string, s history.Surplus) {
	shown := s.Entries
	if !r.flags.DryRun {
		shown = shown[:min(len(shown), entriesShown)]
	}
	r.say("%s", heading)
	for _, e := range shown {
		r.say("  %s", e)
	}
	if more := s.Count - uint64(len(shown)); more > 0 {
		r.say("  and %d more. To list up to %d writes, add --dry-run.", more, history.MaxListed)
	}
}

// keepAbandonedState gives the state that the store's will replace a second name, because it may have acknowledged writes.
func (r *recovery) keepAbandonedState() error {
	path := r.dir.File(datadir.AbandonedStateFile)
	for number := 2; ; number++ {
		err := os.Link(r.dir.File(datadir.StateFile), path)
		if !errors.Is(err, os.ErrExist) {
			return err
		}
		path = fmt.Sprint(r.dir.File(datadir.AbandonedStateFile), ".", number)
	}
}
