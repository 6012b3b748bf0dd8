package command

import "github.com/alecthomas/kong"

// Grammar returns all commands with their flags, arguments and variables. Tests
// compare it with what earlier releases offered.
func Grammar() (*kong.Node, error) {
	parser, err := kong.New(&program{}, kong.Name("coffer"), kong.Description(description), kong.NamedMapper("size", kong.MapperFunc(size)))
	if err != nil {
		return nil, err
	}
	return parser.Model.Node, nil
}
