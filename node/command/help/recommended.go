package help

import (
	"regexp"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"coffer/node/display"
)

// Flag is a flag of the running command, with its value quoted for a shell.
type Flag struct{ Name, Value string }

// Completer makes the commands that a message recommends ready to be pasted. Such a message comes from the node, which does
// not know by which flags the operator has reached it.
type Completer struct {
	Root    *kong.Node
	Running *kong.Node // a message that names this command speaks about it, and does not recommend it
	Flags   []Flag
}

// elsewhere matches the rest of a clause whose command is meant for another machine, or only for reading its help.
var elsewhere = regexp.MustCompile(` (there|on)\b| --help\b`)

// afterAnotherNode matches the end of a text whose last sentence has named the node on which to run a command.
var afterAnotherNode = regexp.MustCompile(`(?i)\bon (a|any|the|that|each|another) [a-z ]*node\b[^.]*$`)

// recommends matches the end of a text after which a command is a recommendation, and not the subject of a sentence.
var recommends = regexp.MustCompile(`(?i)(\b(run|see|with|or) |: |\()$`)

// Complete adds the Flags to each command that text recommends, if the command takes them and lacks them.
// It leaves coffer recover alone, which is for a stopped node, and so never for the one that gave the advice.
func (c Completer) Complete(text string) string {
	at := display.CommandClause.FindStringIndex(text)
	if at == nil || len(c.Flags) == 0 {
		return text
	}
	before, clause := text[:at[0]], text[at[0]:at[1]]
	words := strings.Split(clause, " ")
	command, length := Find(c.Root, words[1:])
	head := strings.Join(words[:1+length], " ")
	rest := text[at[0]+len(head):]
	own, _, _ := strings.Cut(clause[len(head):], " coffer ") // The clause may go on with another command.
	isRecommended := recommends.MatchString(before) && command != c.Running
	isForThisNode := takes(command, "data-dir") && !elsewhere.MatchString(own) && !afterAnotherNode.MatchString(before) && command.Name != "recover"
	for _, flag := range c.Flags {
		if isRecommended && isForThisNode && takes(command, flag.Name) && !hasFlag(own, flag.Name) {
			head += " --" + flag.Name + " " + flag.Value
		}
	}
	return before + head + c.Complete(rest)
}

// Find returns the command that the first words name, and how many words that takes. It is root if the first word is no
// command.
func Find(root *kong.Node, words []string) (command *kong.Node, length int) {
	command = root
	for _, word := range words {
		at := slices.IndexFunc(command.Children, func(child *kong.Node) bool { return child.Name == word })
		if at < 0 {
			break
		}
		command = command.Children[at]
		length++
	}
	return command, length
}

// takes reports whether a command can be run, and has a flag.
func takes(command *kong.Node, name string) bool {
	flags := slices.Concat(command.AllFlags(false)...)
	return command.Leaf() && slices.ContainsFunc(flags, func(flag *kong.Flag) bool { return flag.Name == name })
}

func hasFlag(text, name string) bool {
	return strings.Contains(text, " --"+name) || name == "ledger" && strings.Contains(text, " --tenant")
}
