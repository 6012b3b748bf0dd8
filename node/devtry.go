package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/node/dev"
	"coffer/node/dev/sample"
	"coffer/node/exit"
	"coffer/store/visible"
)

// RunTry runs a node for coffer dev --try, and prints credentials and a first call for the API with this name.
// The terminal shows mails only after that screen.
func RunTry(ctx context.Context, c Config, name string, out io.Writer) error {
	name = strings.ToLower(name)
	if known := dev.TryNames(); !slices.Contains(known, name) {
		return exit.Usage{Err: fmt.Errorf("--try %q is not an API: choose one of %s", name, strings.Join(known, ", "))}
	}
	if c.Mode != settings.Development {
		return exit.Usage{Err: errors.New("--try needs development mode. Unset COFFER_MODE and NODE_ENV")}
	}
	terminal := &dev.Muted{Out: out}
	c.Terminal = terminal
	c.AccessLog = false
	return Run(ctx, c, func(ctx context.Context, n *Node) error {
		defer terminal.Unmute()
		if err := sample.CheckComplete(c.DataDir); err != nil {
			return err
		}
		if !slices.ContainsFunc(n.server.api.On(), func(s *api.Surface) bool { return s.Name == name }) {
			return exit.Usage{Err: fmt.Errorf("--try %s: that API is off. Add it to %s, or look in the log for another reason", name, settings.Surfaces.Name)}
		}
		screen, err := dev.Try(ctx, tryHost(n), name)
		if err != nil {
			return fmt.Errorf("--try %s: %w", name, err)
		}
		n.awaitMails(ctx)
		PlayBank(ctx, n)
		_, err = visible.WriteLines(out, screen+"\n# The console: "+n.ConsoleLink()+"\n")
		return err
	})
}

func tryHost(n *Node) dev.TryHost {
	return dev.TryHost{
		URL:     n.URL(),
		DataDir: n.config.DataDir,
		API:     n.server.api,
		Latest:  n.db.Latest,
		Secret:  func(name string) string { return cmp.Or(n.secret(name), derivedSecret(n, name)) },
	}
}
