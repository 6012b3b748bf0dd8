package command

import (
	"context"
	"os"

	"github.com/alecthomas/kong"

	"coffer/node/command/operator"
)

type alarmCommand struct {
	running
	List   alarmListCommand   `cmd:"" help:"List the active alarms. Advice on each alarm is printed to standard error."`
	Disarm alarmDisarmCommand `cmd:"" help:"Clear an alarm after you have fixed its cause."`
}

type alarmListCommand struct{}

func (alarmListCommand) Run(ctx context.Context, parsed *kong.Context, a *alarmCommand) error {
	return operator.ShowAlarmsAndRemedies(ctx, a.DataDir, os.Stdout, os.Stderr, completerOf(parsed))
}

type alarmDisarmCommand struct {
	Kind string `arg:"" help:"Name of the alarm, such as no_space."`
	Node string `arg:"" optional:"" help:"The node or other object that the alarm is about, as in the column NODE of coffer alarm list."`
}

func (d *alarmDisarmCommand) Run(ctx context.Context, a *alarmCommand) error {
	return a.operator().Disarm(ctx, d.Kind, d.Node)
}
