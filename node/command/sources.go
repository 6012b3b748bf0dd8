package command

import (
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"coffer/node"
	"coffer/node/exit"
	"coffer/node/variables"
	"coffer/store/visible"
)

// sources records where a command's configuration comes from (file, environment or command line), and the problems
// found in it.
type sources struct {
	file      *variables.File // empty without --config
	arguments []string
	names     variables.Names
	flags     map[string][]string // the variables of each flag that is not on the command line
	exit      func(code int)      // ends the process for a node that cannot stop gracefully

	mistakes, unknown, overridden []string
	differences                   []string // the entries that systemd reads differently
}

// BeforeReset loads the configuration file. Kong calls it when it has read the command line, and
// before it reads the variables of flags.
func (p *program) BeforeReset(ctx *kong.Context, s *sources) error {
	s.file, s.names, s.flags = &variables.File{}, knownNames(ctx.Model.Node), map[string][]string{}
	path := os.Getenv(variables.FileVariable)
	for _, flag := range ctx.Flags() {
		if !slices.ContainsFunc(ctx.Path, func(step *kong.Path) bool { return step.Flag == flag }) {
			s.flags["--"+flag.Name] = flag.Envs
		} else if flag.Name == "help" {
			return nil
		} else if flag.Name == "config" {
			if path, _ = ctx.FlagValue(flag).(string); path == "" {
				return errors.New("--config is empty: name a configuration file, or leave the flag out")
			}
		}
	}
	command, hasFile := strings.CutSuffix(ctx.Command(), " <config-file>")
	if hasFile {
		if _, absent := s.flags["--config"]; !absent {
			return errors.New("give the file as an argument or with --config, not both")
		}
		argument := slices.IndexFunc(ctx.Path, func(step *kong.Path) bool { return step.Positional != nil })
		if path = ctx.Value(ctx.Path[argument]).String(); path == "" {
			return errors.New("the name of the file is empty: name the configuration file to check")
		}
	}
	if path != "" {
		if err := s.load(path); err != nil {
			return fmt.Errorf("--config: %w", err)
		}
	}
	checks, starts := command == "config check", command == "serve" || command == "dev"
	if checks || starts {
		s.unknown = append(s.unknown, s.names.Strays(os.Environ())...)
	} else {
		for _, line := range s.unknown {
			visible.Eprintln("coffer: warning:", line)
		}
	}
	if err := s.tryFlags(ctx.Flags()); err != nil || checks || len(s.mistakes) == 0 {
		return err
	}
	return errors.Join(errors.New("configuration:"), visible.ErrorOfLines(s.file.InOrder(s.mistakes)...)) //nolint:staticcheck // The colon heads the lines that follow.
}

// knownNames returns every variable that some command reads.
func knownNames(root *kong.Node) variables.Names {
	var flags [][]string
	for _, leaf := range root.Leaves(false) {
		for _, flag := range slices.Concat(leaf.AllFlags(false)...) {
			if leaf.Name == "serve" {
				flags = append(flags, flag.Envs) // Only in serve are the variables of a flag aliases of each other.
				continue
			}
			flags = slices.AppendSeq(flags, slices.Chunk(flag.Envs, 1))
		}
	}
	return variables.Known(flags...)
}

func (s *sources) load(path string) (err error) {
	if s.file, err = variables.Read(path); err != nil {
		return err
	}
	s.differences = s.file.SystemdDifferences()
	s.unknown, s.overridden = s.file.Export(s.names)
	s.mistakes = s.file.Mistakes
	return os.Unsetenv(variables.FileVariable) // child processes inherit the values, and a pipe can be read only once
}

// tryFlags records a mistake for every variable whose value its flag cannot parse, and unsets the variable. Kong would
// stop at the first bad value, and the operator should see them all at once.
func (s *sources) tryFlags(flags []*kong.Flag) error {
	for _, flag := range flags {
		for _, name := range flag.Envs {
			text, set := os.LookupEnv(name)
			if !set {
				continue
			}
			trial := *flag.Value
			err := trial.Parse(kong.ScanFromTokens(kong.Token{Type: kong.FlagValueToken, Value: text}), reflect.New(flag.Target.Type()).Elem())
			if err == nil {
				break
			}
			s.mistakes = append(s.mistakes, s.locate(name+": "+err.Error())...)
			if err := os.Unsetenv(name); err != nil {
				return err
			}
		}
	}
	return nil
}

// locate adds to each message the line of the configuration file that the message is about.
func (s *sources) locate(messages ...string) (located []string) {
	for _, message := range messages {
		located = append(located, s.file.Locate(message, s.names, s.flags))
	}
	return located
}

// isGiven reports whether a flag has its value from the command line, the environment or the configuration file.
func (s *sources) isGiven(flag string) bool {
	names, isAbsent := s.flags[flag]
	return !isAbsent || slices.ContainsFunc(names, func(name string) bool { return os.Getenv(name) != "" })
}

// isFlag reports whether a flag of the running command is on the command line.
func (s *sources) isFlag(flag string) bool {
	_, isAbsent := s.flags[flag]
	return !isAbsent
}

// complete finishes the configuration of a starting node. An unknown variable is only a warning. It is also listed when
// the configuration is invalid, because a misspelt name may be the cause.
func (s *sources) complete(c *node.Config, mode string) error {
	c.File = s.file.Path
	c.Reread = s.rereader(mode).read
	c.Exit = s.exit
	c.IsBackupRateGiven = s.isGiven("--backup-rate")
	c.IsArchiveDirFlag = s.isFlag("--archive-dir")
	err := c.Complete(mode, os.LookupEnv)
	if _, wrong := errors.AsType[exit.Usage](err); wrong {
		return exit.Usage{Err: visible.ErrorOfLines(append(s.locate(strings.Split(err.Error(), "\n")...), s.unknown...)...)}
	}
	c.Warnings = slices.Concat(s.unknown, s.file.Warnings, s.overridden, s.locate(c.Doubts(os.LookupEnv)...), c.IdleVariables(os.LookupEnv))
	return err
}
