package visible

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
)

func TestOnlyAFormatBeginsALine(t *testing.T) {
	got := Sprintf("%-4s|%5.1f|%v|%q|%[1]s\n", "a", 1.25, errors.New("b\nc"), "d\u3164")
	if want := `a   |  1.2|b\nc|"d\u3164"|a` + "\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	var line strings.Builder
	_, err := Fprintln(&line, "note:", []string{"a\n"}, 1)
	if err != nil || line.String() != `note: [a\n] 1`+"\n" {
		t.Errorf("got %q, %v", line.String(), err)
	}
}

func TestNoValueShiftsAColumn(t *testing.T) {
	var out strings.Builder
	table := NewTable(&out)
	table.Row("NAME", "SUM", "TEXT")
	table.Row("a\tb", "1", "c\nd")
	table.Printf("%s\t%d\t%s\n", "家賃", 2, "\f")
	table.Row("e\u0301", "3", "-")
	table.Printf("a line without cells\n%s\t%s\n", "x", "y")
	want := "NAME  SUM  TEXT\n" +
		"a\\tb  1    c\\nd\n" +
		"家賃  2    \\x0c\n" +
		"e\u0301     3    -\n" +
		"a line without cells\n" +
		"x  y\n"
	if err := table.Flush(); err != nil || out.String() != want {
		t.Errorf("got\n%s%v", out.String(), err)
	}
}

func TestOnlyJoinedErrorsBeginALine(t *testing.T) {
	quoting := errors.New("no account a\nb\x1b")
	for want, err := range map[string]error{
		`no account a\nb\x1b`:                  quoting,
		`open c\nd: no account a\nb\x1b; stop`: fmt.Errorf("open %s: %w; stop", "c\nd", quoting),
		"first\n" + `no account a\nb\x1b`:      errors.Join(errors.New("first"), quoting),
		"file: one\n" + `t\nwo (x)`:            fmt.Errorf("file: %w (%w)", ErrorOfLines("one", "t\nwo"), errors.New("x")),
	} {
		if got := Error(err); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestJSONKeepsItsValuesInAnyPieces(t *testing.T) {
	const value = "é\\\x7f\u009b\u202e\U000e0041\n😀"
	const want = `"é\\\u007f\u009b\u202e\udb40\udc41\n😀"`
	encoded, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	for size := 1; size <= len(encoded); size++ {
		var out strings.Builder
		w := JSON(&out)
		for at := 0; at < len(encoded); at += size {
			if _, err := w.Write(encoded[at:min(at+size, len(encoded))]); err != nil {
				t.Fatal(err)
			}
		}
		var decoded string
		err := json.Unmarshal([]byte(out.String()), &decoded)
		if err != nil || out.String() != want || decoded != value {
			t.Errorf("pieces of %d bytes give %s, %v", size, out.String(), err)
		}
	}
}
