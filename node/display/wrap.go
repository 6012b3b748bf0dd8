package display

import (
	"io"
	"os"
	"strings"

	"golang.org/x/term"

	"coffer/store/visible"
)

// Width returns how many columns text should take on a terminal, or 0 if out is none.
func Width(out io.Writer) int {
	file, ok := out.(*os.File)
	if !ok || !term.IsTerminal(int(file.Fd())) {
		return 0
	}
	columns, _, err := term.GetSize(int(file.Fd()))
	if err != nil || columns <= 0 {
		return 80
	}
	return min(columns, 120)
}

// Wrap breaks a text into lines of at most width characters, after a space, comma or semicolon
// where it can. The first line is indented by first spaces, and the others by rest. The text passes visible.Text.
func Wrap(text string, width, first, rest int) string {
	var lines strings.Builder
	left := []rune(strings.Join(strings.Fields(visible.Text(text)), " "))
	for indent := first; len(left) > 0; indent = rest {
		end := min(max(width-indent, 1), len(left))
		for i := end; i > 0 && end < len(left); i-- {
			if left[i] == ' ' || strings.ContainsRune(",;", left[i-1]) {
				end = i
				break
			}
		}
		lines.WriteString(strings.Repeat(" ", indent) + string(left[:end]) + "\n")
		if left = left[end:]; len(left) > 0 && left[0] == ' ' {
			left = left[1:]
		}
	}
	return lines.String()
}
