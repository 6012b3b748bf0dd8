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

// LegacyRelease is the release whose streams have a header without Clock and Elapsed,
// and rows of other tables.
const LegacyRelease = "8e3049b"

// ErrOlder is returned for a stream of LegacyRelease where nothing converts it.
var ErrOlder = errors.New("the state is too old: release " + LegacyRelease + " wrote it")

// firstNamed is the first version whose streams name their program. Release b52b99c
// reads those of version 1, and refuses a header with any more members.
const firstNamed = 2

// Migration is how the state of a legacy stream becomes one of this program.
type Migration struct {
	Schema  *store.Schema // of LegacyRelease
	Version uint32        // of the converted state
	// Convert makes a durable file of the state in old, which records applied. On an
	// error there is no such file.
	Convert func(old *store.DB, to store.Options, applied store.Applied) error
}

// isLegacy reports whether a header is the canonical one but for its last two members,
// Clock and Elapsed, which the decoder has left at zero.
func isLegacy(payload, canonical []byte) bool {
	members, cut := bytes.CutSuffix(canonical[1:], []byte{11, 0, 12, 0})
	return cut && payload[0] == canonical[0]-2 && bytes.Equal(payload[1:], members)
}

// migrate builds the rows of a legacy stream into a file of their own, and converts that.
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

// writerNote is what the header of every later format goes on to say under the same
// numbers, so that this program can name who wrote a stream that it cannot read.
type writerNote struct {
	Version uint32 `cbor:"7,keyasint"`
	Program string `cbor:"13,keyasint"`
}

// noteOf reads the note of a header. It is empty if the header has none.
func noteOf(header []byte) writerNote {
	var note writerNote
	if cbor.Unmarshal(header, &note) != nil {
		return writerNote{}
	}
	return note
}

// maxProgramLength bounds how much of a program's name an error repeats, in letters.
const maxProgramLength = 80

// tooNew is the error for a stream that only a later release can read.
func tooNew(program, why string) error {
	writer := "a later release"
	if program != "" {
		writer = fmt.Sprintf("release %.*q", maxProgramLength, program)
	}
	return fmt.Errorf("%w: it is too new, %s wrote it (%s)", ErrNewer, writer, why)
}

// judgeHeader says why a header that has passed its checksum cannot be decoded. One with
// unknown members, or with the name of its program, is that of a later release.
func (r *frameReader) judgeHeader(header []byte, err error) error {
	note := noteOf(header)
	if _, unknown := errors.AsType[*cbor.UnknownFieldError](err); !unknown && note.Program == "" {
		return r.damaged(err)
	}
	return tooNew(note.Program, fmt.Sprintf("it has version %d, and a header that this program cannot read", note.Version))
}

// judgeFormat says why a stream whose first line has another format than 1 is not read.
// The line has no checksum. A higher number is that of a later release, unless it is a 1
// with one flipped bit before a sound header that names no program.
func (r *frameReader) judgeFormat(line []byte) error {
	digits := line[len(title):]
	why := fmt.Sprintf("its format is %q, this program knows 1", digits)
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
