package setup

import (
	"context"

	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/listen"
)

// adviceOnLoss ends each refusal that a missing volume may have caused.
const adviceOnLoss = "If this machine has had the data, check --data-dir and that its volume is mounted. " +
	"If its disk is lost, replace the node with coffer cluster add --replaces, on another node; if all nodes are lost, take over with the recovery folder"

// CheckDirectory refuses the directory of another node or another setup. It takes one that was restored, or that has joined by hand.
func (f *Folder) CheckDirectory(dataDir string, id datadir.Identity) error {
	switch {
	case f == nil:
	case id.Setup != "" && id.Setup != f.ID:
		return exit.Refused("%s belongs to another run of coffer setup than the folder %s, which has other secrets. Use the folder that has made this directory", dataDir, f.dir)
	case id.Setup != "" && !f.IsRecovery() && id.NodeID != f.Node:
		return exit.Refused("%s is the directory of node %s, but %s is the folder of node %s. Use the folder of node %[2]s", dataDir, id.NodeID, f.dir, f.Node)
	case id.Setup == "" && !id.Joined && id.Epoch == nil:
		return exit.Refused("%s holds the bank %s, which was not founded with the folder %s. Give another --data-dir, or move that directory away", dataDir, id.LedgerID, f.dir)
	}
	return nil
}

// checkMachine refuses the folder of another machine. Behind a NAT no planned address is the machine's
// own, so it is enough that the node can listen and that the machine is not that of another node.
func (f *Folder) checkMachine(ctx context.Context, listen string) error {
	if listen == "" {
		return nil
	}
	var own, other Node
	for _, n := range f.Nodes {
		switch {
		case n.ID == f.Node:
			own = n
		case isLocal(ctx, n.Address):
			other = n
		}
	}
	switch {
	case other.ID != "" && !isLocal(ctx, own.Address):
		return exit.Refused("%s is the folder of node %s at %s, but this machine has the address of node %s. Copy the folder %[4]s here instead", f.dir, own.ID, own.Address, other.ID)
	case !isLocal(ctx, listen):
		return exit.Refused("%s is the folder of node %s, but %s is no address of this machine. Is it the wrong machine, or is its network not up?", f.dir, own.ID, listen)
	}
	return nil
}

// isLocal reports whether this machine can listen on the host of an address.
func isLocal(ctx context.Context, address string) bool {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	return listen.TryHost(ctx, address) == nil
}
