package command

import (
	"errors"
	"reflect"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"coffer/node/command/help"
	"coffer/store/visible"
)

// withUsualForms translates the ways in which people ask any program for its help or its version.
func withUsualForms(arguments []string) []string {
	switch {
	case len(arguments) == 0:
		return arguments
	case arguments[0] == "help":
		return append(slices.Clone(arguments[1:]), "--help")
	case arguments[0] == "--version":
		return append([]string{"version"}, arguments[1:]...)
	}
	return arguments
}

// incompleteCommand returns the parsed command line if it names only the program or a group of commands, and so calls for help.
func incompleteCommand(err error) (*kong.Context, bool) {
	failed, ok := errors.AsType[*kong.ParseError](err)
	if !ok || failed.Context == nil || !strings.HasPrefix(failed.Error(), "expected ") {
		return nil, false
	}
	selected := failed.Context.Selected()
	return failed.Context, selected == nil || !selected.Leaf()
}

// explainUsage words an error of the parser, and names the command that was probably meant.
func explainUsage(err error) string {
	message := visible.Error(err)
	cause, _, _ := strings.Cut(message, ",")
	switch {
	case cause == "unknown flag --sample":
		return "--sample belongs to coffer dev, because invented data must never enter production. Run coffer dev --sample instead."
	case cause == "unexpected argument restore":
		return cause + `, did you mean "coffer backup restore"?`
	case cause == "unexpected argument help":
		return cause + `, did you mean "--help"?`
	case isVerifyingNode(err) && strings.HasPrefix(cause, "unexpected argument"):
		return message + "\nSay what to verify, as in coffer verify snapshot FOLDER, receipt FILE or balance FILE; for a stopped node, give --data-dir DIR."
	}
	return message
}

// isVerifyingNode reports whether the parser has failed in the default command of coffer verify.
func isVerifyingNode(err error) bool {
	failed, ok := errors.AsType[*kong.ParseError](err)
	return ok && failed.Context != nil && slices.Contains([]string{"verify", "verify node"}, failed.Context.Command())
}

// completerOf returns what adds this command line's choice of node and ledger to the commands that a message recommends.
// Variables need no such help, because the next command inherits them.
func completerOf(parsed *kong.Context) help.Completer {
	c := help.Completer{Root: parsed.Model.Node}
	for _, step := range parsed.Path {
		if step.Flag == nil {
			continue
		}
		name := step.Flag.Name
		if name == "tenant" && !strings.HasPrefix(parsed.Command(), "user ") {
			name = "ledger"
		}
		isRepeated := slices.ContainsFunc(c.Flags, func(flag help.Flag) bool { return flag.Name == name })
		if slices.Contains([]string{"config", "data-dir", "ledger"}, name) && !isRepeated {
			c.Flags = append(c.Flags, help.Flag{Name: name, Value: shellWord(reflect.Indirect(step.Flag.Target).String())})
		}
	}
	return c
}
