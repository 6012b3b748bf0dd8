package display

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"coffer/store/visible"
)

// CommandClause matches a command of coffer within a message, up to the punctuation that ends its clause.
var CommandClause = regexp.MustCompile(`\bcoffer [a-z]\S*\b(?: \S*[^\s.,;:)\x60])*`)

// WrapAdvice is Wrap for a text that may recommend commands. It never breaks a line within a command, so that the command
// can be copied. Such a line may be longer than width.
func WrapAdvice(text string, width, first, rest int) string {
	var lines strings.Builder
	line := strings.Repeat(" ", first)
	for i, piece := range unbreakable(strings.Join(strings.Fields(visible.Text(text)), " ")) {
		switch {
		case i == 0:
			line += piece
		case utf8.RuneCountInString(line+" "+piece) <= width:
			line += " " + piece
		default:
			lines.WriteString(line + "\n")
			line = strings.Repeat(" ", rest) + piece
		}
	}
	return lines.String() + line + "\n"
}

// unbreakable splits a text at the spaces that are not within a command.
func unbreakable(text string) []string {
	const joint = "\x00" // visible.Text has escaped every such character.
	joined := CommandClause.ReplaceAllStringFunc(text, func(command string) string { return strings.ReplaceAll(command, " ", joint) })
	pieces := strings.Split(joined, " ")
	for i, piece := range pieces {
		pieces[i] = strings.ReplaceAll(piece, joint, " ")
	}
	return pieces
}
