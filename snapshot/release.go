package snapshot

import (
	"bytes"
	"errors"
	"fmt"
	"math/bits"
	"os"
	"strconv"

	"github.com/fxamacker/cbor/v2"

	"coffer/store"
)

// LegacyRelease is the release whose streams use a different set of tables, and have a header without Clock and Elapsed.
const LegacyRelease = "8e3049b"

// ErrOlder is returned for a stream of LegacyRelease if the caller has given no Migration to convert it.
var ErrOlder = errors.New("the state is too old: release " + LegacyRelease + " wrote it")

// firstNamed is the first state-machine version whose stream headers name the program that wrote them. Streams of version 1
// must not, because release b52b99c reads them and rejects a header with additional fields.
const firstNamed = 2

// Migration converts the state in a stream of LegacyRelease to the schema of this program.
type Migration struct {
	Schema  *store.Schema // of LegacyRelease
	Version uint32        // of the converted state
	// Convert writes the converted state of old to a new, durable state file that records applied as its log position. If
	// Convert returns an error, that file does not exist.
	Convert func(old *store.DB, to store.Options, applied store.Applied) error
}

// isLegacy reports whether payload is the header of a LegacyRelease stream. That is so if it equals the canonical encoding
// without the last two fields, Clock and Elapsed, which the decoder has left at zero.
func isLegacy(payload, canonical []byte) bool {
	members, cut := bytes.CutSuffix(canonical[1:], []byte{11, 0, 12, 0})
	return cut && payload[0] == canonical[0]-2 && bytes.Equal(payload[1:], members)
}

// migrate loads the rows of a legacy stream into a temporary state file with the legacy schema, and then converts that file.
func (p *plan) migrate(r *Reader, applied store.Applied) (err error) {
	options := p.options
	options.Path, options.Schema = p.options.Path+".legacy", p.legacy.Schema
	if err := p.write(options, r, applied); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.Remove(options.Path)) }()
	old, err := store.Inspect(options)
	if err != nil {
		return err
	}
	return errors.Join(p.legacy.Convert(old, p.options, applied), old.Close())
}

// writerNote holds the header fields that every later format must keep under the same CBOR keys, so that this program can
// name the release that wrote a stream which it cannot read.
type writerNote struct {
	Version uint32 `cbor:"7,keyasint"`
	Program string `cbor:"13,keyasint"`
}

// noteOf decodes the writerNote of a header. It returns the zero value if the header has none.
func noteOf(header []byte) writerNote {
	var note writerNote
	if cbor.Unmarshal(header, &note) != nil {
		return writerNote{}
	}
	return note
}

// maxProgramLength limits how many characters of a program's name an error message quotes.
const maxProgramLength = 80

// tooNew is the error for a stream that only a later release can read.
func tooNew(program, why string) error {
	writer := "a later release"
	if program != "" {
		writer = fmt.Sprintf("release %.*q", maxProgramLength, program)
	}
	return fmt.Errorf("%w: it is too new, %s wrote it (%s). Use that release or a later one", ErrNewer, writer, why)
}

// judgeHeader returns the error for a header that has a valid checksum but cannot be decoded. If the header has unknown
// fields or names its program, a later release wrote it. Otherwise it is damaged.
func (r *frameReader) judgeHeader(header []byte, err error) error {
	note := noteOf(header)
	if _, unknown := errors.AsType[*cbor.UnknownFieldError](err); !unknown && note.Program == "" {
		return r.damaged(err)
	}
	return tooNew(note.Program, fmt.Sprintf("its data version is %d, and this program cannot read its header", note.Version))
}

// judgeFormat returns the error for a stream whose first line names a format other than 1. That line has no checksum, so the
// cause may be damage or a later release. A higher number counts as a later release, with one exception that counts as
// damage: the digit differs from "1" by a single bit, and is followed by an intact header that names no program.
func (r *frameReader) judgeFormat(line []byte) error {
	digits := line[len(title):]
	why := fmt.Sprintf("its format is %q, and this program reads only format 1", digits)
	damage := r.damaged(errors.New(why))
	if digits[1] != '\n' {
		digits = append(digits, 0)
		if r.read(digits[2:]) != nil {
			return damage
		}
	}
	number, ended := bytes.CutSuffix(digits, []byte("\n"))
	format, err := strconv.ParseUint(string(number), 10, 8)
	if !ended || err != nil || format <= 1 {
		return damage
	}
	var note writerNote
	if kind, header, err := r.next(); err == nil && kind == headerFrame {
		note = noteOf(header)
		if note.Program == "" && len(number) == 1 && bits.OnesCount8(number[0]^'1') == 1 {
			return damage
		}
	}
	return tooNew(note.Program, why)
}
