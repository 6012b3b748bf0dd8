package node

import (
	"bytes"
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
	"coffer/node/repair"
	"coffer/snapshot"
	"coffer/store"
)

func (c *Config) noMember() error {
	return exit.Refused("--cluster-addr is set, but the data directory %s is not part of a cluster yet. For a cluster's first node, run coffer init. "+
		"For a further node, run coffer join --token-file FILE --peer HOST:PORT --cluster-addr HOST:PORT. For a single node, omit --cluster-addr", c.DataDir)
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
		return n.config.noMember()
	}
	return nil
}

// stream carries the connections between nodes. A node without credentials is
// the only one of its cluster, and so is a rehearsal, whatever credentials it was given.
func (n *Node) stream() (raft.StreamLayer, error) {
	if n.gate.Check() != nil {
		return cluster.NoPeers(n.dir.Identity.NodeID), nil
	}
	if n.config.Cluster != "" {
		n.watchPeerCredentials()
	}
	credentials, err := n.config.portCredentials(n.dir)
	if err != nil {
		return nil, err
	}
	if credentials == nil {
		return cluster.NoPeers(n.dir.Identity.NodeID), nil
	}
	listener, err := net.Listen("tcp", n.config.Cluster)
	if err != nil {
		return nil, fmt.Errorf("--cluster-addr: %w (the data in %s is not affected; free that address or choose another, and start the node again)", err, n.config.DataDir)
	}
	port, err := cluster.Listen(cluster.PortConfig{
		Listener: listener, Advertise: n.config.Advertise, Credentials: credentials, Join: n.admitter().Admit, Logger: n.logger,
		Dial: n.relay(),
	})
	if err != nil {
		return nil, errors.Join(err, listener.Close())
	}
	n.port = port
	return port, nil
}

// portCredentials returns what the node shows to its peers, or nil if it has none.
func (c *Config) portCredentials(dir *datadir.DataDir) (*cluster.Credentials, error) {
	switch {
	case !pki.HasCredentials(dir) && c.Cluster == "":
		return nil, nil
	case !pki.HasCredentials(dir):
		return nil, c.noMember()
	case c.Cluster == "":
		return nil, exit.Refused("the node in %s is a member of a cluster: give --cluster-addr, the address on which it listens for the other nodes", c.DataDir)
	}
	return peerCredentials(dir)
}

func peerCredentials(dir *datadir.DataDir) (*cluster.Credentials, error) {
	files, err := pki.ReadCredentials(dir)
	if err != nil {
		return nil, exit.Refused("this node's cluster certificate cannot be used: %v", err)
	}
	credentials, err := files.Credentials(time.Now())
	if err != nil {
		return nil, exit.Refused("this node's cluster certificate cannot be used: %v", err)
	}
	if credentials.NodeID() != dir.Identity.NodeID || credentials.ClusterID() != dir.Identity.ClusterID {
		return nil, exit.Refused("this node's cluster certificate cannot be used: it belongs to node %s of cluster %s; put this node's own files back into %s",
			credentials.NodeID(), credentials.ClusterID(), dir.File(datadir.SecretsDir))
	}
	return credentials, nil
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
		Source: snapshot.Source{ClusterID: n.dir.Identity.ClusterID, Program: n.config.Version, Sums: offline.Sums}, Newest: fsm.NewestVersion,
		BackupPace: n.activity.backupPace(&n.config, n.db.Published),
		Logger:     n.logger, Observe: n.metrics.exchange(), Distrust: n.distrust,
		Check: n.checkReceived, Installing: func() error { return repair.NoteCopied(n.dir) },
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

// announcement is what peers shall know about this node.
func (n *Node) announcement() cluster.Announcement {
	isScrubbed := !n.db.Scrubbed().IsZero() // This must not be asked while a view is open.
	v := n.db.Latest()
	defer v.Close()
	a := cluster.Announcement{
		Version: n.config.Version, MachineMin: uint64(store.VersionOf(v)), MachineMax: fsm.NewestVersion,
		DiskFree: n.disk.free(), Boot: n.boot, Epoch: uint64(v.Applied().Epoch),
		DataKeys: n.given.Fingerprints(), Salts: keystore.SaltIDs(n.salts), Scrubbed: isScrubbed,
		CanCertify: n.dir.Has(pki.SecretFile(pki.AuthorityKeyFile)),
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
