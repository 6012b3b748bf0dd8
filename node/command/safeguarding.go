package command

import (
	"context"
	"fmt"
	"os"
	"time"

	"coffer/node/exit"
)

type safeguardingCommand struct {
	Date   string `placeholder:"DATE" help:"Reconcile as of the end of this day. Default: the last day with a statement's closing balance, or else yesterday."`
	Format string `default:"table" enum:"table,json,csv" help:"Output format: table, json or csv."`
}

func (c safeguardingCommand) Run(ctx context.Context, b *booksCommand) error {
	if day, err := time.Parse(time.DateOnly, c.Date); c.Date != "" && (err != nil || day.Year() <= 1970) {
		return exit.Usage{Err: fmt.Errorf("--date %q is not a date like 2026-11-30", c.Date)}
	}
	return b.operator().Safeguarding(ctx, c.Date, c.Format, os.Stdout)
}
