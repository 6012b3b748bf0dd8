package command

import (
	"context"
	"os"

	"github.com/alecthomas/kong"

	"coffer/node/command/operator"
	"coffer/node/exit"
)

type statusCommand struct {
	running
	JSON bool `name:"json" help:"Print the full status as JSON, with the lists members, alarms, findings and todo."`
}

func (s *statusCommand) Run(ctx context.Context, parsed *kong.Context) error {
	overview, err := s.operator().Overview(ctx, s.DataDir)
	if err != nil {
		return err
	}
	if s.JSON {
		err = operator.PrintAsAPI(os.Stdout, overview)
	} else {
		err = operator.PrintOverview(os.Stdout, &overview, completerOf(parsed))
	}
	if err == nil && !overview.Well && !overview.Tolerated {
		return coded{code: exit.ExitFailed}
	}
	return err
}
