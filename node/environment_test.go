package node

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/store"
)

const feeSetting = "QPAYNET_FEE_PPM"

// fee is the value in force, as the whole cluster has it.
func (h *hosted) fee(t *testing.T) (text string) {
	t.Helper()
	s, _ := settings.Find(feeSetting)
	err := h.Read(t.Context(), fsm.Linearizable, func(v *store.View) error {
		text = s.Text(v)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func (h *hosted) hasDisagreement() bool {
	return slices.ContainsFunc(h.alarms(), func(a fsm.Alarm) bool { return a.Kind == modules.SettingsDisagree })
}

func TestOnlyAStartAppliesTheConfiguredSettings(t *testing.T) {
	t.Parallel()
	fees := map[string]string{"node-1": "500", "node-2": "500", "node-3": "700"}
	configure := func(c *Config) { c.Environment[feeSetting] = fees[filepath.Base(c.DataDir)] }
	c, nodes := hostCluster(t, configure)
	defer func() {
		for _, h := range nodes {
			h.end(t)
		}
	}()
	wantFee := func(when, want string) {
		t.Helper()
		if got := nodes["node-1"].fee(t); got != want {
			t.Fatalf("the fee is %s %s, want %s", got, when, want)
		}
	}
	for _, h := range nodes {
		eventually(t, "the node has started", func() bool { return h.environment.applied.Load() > 0 })
	}
	c.promoteBoth(nodes)
	wantFee("after the promotion", "500")
	if !nodes["node-1"].hasDisagreement() {
		t.Error("configurations that disagree raise no alarm")
	}

	value := "700"
	done, err := c.o.Change(t.Context(), feeSetting, &value)
	if err != nil || len(done.Warnings) != 1 || !strings.Contains(done.Warnings[0], "configuration of node-1, node-2.") {
		t.Fatalf("the change warns with %q: %v", done.Warnings, err)
	}
	if err := c.o.TransferLeadership(t.Context(), "node-2"); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the new leader has begun", nodes["node-2"].prepared.Load)
	wantFee("after an election", "700")

	follower := nodes["node-3"]
	address := follower.port.Addr().String()
	follower.end(t)
	fees["node-3"] = "500"
	nodes["node-3"] = hostPeer(t, follower.config.DataDir, address, configure)
	eventually(t, "the follower is ready", func() bool { return len(nodes["node-3"].blockingReasons()) == 0 })
	wantFee("after the start of a follower", "500")
	if nodes["node-1"].hasDisagreement() {
		t.Error("the alarm outlasts its cause")
	}
}
