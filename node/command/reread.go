package command

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"coffer/node"
	"coffer/node/setup"
	"coffer/node/variables"
	"coffer/store/visible"
)

// packagedFile is the configuration file that the packaged systemd unit loads into the node's environment.
const packagedFile = "/etc/coffer/environment"

// rereader gives a running node the configuration that its next start would have.
type rereader struct {
	arguments     []string
	mode          string
	names         variables.Names
	inherited     map[string]string // the variables that are not from the file
	path          string            // of the configuration file; empty if there is none, or if it cannot be read twice (a pipe)
	bySystemd     bool
	wasUnreadable bool // the file was unreadable at startup, so it is not known which variables came from it
}

func environ() map[string]string {
	all := map[string]string{}
	for _, pair := range os.Environ() {
		name, value, _ := strings.Cut(pair, "=")
		all[name] = value
	}
	return all
}

// rereader records which variables came from the configuration file and which from elsewhere. It must be called at
// startup, before anyone can have edited the file that the node was started with.
func (s *sources) rereader(mode string) *rereader {
	r := &rereader{arguments: s.arguments, mode: mode, names: s.names, inherited: environ()}
	file := s.file
	if file.Path == "" {
		file, r.bySystemd = handedFile()
	}
	info, err := os.Stat(file.Path)
	if !r.bySystemd && (err != nil || !info.Mode().IsRegular()) {
		return r
	}
	r.path = file.Path
	_, err = variables.Read(file.Path)
	r.wasUnreadable = err != nil
	for _, e := range file.Entries {
		if r.inherited[e.Name] == e.Value {
			delete(r.inherited, e.Name)
		}
	}
	return r
}

// handedFile returns the configuration file that systemd, or whatever else started the node, has loaded into the
// environment. The file's path is empty if no such file is known.
func handedFile() (file *variables.File, bySystemd bool) {
	file = &variables.File{Path: packagedFile}
	bySystemd = os.Getenv("INVOCATION_ID") != "" && file.ReadBySystemd(os.DirFS("/"))
	folder := os.Getenv(variables.SetupVariable)
	if !bySystemd && folder == "" {
		return &variables.File{}, false
	}
	if !bySystemd {
		file.Path = filepath.Join(folder, setup.EnvironmentFile)
	}
	read, err := variables.Read(file.Path)
	if err != nil {
		return file, bySystemd // Each later call of read then reports why the file cannot be read.
	}
	isHanded := !slices.ContainsFunc(read.Entries, func(e variables.Entry) bool {
		_, isSet := os.LookupEnv(e.Name)
		return !isSet
	})
	if !isHanded {
		return &variables.File{}, false
	}
	return read, bySystemd
}

// read returns the configuration that the next start would have. It does not change the environment of this process.
func (r *rereader) read() (node.Config, error) {
	values := maps.Clone(r.inherited)
	lookup := func(name string) (string, bool) {
		value, isSet := values[name]
		return value, isSet
	}
	var written []string // every NAME=value, also those that a start skips
	if r.path != "" {
		file, err := variables.Read(r.path)
		if r.wasUnreadable || r.bySystemd && errors.Is(err, fs.ErrPermission) {
			return node.Config{}, fmt.Errorf("%w. Give %s the group coffer and the mode 640, and restart the node", node.ErrConfigUnknown, r.path)
		}
		if err != nil {
			return node.Config{}, err
		}
		if r.bySystemd {
			file.Mistakes = append(file.Mistakes, file.SystemdDifferences()...)
		}
		for _, e := range file.Entries {
			written = append(written, e.Name+"="+e.Value)
		}
		file.Resolve(r.names, lookup)
		if len(file.Mistakes) > 0 {
			return node.Config{}, visible.ErrorOfLines(file.Mistakes...)
		}
		for _, e := range file.Entries {
			values[e.Name] = e.Value
		}
	}
	config, err := r.parse(lookup)
	if err == nil {
		err = config.Complete(r.mode, lookup)
	}
	for name, value := range r.inherited {
		written = append(written, name+"="+value)
	}
	config.Strays = slices.Compact(r.names.Strays(written))
	return config, err
}

// parse parses the node's command line again. It takes variables from lookup instead of the environment of the process.
func (r *rereader) parse(lookup func(string) (string, bool)) (node.Config, error) {
	var line struct {
		File  string     `name:"config"`
		Start devCommand `cmd:"" name:"dev" aliases:"serve"`
	}
	fromVariables := kong.ResolverFunc(func(_ *kong.Context, _ *kong.Path, flag *kong.Flag) (value any, _ error) {
		for _, name := range slices.Backward(flag.Envs) {
			if text, isSet := lookup(name); isSet {
				value = text
			}
		}
		return value, nil
	})
	parser, err := kong.New(&line, append(mappers(), kong.Resolvers(fromVariables))...)
	if err != nil {
		return node.Config{}, err
	}
	for _, flag := range parser.Model.Children[0].Flags {
		flag.Tag.Envs = nil // Otherwise Kong would read these variables from the environment of the process.
	}
	_, err = parser.Parse(r.arguments)
	return line.Start.Config, err
}
