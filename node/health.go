package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"coffer/fsm"
	"coffer/fsm/modules"
	coffer "coffer/http"
	"coffer/node/repair"
)

// Reasons lists why this node is not ready for a role; empty means ready.
func (n *Node) Reasons(role coffer.Role) []string {
	v := n.readiness()
	v.alarms = n.alarms()
	reasons := v.reasons(role)
	view := n.db.Latest()
	defer view.Close()
	if missing := n.keys.MissingDataKey(view); missing != "" { // it was replaced, and this node not told
		reasons = append(reasons, missing)
	}
	return reasons
}

// blockingReasons are the reasons that end by themselves or never. An alarm is ended
// by an operator, who needs a running node for it, and so are a wrong clock, some disputes and an upgrade.
func (n *Node) blockingReasons() []string {
	v := n.readiness()
	v.clock = 0
	v.unserved = ""
	if errors.Is(v.broken, repair.ErrDisputed) {
		v.broken = nil
	}
	return v.reasons(coffer.RoleAny)
}

func (n *Node) alarms() []fsm.Alarm {
	v := n.db.Latest()
	defer v.Close()
	return modules.Alarms(v)
}

// startLimit is how long a node may take to become ready.
const startLimit = 2 * time.Minute

// awaitReady waits until nothing but alarms speaks against serving. Without a limit it waits
// as long as the context lasts. It refuses a state that needs another data key.
func (n *Node) awaitReady(ctx context.Context, limit time.Duration) error {
	if limit > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, limit, fmt.Errorf("the node is still not ready after %v", limit))
		defer cancel()
	}
	if err := n.keys.CheckDataKeys(ctx); err != nil {
		return err
	}
	if !n.caughtUp.Swap(true) {
		close(n.replayed)
	}
	signal, stop := n.machine.Watch()
	defer stop()
	ticker := time.NewTicker(10 * time.Millisecond)
	defer ticker.Stop()
	for {
		reasons := n.blockingReasons()
		if len(reasons) == 0 {
			return nil
		}
		if err := n.broken.Load(); err != nil {
			return *err
		}
		select {
		case <-signal:
		case <-ticker.C:
		case <-ctx.Done():
			return fmt.Errorf("%w: %v", context.Cause(ctx), reasons)
		}
	}
}

// summary is the configuration as it is logged: without secrets.
func (c *Config) summary() map[string]any {
	return map[string]any{
		"mode": c.Mode, "dataDir": c.DataDir, "httpAddr": c.HTTPAddr, "metricsAddr": c.MetricsAddr, "tls": c.TLSCert != "", "proxy": c.Proxy.String(),
		"flushBytes": c.FlushBytes, "flushInterval": c.FlushEvery.String(), "logBudget": c.LogBudget, "logTwoSyncs": c.TwoSyncs,
		"maxConnections": c.Connections, "maxMemory": c.MaxMemory, "ztideKey": c.Secrets.ZTideKey != "",
		"backupRate": c.BackupRate, "backupRateGiven": c.IsBackupRateGiven,
	}
}

// epoch is the epoch of index tokens.
func (n *Node) epoch() uint32 { return max(1, n.db.Epoch()) }
