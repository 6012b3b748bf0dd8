package operator

import (
	"context"
	"fmt"
	"io"
	"slices"

	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store/visible"
)

// The modes a node may run in.
const (
	Development = settings.Development
	Production  = settings.Production
)

// ListSettings prints all settings of a running node with default and origin.
func ListSettings(ctx context.Context, dataDir string, out io.Writer) error {
	all, err := NewOperator(dataDir).Settings(ctx)
	if err != nil {
		return err
	}
	if width := display.Width(out); width > 0 {
		return wrapSettings(all.Settings, width, out)
	}
	table := visible.NewTable(out)
	table.Row("NAME", "VALUE", "DEFAULT", "ORIGIN", "MEANING")
	for _, s := range all.Settings {
		if s.Alias != "" {
			s.Doc += "; also called " + s.Alias
		}
		if s.Danger != "" {
			s.Doc += " [dangerous: " + s.Danger + "]"
		}
		table.Printf("%s\t%s\t%s\t%s\t%s\n", s.Name, display.OrDash(s.Value), display.OrDash(s.Default), s.Origin, s.Doc)
	}
	return table.Flush()
}

// Serves reports whether the node serves an API. It says yes if the node cannot tell, because that is the default.
func (o *Operator) Serves(ctx context.Context, api string) bool {
	all, _ := o.Settings(ctx)
	at := slices.IndexFunc(all.Settings, func(s admin.Setting) bool { return s.Name == settings.Surfaces.Name })
	if at < 0 {
		return true
	}
	return settings.Served(settings.Surfaces.Parse(all.Settings[at].Value)).Has(api)
}

// GetSetting prints one value of a running node.
func GetSetting(ctx context.Context, dataDir, name string, out io.Writer) error {
	all, err := NewOperator(dataDir).Settings(ctx)
	if err != nil {
		return err
	}
	for _, s := range all.Settings {
		if s.Name == settings.PresentName(name) {
			_, err := visible.Fprintln(out, s.Value)
			return err
		}
	}
	return exit.Usage{Err: fmt.Errorf("there is no setting %s: to see all names, run coffer settings list", name)}
}

// SetSetting changes one value of a running node, or takes it back with nil.
// It warns if the configuration of a node will undo that.
func SetSetting(ctx context.Context, dataDir, name string, value *string, out, warnings io.Writer) error {
	done, err := NewOperator(dataDir).Change(ctx, name, value)
	if err != nil {
		return err
	}
	for _, warning := range done.Warnings {
		visible.Fprintln(warnings, "warning:", warning)
	}
	if done.Changed == 0 {
		_, err = visible.Fprintln(out, "unchanged")
		return err
	}
	_, err = visible.Fprintln(out, "changed")
	return err
}
