package setup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"time"

	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/listen"
	"coffer/node/membership"
	"coffer/node/pki"
)

// joinPause is the time between two tries to join.
const joinPause = 500 * time.Millisecond

// Start is what the configuration says of a node that is starting.
type Start struct {
	DataDir           string
	Listen, Advertise string // the addresses of the cluster port
	Secrets           keystore.Secrets
	Logger            *slog.Logger
}

// Prepare comes before a node opens its data directory, and makes sure that the node founds no bank. If the directory
// is empty and the folder has a token, it joins, and waits for the founder for as long as the context lasts.
func (f *Folder) Prepare(ctx context.Context, s Start) error {
	id, err := datadir.ReadIdentity(s.DataDir)
	switch {
	case err == nil:
		return f.CheckDirectory(s.DataDir, id)
	case !errors.Is(err, fs.ErrNotExist):
		return err
	case hasData(s.DataDir):
		return nil // Opening it refuses, and says what it holds.
	case f.IsRecovery():
		return exit.Refused("%s holds no node data, and the recovery folder cannot initialize a new cluster. If the directory had data before, check that its volume is mounted. "+
			"Otherwise restore first: coffer backup restore URL --take-over --config %s --data-dir %[1]s", s.DataDir, f.path(EnvironmentFile))
	}
	err = f.checkMachine(ctx, s.Listen)
	switch {
	case err != nil:
		return err
	case f.isFounder():
		return f.refuseToFound(s.DataDir)
	}
	return f.join(ctx, s)
}

func (f *Folder) refuseToFound(dataDir string) error {
	d := datadir.DataDir{Path: dataDir}
	note, wasFounded := f.readFounding()
	if wasFounded && !d.Has(datadir.AttemptFile) {
		return exit.Refused("%s holds no node data, although this configuration bundle has already initialized the cluster %v. %s", dataDir, note, adviceOnLoss)
	}
	return exit.Refused("%s holds no node data, and only coffer init initializes a cluster. If this node has run before, check --data-dir and that its volume is mounted. "+
		"If the installation is new, run: coffer init --config %s --data-dir %[1]s", dataDir, f.path(EnvironmentFile))
}

func (f *Folder) join(ctx context.Context, s Start) error {
	if s.Advertise == "" {
		return exit.Usage{Err: fmt.Errorf("node %s needs COFFER_CLUSTER_ADDR to join its cluster: set it to the address on which the node listens for the other nodes", f.Node)}
	}
	err := listen.Try(ctx, s.Listen)
	if err != nil { // Joining would remove a node that this one replaces, and that still runs here.
		return fmt.Errorf("--cluster-addr: %w; if another node runs there, stop it first", err)
	}
	secret, err := f.secret(tokenFile)
	if err != nil {
		return err
	}
	d, err := datadir.EmptyDataDir(s.DataDir, f.Node)
	if err != nil {
		return err
	}
	d.Identity.Setup = f.ID
	err = f.joinWhenReachable(ctx, d, s, secret)
	switch {
	case membership.IsTokenSpent(err):
		err = exit.Refused("%s holds no node data, and the join token of node %s is no longer valid: "+
			"that node has joined before or was removed, or the token was revoked or not approved. %s", s.DataDir, f.Node, adviceOnLoss)
		return errors.Join(err, d.Clear(), d.ForgetAttempt(), d.Leave())
	case errors.Is(err, pki.ErrOtherAuthority):
		err = exit.Refused("the node at %s belongs to a different cluster than the configuration bundle %s. Check that both machines have bundles that one coffer setup command wrote together. "+
			"After a site failover or a change of the cluster's certificate authority, this machine needs a new bundle: "+
			"run coffer cluster add NAME=HOST:PORT --recovery DIR on a running node", f.Nodes[0].Address, f.dir)
	}
	return errors.Join(err, d.Close())
}

// joinWhenReachable repeats what may still succeed, and logs each new reason for waiting.
func (f *Folder) joinWhenReachable(ctx context.Context, d *datadir.DataDir, s Start, secret []byte) error {
	joiner := membership.Joiner{Advertise: s.Advertise, Secrets: s.Secrets}
	err := membership.BeginAttempt(d) // From it, coffer status knows that the node is still joining.
	if err != nil {
		return err
	}
	told := map[string]bool{}
	for {
		err = f.askAll(ctx, d, joiner, secret)
		if err == nil {
			s.Logger.Info("joined the cluster", "node", f.Node, "cluster", d.Identity.ClusterID)
			return nil
		}
		if isFinal(err) {
			return err
		}
		const maxTold = 10 // A reason may hold the port of its try.
		if !told[err.Error()] && len(told) < maxTold && ctx.Err() == nil {
			told[err.Error()] = true
			s.Logger.Warn(f.waitingText(), "first", f.Nodes[0].ID, "address", f.Nodes[0].Address, "err", err)
		}
		select {
		case <-time.After(joinPause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (f *Folder) waitingText() string {
	if f.IsAdded {
		return "waiting to join the cluster"
	}
	return "waiting to join the cluster, which needs coffer init and coffer serve on its first node"
}

// isFinal reports whether a failure to join needs a person.
func isFinal(err error) bool {
	_, isOfDisk := errors.AsType[*fs.PathError](err)
	return isOfDisk || membership.IsTokenSpent(err) || errors.Is(err, pki.ErrOtherAuthority) || errors.Is(err, membership.ErrOtherSecrets)
}

// askAll asks the founder, and then the others, which can tell a node without its volume that it has joined before.
// Unless one of them decides, it returns the founder's answer.
func (f *Folder) askAll(ctx context.Context, d *datadir.DataDir, j membership.Joiner, secret []byte) error {
	first := f.ask(ctx, d, j, f.Nodes[0].Address, secret)
	if first == nil || isFinal(first) {
		return first
	}
	for _, n := range f.Nodes[1:] {
		if n.ID == f.Node {
			continue
		}
		err := f.ask(ctx, d, j, n.Address, secret)
		if err == nil || membership.IsTokenSpent(err) || errors.Is(err, membership.ErrOtherSecrets) {
			return err
		}
	}
	return first
}

func (f *Folder) ask(ctx context.Context, d *datadir.DataDir, j membership.Joiner, peer string, secret []byte) (err error) {
	looking, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	j.Peer = peer
	j.Token, err = pki.TokenFor(looking, peer, f.Authority, secret)
	if err != nil {
		return err
	}
	return membership.Join(ctx, d, j)
}
