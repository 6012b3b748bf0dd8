package node

import (
	"context"
	"errors"

	"coffer/node/keystore"
	"coffer/node/repair"
)

// startStep is one startup step that can fail, together with the two checks that predict its failure. Operators rely on both
// predictions before they restart a node, so every step must set all fields.
type startStep struct {
	name string
	// start carries the step out. What it opens is closed by Node.stop, also after a failure.
	start func(ctx context.Context, n *Node) error
	// review is the step's part of `coffer config check`, which has only a configuration. It writes no file and makes no
	// network call.
	review func(r *Review, c *Config)
	// predict is the step's part of `coffer status`, which asks a running node whether it could start again.
	predict func(next *nextStart, ctx context.Context) error
}

// startSteps returns the startup steps in order. The real start, `coffer config check` and `coffer status` all use this one
// list. Each of them first reads and validates the configuration with Config.complete.
func startSteps() []startStep {
	return []startStep{{
		name:    "production's books stay in production",
		start:   func(_ context.Context, n *Node) error { return checkStoredBooks(n.config) },
		review:  needsTheState,
		predict: func(next *nextStart, _ context.Context) error { return next.config.checkBooksIn(next.node.db) },
	}, {
		name:    "the data directory belongs to this node",
		start:   openOwnDirectory,
		review:  (*Review).tryDataDir,
		predict: (*nextStart).tryDirectory,
	}, {
		name:    "the secrets can be read",
		start:   readSecrets,
		review:  (*Review).trySecretFiles,
		predict: (*nextStart).trySecrets,
	}, {
		name:    "the state and the log are whole",
		start:   openFiles,
		review:  needsTheState,
		predict: (*nextStart).tryFiles,
	}, {
		name:    "the secrets are those with which the state was written",
		start:   checkSecretsOfState,
		review:  needsTheState,
		predict: (*nextStart).trySecretsOfState,
	}, {
		name:    "the cluster's port can be opened",
		start:   joinCluster,
		review:  (*Review).tryClusterPort,
		predict: (*nextStart).tryClusterPort,
	}, {
		name:    "the ports of the API and the metrics can be opened",
		start:   func(_ context.Context, n *Node) error { return n.openServer() },
		review:  (*Review).tryPublicPorts,
		predict: (*nextStart).tryPublicPorts,
	}}
}

// needsTheState is the empty review of a step that cannot be checked with the configuration alone.
func needsTheState(*Review, *Config) {}

// inTurn calls the functions until one fails.
func inTurn(functions ...func() error) error {
	for _, f := range functions {
		if err := f(); err != nil {
			return err
		}
	}
	return nil
}

func openOwnDirectory(ctx context.Context, n *Node) error {
	prepare := func() error { return n.config.prepareDir(ctx, n.logger) }
	return inTurn(prepare, n.openDir)
}

// readSecrets parses the node's secrets. In development it first generates the missing ones.
func readSecrets(_ context.Context, n *Node) error {
	made, err := n.config.Secrets.Generate(n.config.DataDir)
	if err != nil {
		return err
	}
	if len(made) > 0 {
		n.logger.Info("secrets generated for development", "files", made)
	}
	n.salt, n.salts, n.given, err = n.config.Secrets.Parse()
	if err != nil {
		return err
	}
	id := n.dir.Identity
	n.logger.Info("starting", "version", n.config.Version, "node", id.NodeID, "cluster", id.ClusterID, "ledger", id.LedgerID, "config", n.config.summary())
	return nil
}

// openFiles repairs the node's files if necessary, and opens the state. It loads the test clock and sets the egress gate
// first, because a repair calls other nodes.
func openFiles(ctx context.Context, n *Node) error {
	loadClock := func() error { return loadTestClock(n) }
	repairFiles := func() error {
		_, err := n.repairFiles(ctx, repair.Options{})
		return err
	}
	return inTurn(loadClock, n.setGate, repairFiles, n.openState)
}

func checkSecretsOfState(_ context.Context, n *Node) error {
	if err := n.config.checkBooksIn(n.db); err != nil { // A repair may have brought books that the first step could not read.
		return err
	}
	hasPeers := n.config.Cluster != ""
	return errors.Join(keystore.CheckSalts(n.db, n.salts), n.keys.CheckOwnFiles(hasPeers))
}

func joinCluster(_ context.Context, n *Node) error {
	if err := openMachine(n); err != nil {
		return err
	}
	return n.openCluster()
}
