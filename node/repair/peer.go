package repair

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/store"
)

// membersFile has the membership, so that a node finds its peers without a state and without a log.
const membersFile = "members.json"

func otherVoters(dir *datadir.DataDir, inLog cluster.Membership) []cluster.Member {
	newest := readJSON[cluster.Membership](dir, membersFile)
	if inLog.Index > newest.Index {
		newest = inLog
	}
	return votersBeside(dir.Identity.NodeID, newest)
}

func votersBeside(id string, m cluster.Membership) []cluster.Member {
	return slices.DeleteFunc(slices.Clone(m.Members), func(m cluster.Member) bool { return !m.Voter || m.ID == id })
}

// losesLog reports whether a copy has to stand in for the log too.
func (r *repair) losesLog() bool { return r.log.Broken != nil || r.log.LastDamaged > 0 }

// copyFromPeer asks each other voter once.
func (r *repair) copyFromPeer(ctx context.Context) (source string, err error) {
	var failures []error
	for _, voter := range r.voters {
		for _, address := range append([]string{voter.Address}, r.Addresses...) {
			voter.Address = address
			err := r.copyFrom(ctx, voter)
			if err == nil || errors.Is(err, exit.ErrDiskFull) {
				return "node " + voter.ID, err
			}
			failures = append(failures, fmt.Errorf("could not copy the state from node %s: %w", voter.ID, err))
		}
	}
	return "", errors.Join(failures...)
}

func (r *repair) copyFrom(ctx context.Context, donor cluster.Member) error {
	aside, err := r.newAside()
	if err != nil {
		return err
	}
	// With an empty log, only the lost state knew how far this node had come.
	request := cluster.StateRequest{Fresh: true}
	if !r.losesLog() && r.log.First > 0 {
		request = cluster.StateRequest{MinIndex: r.log.First - 1}
	}
	term := r.log.Term
	err = cluster.FetchState(ctx, r.Port, donor, request, func(d cluster.Donation, stream io.Reader) error {
		term = max(term, d.Term)
		return r.load(ctx, stream, d.Bytes, aside)
	})
	if err == nil {
		err = errors.Join(r.markInstalled(aside), NoteCopied(r.Dir))
	}
	if err != nil {
		return err
	}
	if r.losesLog() {
		return r.installWithoutLog(aside, term)
	}
	return r.installBelowLog(aside, term)
}

// installBelowLog keeps the vote, and every entry that follows the copy.
func (r *repair) installBelowLog(aside string, term uint64) error {
	err := cluster.RaiseTerm(r.files(store.Applied{}), term)
	if err == nil {
		err = r.checkFits(aside)
	}
	if err != nil {
		return err
	}
	return r.install(aside)
}

// installWithoutLog replaces the state first, because it holds what the old log has promised.
func (r *repair) installWithoutLog(aside string, term uint64) error {
	r.damage.LosesLog = true
	err := r.Dir.WriteJSON(datadir.DamageFile, r.damage)
	if err == nil {
		err = r.install(aside)
	}
	if err == nil {
		err = r.Dir.Remove(datadir.LogFile + evidenceSuffix)
	}
	if err != nil {
		return err
	}
	// A directory without a log is refused, so the old one keeps its name until the new one takes it.
	path := r.Dir.File(datadir.LogFile)
	err = os.Link(path, path+evidenceSuffix)
	if err != nil {
		r.Logger.Warn("the damaged log is not kept", "err", err)
	}
	return cluster.ReplaceLog(r.files(store.Applied{}), term)
}
