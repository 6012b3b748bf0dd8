//go:build linux

package release

import (
	"context"
	"log/slog"
	"strings"

	"coffer/fsm/settings"
	"coffer/node"
)

// host runs a node within the test's process, so that the test can log a command that only an earlier release would submit.
func (p program) host(dir string) (running *node.Node, stop func()) {
	p.t.Helper()
	config := node.Config{
		DataDir: dir, HTTPAddr: "127.0.0.1:0", Isolated: true, Version: "test", FlushBytes: 1 << 20, LogBudget: 1 << 30,
		Logger: slog.New(slog.DiscardHandler),
	}
	_, config.TrustProxy = p.lookup("AEVION_TRUST_PROXY") // The command line reads this variable, as that of a flag.
	check(p.t, config.Complete(settings.Production, p.lookup))
	running, err := node.Start(p.t.Context(), config)
	check(p.t, err)
	return running, func() { check(p.t, running.Stop(context.Background())) }
}

// lookup finds a variable of the program's environment.
func (p program) lookup(name string) (value string, isSet bool) {
	for _, variable := range p.environment {
		if text, found := strings.CutPrefix(variable, name+"="); found {
			value, isSet = text, true
		}
	}
	return value, isSet
}
