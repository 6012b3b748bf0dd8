package display

import (
	"errors"
	"io"
	"strings"
	"testing"
)

const hostileCSV = "1,\"a\n\"\"b\x1b\"\n2,\u202e"

func TestAFileKeepsItsBytes(t *testing.T) {
	var out strings.Builder
	err := Document(&out, "csv", func(to io.Writer) error {
		_, err := io.WriteString(to, hostileCSV)
		return err
	})
	if err != nil || out.String() != hostileCSV {
		t.Errorf("got %q, %v", out.String(), err)
	}
}

func TestATerminalGetsOneLineForEachRowOfCSV(t *testing.T) {
	var out strings.Builder
	lines := &lineWriter{out: &out, isCSV: true}
	_, err := io.WriteString(lines, hostileCSV)
	err = errors.Join(err, lines.flush())
	if want := `1,"a\n""b\x1b"` + "\n" + `2,\u202e`; err != nil || out.String() != want {
		t.Errorf("got %q, %v", out.String(), err)
	}
}
