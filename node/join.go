package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/membership"
	"coffer/node/pki"
)

// InitFlags are those of `coffer init`.
type InitFlags struct {
	DataDir  string
	LedgerID string // name of the ledger for good; made up when empty
}

// Init makes the directory of the first node of a cluster, or lets a stopped
// sole node take peers: it makes the authority that signs node certificates.
func Init(f InitFlags) (datadir.Identity, error) { return initAs(f, "") }

// CheckLedgerID refuses a name that no hash chain can have. It takes an empty one, for which a name is made up.
func CheckLedgerID(name string) error {
	if name != "" && !ledgerName.MatchString(name) {
		return fmt.Errorf("the cluster name %q is not valid: use 1 to 200 printable ASCII characters, without spaces or +", name)
	}
	return nil
}

// initAs makes a node with a name of its own.
func initAs(f InitFlags, nodeID string) (datadir.Identity, error) {
	if err := CheckLedgerID(f.LedgerID); err != nil {
		return datadir.Identity{}, exit.Usage{Err: err}
	}
	if err := pki.CheckNoStrayCredentials(f.DataDir); err != nil {
		return datadir.Identity{}, err
	}
	d, err := datadir.OpenDataDir(f.DataDir, f.LedgerID)
	if err != nil {
		return datadir.Identity{}, err
	}
	if datadir.IsRehearsal(d.Identity.ClusterID) {
		return d.Identity, errors.Join(exit.Refused("%s holds a test restore, which cannot be part of a cluster; for a real cluster, restore the original backup with --take-over", f.DataDir), d.Close())
	}
	if nodeID != "" && !d.Identity.Started {
		d.Identity.NodeID = nodeID
		if err := d.Save(); err != nil {
			return datadir.Identity{}, errors.Join(err, d.Close())
		}
	}
	if pki.HasCredentials(d) {
		return d.Identity, errors.Join(exit.Refused("%s %v", f.DataDir, pki.ErrMember), d.Close())
	}
	files, err := pki.NewAuthority(d.Identity, time.Now())
	if err == nil {
		err = pki.SaveCredentials(d, files)
	}
	err = errors.Join(err, d.Close())
	return d.Identity, err
}

// JoinFlags are those of `coffer join`.
type JoinFlags struct {
	DataDir   string
	Token     string
	Peer      string // host:port of a member's cluster port
	Advertise string // host:port under which the members reach this node's
	NodeID    string // made up when empty
	Secrets   keystore.Secrets
}

// Join makes the directory of a further node. It asks a member to admit it; the
// node enters without a vote once it is started.
func Join(ctx context.Context, f JoinFlags) (datadir.Identity, error) {
	token, err := cluster.ParseToken(f.Token)
	if err != nil {
		return datadir.Identity{}, exit.Usage{Err: fmt.Errorf("--token: %w", err)}
	}
	if _, _, err := net.SplitHostPort(f.Advertise); err != nil {
		return datadir.Identity{}, exit.Usage{Err: fmt.Errorf("--cluster-addr %q is not HOST:PORT", f.Advertise)}
	}
	d, err := datadir.EmptyDataDir(f.DataDir, f.NodeID)
	if err != nil {
		return datadir.Identity{}, err
	}
	hasTried := d.Has(datadir.AttemptFile)
	err = membership.Join(ctx, d, membership.Joiner{Token: token, Peer: f.Peer, Advertise: f.Advertise, Secrets: f.Secrets})
	if errors.Is(err, exit.ErrUnreachable) {
		err = fmt.Errorf("%w; --peer must be the --cluster-addr of a running node of the cluster, not the address of its API", err)
	}
	_, isRefused := errors.AsType[*exit.RefusedError](err)
	mayHoldToken := membership.IsUndecided(err) || hasTried && !membership.IsTokenSpent(err)
	if isRefused && !mayHoldToken {
		return d.Identity, errors.Join(err, d.Clear(), d.ForgetAttempt(), d.Leave())
	}
	return d.Identity, errors.Join(err, d.Close())
}
