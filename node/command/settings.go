package command

import (
	"context"
	"os"

	"coffer/node/command/operator"
)

type settingsCommand struct {
	DataDir string               `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Directory of the running node."`
	List    settingsListCommand  `cmd:"" help:"List all settings with their defaults and who set them."`
	Get     settingsGetCommand   `cmd:"" help:"Print the value of one setting."`
	Set     settingsSetCommand   `cmd:"" help:"Change one setting on all nodes at once."`
	Reset   settingsResetCommand `cmd:"" help:"Reset one setting to its default."`
}

type settingsListCommand struct{}

func (settingsListCommand) Run(ctx context.Context, s *settingsCommand) error {
	return operator.ListSettings(ctx, s.DataDir, os.Stdout)
}

type settingsGetCommand struct {
	Name string `arg:"" help:"Name of the setting."`
}

func (g *settingsGetCommand) Run(ctx context.Context, s *settingsCommand) error {
	return operator.GetSetting(ctx, s.DataDir, g.Name, os.Stdout)
}

type settingsSetCommand struct {
	Name  string `arg:"" help:"Name of the setting."`
	Value string `arg:"" help:"New value."`
}

func (c *settingsSetCommand) Run(ctx context.Context, s *settingsCommand) error {
	return operator.SetSetting(ctx, s.DataDir, c.Name, &c.Value, os.Stdout, os.Stderr)
}

type settingsResetCommand struct {
	Name string `arg:"" help:"Name of the setting."`
}

func (c *settingsResetCommand) Run(ctx context.Context, s *settingsCommand) error {
	return operator.SetSetting(ctx, s.DataDir, c.Name, nil, os.Stdout, os.Stderr)
}
