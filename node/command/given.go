package command

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/alecthomas/kong"
)

// nodeCommands take the configuration of a node. There an empty flag overrides a variable, as in --metrics-addr=.
var nodeCommands = []string{"config", "dev", "repair", "serve"}

// checkFlagsGiven refuses a flag whose value would count as not given, which is what a script's unset variable leaves.
// The command would otherwise work on everything, or skip a check. That is any empty text, and 0 for a flag with the tag nonzero.
func checkFlagsGiven(parsed *kong.Context) error {
	verb, _, _ := strings.Cut(parsed.Command(), " ")
	for _, step := range parsed.Path {
		flag := step.Flag
		if flag == nil || step.Resolved {
			continue
		}
		value := reflect.Indirect(flag.Target)
		overridesVariable := slices.Contains(nodeCommands, verb) && len(flag.Envs) > 0 && flag.Name != "data-dir"
		switch {
		case isEmptyText(value) && !overridesVariable:
			return fmt.Errorf("--%s is empty: give a value, or leave the flag out", flag.Name)
		case flag.Tag.Has("nonzero") && value.IsZero():
			return fmt.Errorf("--%s is 0: give a number from 1, or leave the flag out", flag.Name)
		}
	}
	return nil
}

// isEmptyText reports whether a value is an empty text, or a list of texts that is empty or has an empty one.
func isEmptyText(value reflect.Value) bool {
	if value.Kind() == reflect.String {
		return value.Len() == 0
	}
	if value.Kind() != reflect.Slice || value.Type().Elem().Kind() != reflect.String {
		return false
	}
	for _, item := range value.Seq2() {
		if item.Len() == 0 {
			return true
		}
	}
	return value.Len() == 0
}
