package visible

import (
	"fmt"
	"io"
	"os"
	"strings"
)

// Sprintf is fmt.Sprintf with each value passed through Text. It does not know %T, %p and a width of *.
func Sprintf(format string, values ...any) string {
	if false {
		_ = fmt.Sprintf(format, values...) // This makes go vet check the formats of all callers.
	}
	return fmt.Sprintf(format, guard(values)...)
}

// Fprintf writes what Sprintf returns.
func Fprintf(out io.Writer, format string, values ...any) (int, error) {
	return io.WriteString(out, Sprintf(format, values...))
}

// Printf is Fprintf for standard output, and for a remark whose loss is no failure of the command.
func Printf(format string, values ...any) { _, _ = Fprintf(os.Stdout, format, values...) }

// Eprintf is Printf for standard error.
func Eprintf(format string, values ...any) { _, _ = Fprintf(os.Stderr, format, values...) }

// Fprintln writes the values as exactly one line, with spaces between them.
func Fprintln(out io.Writer, values ...any) (int, error) {
	return fmt.Fprintln(out, guard(values)...)
}

// Println is Fprintln for standard output, and for a remark whose loss is no failure of the command.
func Println(values ...any) { _, _ = Fprintln(os.Stdout, values...) }

// Eprintln is Println for standard error.
func Eprintln(values ...any) { _, _ = Fprintln(os.Stderr, values...) }

// WriteLines passes each line of a text through Text, and writes them. It keeps all line feeds,
// so the values in the text must have come through Sprintf or Text.
func WriteLines(out io.Writer, text string) (int, error) {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = Text(line)
	}
	return io.WriteString(out, strings.Join(lines, "\n"))
}

// guarded is a value that fmt prints through Text.
type guarded struct{ value any }

func (g guarded) Format(state fmt.State, verb rune) {
	formatted := fmt.Sprintf(fmt.FormatString(state, verb), g.value)
	_, _ = io.WriteString(state, Text(formatted)) // It writes to fmt's buffer.
}

func guard(values []any) []any {
	all := make([]any, len(values))
	for i, value := range values {
		all[i] = guarded{value}
	}
	return all
}
