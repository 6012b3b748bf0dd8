package node

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offline"
	"coffer/node/pki"
	"coffer/snapshot"
	"coffer/store"
)

func (n *Node) noMember() error {
	return exit.Refused("%s is no member of a cluster: run coffer init or coffer join first, or omit --cluster-addr", n.config.DataDir)
}

// checkMayBeMember refuses a cluster address for a missing or empty directory. It does so before
// any file is made, because coffer join needs the directory empty.
func (n *Node) checkMayBeMember() error {
	if n.config.Cluster == "" {
		return nil
	}
	files, err := os.ReadDir(n.config.DataDir)
	files = slices.DeleteFunc(files, func(file os.DirEntry) bool { return file.Name() == datadir.VolumeDir })
	if errors.Is(err, os.ErrNotExist) || (err == nil && len(files) == 0) {
		return n.noMember()
	}
	return nil
}

// stream carries the connections between nodes. A node without credentials is
// the only one of its cluster, and so is a rehearsal, whatever credentials it was given.
func (n *Node) stream() (raft.StreamLayer, error) {
	switch {
	case n.gate.Check() != nil, !pki.HasCredentials(n.dir) && n.config.Cluster == "":
		return cluster.NoPeers(n.dir.Identity.NodeID), nil
	case !pki.HasCredentials(n.dir):
		return nil, n.noMember()
	case n.config.Cluster == "":
		return nil, exit.Refused("%s is a member of a cluster: give --cluster-addr", n.config.DataDir)
	}
	n.watchPeerCredentials()
	files, err := pki.ReadCredentials(n.dir)
	if err != nil {
		return nil, exit.Refused("the credentials do not hold: %v", err)
	}
	credentials, err := files.Credentials(time.Now())
	if err != nil {
		return nil, exit.Refused("the credentials do not hold: %v", err)
	}
	listener, err := net.Listen("tcp", n.config.Cluster)
	if err != nil {
		return nil, fmt.Errorf("--cluster-addr: %w (%s is in order for the next start)", err, n.config.DataDir)
	}
	port, err := cluster.Listen(cluster.PortConfig{
		Listener: listener, Advertise: n.config.Advertise, Credentials: credentials, Join: n.admit, Logger: n.logger,
		Dial: n.relay(),
	})
	if err != nil {
		return nil, errors.Join(err, listener.Close())
	}
	n.port = port
	return port, nil
}

// exchange is raft's snapshot store: states travel between peers, and into
// backups.
func (n *Node) exchange() (*snapshot.Virtual, error) {
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return nil, err
	}
	return snapshot.NewExchange(snapshot.Config{
		DB: n.db, Schema: schema, Stamp: n.dir.Identity.Stamp(), Dir: n.dir.File(datadir.SnapshotDir),
		Source: snapshot.Source{ClusterID: n.dir.Identity.ClusterID, Program: n.config.Version, Sums: offline.Sums}, Newest: fsm.NewestVersion, BackupRate: n.config.BackupRate,
		Logger: n.logger, Observe: n.metrics.exchange(),
	}), nil
}

// recorded is what state.db holds, in the words of the log.
func (n *Node) recorded() cluster.State {
	applied, err := n.db.DurableApplied()
	if err != nil {
		n.fatal(err)
	}
	return cluster.State{Index: applied.Index, Term: applied.Term, Installed: applied.Installed}
}

// removalRequest is the request that makes a removed id stay away, of the operator who
// wants it or of this node.
func (n *Node) removalRequest(nodeID string, by cluster.Requester) []byte {
	actor := n.actor()
	if by.Name != "" {
		actor = n.operatorOf(by)
	}
	return n.requestOf(actor, fsm.RemoveMember.Name, store.Encode(&fsm.Removal{Node: nodeID}))
}

// refusalRequest is the request that puts on record what a node without a vote has
// wanted of the membership.
func (n *Node) refusalRequest(what string, by cluster.Requester) []byte {
	actor := n.operatorOf(by)
	actor.NoVote = true
	return n.requestOf(actor, fsm.RecordAction.Name, store.Encode(&fsm.Note{Action: "membership", About: what}))
}

// operatorOf is an operator who has asked for a change of the membership, here or at
// another node.
func (n *Node) operatorOf(by cluster.Requester) fsm.Actor {
	return fsm.Actor{Kind: fsm.Operator, ID: by.Name, From: by.User, Node: cmp.Or(by.Node, n.dir.Identity.NodeID)}
}

// removed tells whether an id was removed.
func (n *Node) removed(nodeID string) bool {
	v := n.db.Latest()
	defer v.Close()
	return fsm.Removed(v, nodeID)
}

// admitted tells whether an id was let in and not removed. A state that knows no
// member, such as that of a node that has just joined, takes everybody's word.
func (n *Node) admitted(nodeID string) bool {
	v := n.db.Latest()
	defer v.Close()
	m, known := fsm.MemberOf(v, nodeID)
	return known && m.Removed == 0 || len(fsm.Members(v)) == 0
}

// announcement is what peers shall know about this node.
func (n *Node) announcement() cluster.Announcement {
	v := n.db.Latest()
	defer v.Close()
	a := cluster.Announcement{
		Version: n.config.Version, MachineMin: uint64(store.VersionOf(v)), MachineMax: fsm.NewestVersion,
		DiskFree: n.disk.free(), Boot: n.boot, Epoch: uint64(v.Applied().Epoch),
		DataKeys: n.given.Fingerprints(), Salts: keystore.SaltIDs(n.salts),
	}
	if index, digest, ok := n.machine.Digest(); ok {
		a.DigestIndex, a.Digest = index, bytes.Clone(digest[:])
	}
	for _, alarm := range fsm.Alarms(v) {
		a.Alarms = append(a.Alarms, alarm.Kind+" "+alarm.Node)
	}
	return a
}

// digestAt is this node's digest at a recent entry.
func (n *Node) digestAt(index uint64) ([]byte, bool) {
	digest, ok := n.machine.DigestAt(index)
	return digest[:], ok
}

// announceAddress tells the cluster under which address this node is reached, if that has
// changed. It repeats that until it is known, or the node was removed.
func (n *Node) announceAddress(ctx context.Context) {
	const longest = 30 * time.Second
	own, told := n.port.Addr().String(), ""
	for wait := time.Second; ; wait = min(2*wait, longest) {
		old, moved := n.outdatedAddress(own)
		if !moved {
			return
		}
		err := n.cluster.ChangeAddress(ctx, own)
		if err == nil {
			n.logger.Info("the address of this node has changed", "old", old, "new", own)
			return
		}
		if text := err.Error(); text != told && ctx.Err() == nil {
			told = text
			n.logger.Warn("the cluster keeps the old address of this node", "old", old, "new", own, "err", err)
		}
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			return
		}
	}
}

// outdatedAddress is the address that the cluster has of this node, if it is another
// one and the node belongs to the cluster.
func (n *Node) outdatedAddress(own string) (old string, moved bool) {
	if n.removed(n.dir.Identity.NodeID) {
		return "", false
	}
	for _, m := range n.cluster.Membership().Members {
		if m.ID == n.dir.Identity.NodeID {
			return m.Address, m.Address != own
		}
	}
	return "", false
}
