// Package help describes the command line from its grammar: the first screen of --help, the completion
// scripts of three shells, and the manual page. So none of them can miss a command.
package help

import (
	"fmt"
	"strings"

	"github.com/alecthomas/kong"

	"coffer/node/display"
)

const columns = 80

// Overview lists the top-level commands under their tag topic, each with its tag summary.
func Overview(root *kong.Node) string {
	text := "Usage: coffer <command> [flags]\n\n" + display.WrapAdvice(root.Help, columns, 0, 0)
	topic := ""
	for _, c := range commandsOf(root) {
		if c.Tag.Get("topic") != topic {
			topic = c.Tag.Get("topic")
			text += "\n" + topic + ":\n"
		}
		text += fmt.Sprintf("  %-12s%s\n", c.Name, summaryOf(c))
	}
	return text + "\nEvery command takes --config=FILE, with lines of NAME=value ($COFFER_CONFIG).\n" +
		"Run \"coffer help <command>\" for its flags and the commands below it.\n"
}

func commandsOf(parent *kong.Node) (shown []*kong.Node) {
	for _, c := range parent.Children {
		if !c.Hidden {
			shown = append(shown, c)
		}
	}
	return shown
}

// walk visits a command and all below it, each with the words that lead to it.
func walk(c *kong.Node, path string, visit func(path string, c *kong.Node)) {
	visit(path, c)
	for _, child := range commandsOf(c) {
		walk(child, path+" "+child.Name, visit)
	}
}

func summaryOf(c *kong.Node) string {
	if c.Tag != nil && c.Tag.Get("summary") != "" {
		return c.Tag.Get("summary")
	}
	return firstSentence(c.Help)
}

func firstSentence(text string) string {
	sentence, _, _ := strings.Cut(text, ". ")
	return strings.TrimSuffix(sentence, ".")
}
