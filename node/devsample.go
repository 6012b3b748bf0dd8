package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/http/console"
	"coffer/node/datadir"
	"coffer/node/dev"
	"coffer/node/dev/sample"
	"coffer/node/exit"
	"coffer/store/visible"
)

// WithSample changes a configuration for coffer dev --sample, and returns what to run once its node has started. That function
// loads the sample company if the data directory was new, and prints one screen. The terminal shows mails only after that screen.
func WithSample(c *Config, out io.Writer) (serving func(context.Context, *Node) error, err error) {
	if c.Mode != settings.Development || c.Cluster != "" {
		return nil, exit.Usage{Err: errors.New("--sample needs a single node in development mode. Start without --cluster-addr, and unset COFFER_MODE and NODE_ENV")}
	}
	clock, err := rewindForSample(c)
	if err != nil {
		return nil, err
	}
	terminal := &dev.Muted{Out: out}
	c.Terminal = terminal
	c.AccessLog = false
	c.Testbed = true
	return func(ctx context.Context, n *Node) error {
		defer terminal.Unmute()
		host := &sample.Host{URL: n.URL(), DataDir: c.DataDir, API: n.server.api, Reader: n, Proposer: n, Personal: n.personal, Testbed: n.testbed}
		if clock != nil {
			_, _ = visible.Fprintln(out, "Loading the sample company. This takes some seconds, and happens only once.")
			err := sample.Load(ctx, host, clock)
			if err != nil && ctx.Err() != nil {
				_, _ = visible.Fprintf(out, "The load was interrupted. Remove %s before you start again.\n", c.DataDir)
			}
			if err != nil {
				return fmt.Errorf("load the sample company: %w", err)
			}
			n.awaitMails(ctx)
		}
		screen, err := sample.Screen(ctx, host, sampleLinks(n, host))
		if err != nil {
			return err
		}
		PlayBank(ctx, n)
		_, err = visible.WriteLines(out, screen)
		return err
	}, nil
}

// rewindForSample gives the node of a new data directory the clock of the sample's history. It returns nil for a directory
// that has been used, because the time of its state cannot go back.
func rewindForSample(c *Config) (*sample.Clock, error) {
	_, err := os.Stat(filepath.Join(c.DataDir, datadir.IdentityFile))
	if !errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	surfaces := strings.ToLower(c.Environment[settings.Surfaces.Name])
	if surfaces != "" && !slices.Contains(strings.Fields(strings.ReplaceAll(surfaces, ",", " ")), book.Platform) {
		return nil, exit.Usage{Err: fmt.Errorf("--sample needs the ledger API. Add %s to %s, or unset that variable", book.Platform, settings.Surfaces.Name)}
	}
	// A start that failed at its port would leave a used directory, which could never get the sample.
	port, err := net.Listen("tcp", c.HTTPAddr)
	if err != nil {
		return nil, fmt.Errorf("--http-addr: %w", err)
	}
	if c.Clock == nil {
		c.Clock = defaultClock()
	}
	clock := sample.NewClock(c.Clock)
	c.Clock = clock.Now
	return clock, port.Close()
}

func sampleLinks(n *Node, host *sample.Host) sample.Links {
	links := sample.Links{Administrator: n.ConsoleLink()}
	for i, employee := range sample.Employees {
		links.Employees[i] = n.URL() + n.invitation.PathOfGuest(func(ctx context.Context) (console.Session, error) {
			actor, err := host.SignIn(ctx, employee)
			return console.Session{User: actor.ID, ID: actor.Session}, err
		})
	}
	return links
}
