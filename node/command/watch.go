package command

import (
	"context"
	"errors"
	"os"
	"strings"
	"time"

	"coffer/node/exit"
	"coffer/node/probe"
)

type watchCommand struct {
	Base  []string      `required:"" env:"COFFER_BASE" placeholder:"URL,..." help:"Where the servers answer, such as https://a.bank.example,https://b.bank.example."`
	Every time.Duration `default:"5s" help:"Time between two requests to a module, at least a second. They count towards the rate limit of reads."`
	Once  bool          `help:"Send ten requests and print the table. If something is not healthy, print it at once and exit with 1."`
}

// Help says what the times are.
func (watchCommand) Help() string {
	return `The times are those of the latest 100 answers, measured here: a small read of each module, which
the cluster confirms by a majority, with the network between. Where there is no majority, that is
said. What customers' own calls take at a node, writes too, is in its metrics (coffer_http_seconds).
On a terminal the table is drawn anew; else there is a line for each module. Ctrl-C ends it.`
}

func (w *watchCommand) Run(ctx context.Context) error {
	if w.Every < time.Second {
		return exit.Usage{Err: errors.New("--every must be at least 1s")}
	}
	info, err := os.Stdout.Stat()
	watch := probe.Watch{Every: w.Every, Out: os.Stdout, Terminal: err == nil && info.Mode()&os.ModeCharDevice != 0}
	for _, base := range w.Base {
		watch.Bases = append(watch.Bases, strings.TrimRight(base, "/"))
	}
	if w.Once {
		return watch.Once(ctx)
	}
	return watch.Run(ctx)
}
