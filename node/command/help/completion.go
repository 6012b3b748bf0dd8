package help

import (
	"fmt"
	"slices"
	"strings"

	"github.com/alecthomas/kong"
)

// word is a command, a flag or a fixed argument that may follow a command.
type word struct {
	text, meaning string
	isCommand     bool
	takesValue    bool
}

// wordsAfter lists what may follow a command. It has the flags of the commands above it, and of the one that runs by default.
func wordsAfter(c *kong.Node) (words []word) {
	for _, child := range commandsOf(c) {
		words = append(words, word{text: child.Name, meaning: summaryOf(child), isCommand: true})
	}
	for _, argument := range c.Positional {
		if argument.Enum == "" {
			continue
		}
		for _, value := range argument.EnumSlice() {
			words = append(words, word{text: value})
		}
	}
	flags := c.AllFlags(true)
	if c.DefaultCmd != nil {
		flags = c.DefaultCmd.AllFlags(true)
	}
	for _, f := range slices.Concat(flags...) {
		words = append(words, word{text: "--" + f.Name, meaning: firstSentence(f.Help), takesValue: !f.IsBool()})
		if f.Tag.Negatable != "" {
			words = append(words, word{text: "--no-" + f.Name, meaning: "The opposite of --" + f.Name})
		}
	}
	return words
}

// Completion returns the script for bash, zsh or fish. It never runs the program. Where
// no command or flag fits, it leaves the shell to complete the names of files.
func Completion(shell string, root *kong.Node) string {
	var table strings.Builder
	walk(root, "coffer", func(path string, c *kong.Node) {
		var commands, valued, offers []string
		for _, w := range wordsAfter(c) {
			offers = append(offers, offerOf(shell, w))
			if w.isCommand {
				commands = append(commands, w.text)
			}
			if w.takesValue {
				valued = append(valued, w.text)
			}
		}
		fmt.Fprintf(&table, shells[shell].row, path, strings.Join(commands, " "), strings.Join(valued, " "), strings.Join(offers, " "))
	})
	return fmt.Sprintf(shells[shell].script, table.String())
}

func offerOf(shell string, w word) string {
	switch shell {
	case "zsh":
		return "'" + w.text + ":" + strings.ReplaceAll(w.meaning, "'", `'\''`) + "'"
	case "fish":
		return w.text + `\t'` + strings.NewReplacer(`\`, `\\`, "'", `\'`).Replace(w.meaning) + "'"
	}
	return w.text
}

// shells has the script of each shell, and the row of its table for one command. All three follow
// the typed words down that table, and skip the value of each flag.
var shells = map[string]struct{ row, script string }{
	"bash": {"    '%s') commands=' %s ' valued=' %s ' offers='%s' ;;\n", `# Completion of coffer for bash: source <(coffer completion bash)
_coffer_at() {
  case $1 in
%s  esac
}

_coffer() {
  local at=coffer commands valued offers word i current=${COMP_WORDS[COMP_CWORD]}
  COMPREPLY=()
  _coffer_at "$at"
  for ((i = 1; i < COMP_CWORD; i++)); do
    word=${COMP_WORDS[i]}
    if [[ $valued == *" $word "* ]]; then
      [[ ${COMP_WORDS[i + 1]} == = ]] && i=$((i + 1))
      i=$((i + 1))
      ((i >= COMP_CWORD)) && return
    elif [[ $commands == *" $word "* ]]; then
      at="$at $word"
      _coffer_at "$at"
    fi
  done
  for word in $offers; do
    [[ $word == "$current"* && ($word != -* || $current == -*) ]] && COMPREPLY+=("$word")
  done
  return 0
}

complete -o default -F _coffer coffer
`},
	"zsh": {"    '%s') commands=(%s) valued=(%s) offers=(%s) ;;\n", `#compdef coffer
# Completion of coffer for zsh, after compinit: source <(coffer completion zsh)
_coffer_at() {
  case $1 in
%s  esac
}

_coffer() {
  local at=coffer i
  local -a -h commands valued offers
  _coffer_at $at
  for ((i = 2; i < CURRENT; i++)); do
    if ((${valued[(Ie)$words[i]]})); then
      ((++i == CURRENT)) && { _files; return }
    elif ((${commands[(Ie)$words[i]]})); then
      at="$at $words[i]"
      _coffer_at $at
    fi
  done
  compset -P '--*=' && { _files; return }
  [[ $PREFIX == -* ]] || offers=(${offers:#-*})
  _describe coffer offers || _files
}

if [[ $funcstack[1] == _coffer ]]; then
  _coffer "$@"
else
  compdef _coffer coffer
fi
`},
	"fish": {"        case '%s'\n            set commands %s\n            set valued %s\n            set offers %s\n", `# Completion of coffer for fish: coffer completion fish | source
function __coffer_at --no-scope-shadowing
    switch $at
%s    end
end

function __coffer_offers
    set -l at coffer
    set -l commands
    set -l valued
    set -l offers
    set -l is_value false
    __coffer_at
    for word in (commandline -opc)[2..]
        if $is_value
            set is_value false
        else if contains -- $word $valued
            set is_value true
        else if contains -- $word $commands
            set at "$at $word"
            __coffer_at
        end
    end
    $is_value; and return 1
    string match -q -- '--*=*' (commandline -ct); and return 1
    string match -q -- '-*' (commandline -ct); or set offers (string match -v -- '-*' $offers)
    set -q offers[1]; and string join -- \n $offers
    set -q offers[1]
end

complete -c coffer -n '__coffer_offers >/dev/null' -f -a '(__coffer_offers)'
`},
}
