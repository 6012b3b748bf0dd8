package command

import (
	"context"
	"os"

	"github.com/alecthomas/kong"

	"coffer/node/command/operator"
)

type alarmCommand struct {
	running
	List   alarmListCommand   `cmd:"" help:"List the active alarms. What to do about each goes to standard error."`
	Disarm alarmDisarmCommand `cmd:"" help:"Clear an alarm whose cause is gone."`
}

type alarmListCommand struct{}

func (alarmListCommand) Run(ctx context.Context, parsed *kong.Context, a *alarmCommand) error {
	return operator.ShowAlarmsAndRemedies(ctx, a.DataDir, os.Stdout, os.Stderr, completerOf(parsed))
}

type alarmDisarmCommand struct {
	Kind string `arg:"" help:"Name of the alarm, such as no_space."`
	Node string `arg:"" optional:"" help:"Node that the alarm is about."`
}

func (d *alarmDisarmCommand) Run(ctx context.Context, a *alarmCommand) error {
	return a.operator().Disarm(ctx, d.Kind, d.Node)
}
