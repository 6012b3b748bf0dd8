package display

import (
	"bytes"
	"errors"
	"io"
	"strings"

	"coffer/store/visible"
)

// Document has write make a report in a format of the command line, and passes it on to out. JSON keeps its
// values. Any other format keeps its bytes, unless out is a terminal: there it gets the escapes of visible.Text.
func Document(out io.Writer, format string, write func(io.Writer) error) error {
	switch {
	case format == "json":
		return write(visible.JSON(out))
	case Width(out) == 0:
		return write(out)
	}
	lines := &lineWriter{out: out, isCSV: format == "csv" || format == "copy"}
	err := write(lines)
	return errors.Join(err, lines.flush())
}

// lineWriter passes each line through visible.Text. In CSV, a line feed between quotes belongs to a value.
type lineWriter struct {
	out    io.Writer
	isCSV  bool
	quoted bool
	line   bytes.Buffer
}

func (w *lineWriter) Write(piece []byte) (int, error) {
	for i, c := range piece {
		w.line.WriteByte(c)
		if w.isCSV && c == '"' {
			w.quoted = !w.quoted
		}
		if c != '\n' || w.quoted {
			continue
		}
		if err := w.flush(); err != nil {
			return i, err
		}
	}
	return len(piece), nil
}

func (w *lineWriter) flush() error {
	line, ended := strings.CutSuffix(w.line.String(), "\n")
	w.line.Reset()
	shown := visible.Text(line)
	if ended {
		shown += "\n"
	}
	_, err := io.WriteString(w.out, shown)
	return err
}
