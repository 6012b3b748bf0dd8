package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"time"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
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

// initAs makes a node with a name of its own.
func initAs(f InitFlags, nodeID string) (datadir.Identity, error) {
	if f.LedgerID != "" && !ledgerName.MatchString(f.LedgerID) {
		return datadir.Identity{}, exit.Usage{Err: fmt.Errorf("the name %q: 1 to 200 printable characters without space and +", f.LedgerID)}
	}
	if err := pki.CheckNoStrayCredentials(f.DataDir); err != nil {
		return datadir.Identity{}, err
	}
	d, err := datadir.OpenDataDir(f.DataDir, f.LedgerID)
	if err != nil {
		return datadir.Identity{}, err
	}
	if datadir.IsRehearsal(d.Identity.ClusterID) {
		return d.Identity, errors.Join(exit.Refused("%s is a rehearsal, which takes no peers", f.DataDir), d.Close())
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
	f.NodeID = d.Identity.NodeID
	err = join(d, ctx, f, token)
	var refusal *exit.RefusedError
	if errors.As(err, &refusal) {
		return d.Identity, errors.Join(err, d.Clear(), d.Leave())
	}
	return d.Identity, errors.Join(err, d.Close())
}

func join(d *datadir.DataDir, ctx context.Context, f JoinFlags, token cluster.Token) error {
	key, err := cluster.NewKey()
	if err != nil {
		return err
	}
	encoded, err := cluster.EncodeKey(key)
	if err != nil {
		return err
	}
	reply, err := cluster.Join(ctx, token, f.Peer, f.NodeID, f.Advertise, key)
	switch {
	case errors.Is(err, cluster.ErrJoinRefused):
		return exit.Refused("%v", err)
	case err != nil:
		return fmt.Errorf("%w: %w; --peer must be the --cluster-addr of a running member, not the address of its API", exit.ErrUnreachable, err)
	}
	var shared keystore.JoinSecrets
	if err := json.Unmarshal(reply.Extra, &shared); err != nil {
		return fmt.Errorf("read the reply of %s: %w", f.Peer, err)
	}
	if err := f.Secrets.Fit(shared); err != nil {
		return fmt.Errorf("%w. The token is used up, and the cluster lists this node: run coffer cluster remove %s on a voter, "+
			"then join with the cluster's secrets, a new token and another node id", err, f.NodeID)
	}
	if err := keystore.KeepSecrets(d, shared); err != nil {
		return err
	}
	files := pki.CredentialFiles{Authority: reply.Authority, Key: encoded, Certificate: reply.Certificate}
	if err := files.Check(token); err != nil {
		return fmt.Errorf("the reply of %s: %w", f.Peer, err)
	}
	if err := pki.SaveCredentials(d, files); err != nil {
		return err
	}
	// Last: with it, the directory is a node's.
	d.Identity = datadir.Identity{NodeID: f.NodeID, ClusterID: token.ClusterID, LedgerID: shared.LedgerID, Joined: true}
	return d.Finish()
}
