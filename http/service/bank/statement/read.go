package statement

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
)

// Options say what a CSV file cannot say of itself. No other format heeds them.
type Options struct {
	Columns string // which column holds what, where the header does not tell
}

// Read recognises the format of a file by its content and reads all of it. It keeps the entries,
// not the file: only an archive is held in memory, as it is packed. A file that is damaged, of no
// known format or past a limit gets an *Error. Any other error is that of in.
func Read(in io.Reader, o Options) (*File, error) {
	var file File
	from := &source{in: in}
	buffered := bufio.NewReaderSize(from, MaxRow)
	read := readPlain
	if head, _ := buffered.Peek(len(zipMagic)); string(head) == zipMagic || string(head) == emptyZipMagic {
		read = readArchive
	}
	err := read(buffered, o, new(budget), &file)
	switch {
	case from.size > MaxBytes:
		return nil, refuse(1, "the file is larger than the limit of %d MiB: have the bank export a shorter period", MaxBytes>>20)
	case from.err != nil:
		return nil, fmt.Errorf("read the file: %w", from.err)
	case err != nil:
		return nil, refusal(err)
	}
	return &file, nil
}

// source ends a stream at MaxBytes and remembers why it has failed. The reader of a format sees
// only a file that breaks off, and would blame the file.
type source struct {
	in   io.Reader
	size int64
	err  error
}

func (s *source) Read(p []byte) (int, error) {
	if s.err != nil {
		return 0, s.err
	}
	n, err := s.in.Read(p)
	s.size += int64(n)
	if s.size > MaxBytes {
		err = errors.New("too large")
	}
	if err != io.EOF {
		s.err = err
	}
	return n, err
}

// refusal is the *Error that an error of a format's reader holds or stands for.
func refusal(err error) *Error {
	if refused, ok := errors.AsType[*Error](err); ok {
		return refused
	}
	return &Error{Place: Place{Line: 1}, Reason: err.Error()}
}

// notABankFile refuses a file that an archive may hold beside its bank files.
func notABankFile(line int, format string, values ...any) error {
	return errors.Join(refuse(line, format, values...), errUnknown)
}

const (
	askForExport  = "have the bank export camt.053, MT940, BAI2 or CSV"
	isSpreadsheet = "the file is a spreadsheet or an office document: save it as CSV, or " + askForExport
)

// readPlain reads a file that is no archive, or one member of an archive.
func readPlain(in *bufio.Reader, o Options, b *budget, into *File) error {
	if err := checkKind(in); err != nil {
		return err
	}
	in, unicode := withoutMark(in)
	head, err := in.Peek(MaxRow)
	text := bytes.TrimSpace(head)
	switch {
	case len(text) == 0 && err != nil:
		return notABankFile(1, "the file is empty: download it from the bank again")
	case bytes.IndexByte(head[:min(len(head), 16)], 0) >= 0:
		return notABankFile(1, "the file is not text in UTF-8, UTF-16 or a code page: "+askForExport)
	case !bytes.HasPrefix(text, []byte("<")):
		return readText(in, o, b, into)
	}
	declared := ""
	if !unicode {
		declared = declaredEncoding(text)
	}
	decoded, err := toUTF8(in, declared)
	if err != nil {
		return err
	}
	return readXML(decoded, b, into)
}

// checkKind names the kinds of file that people take for a statement by mistake.
func checkKind(in *bufio.Reader) error {
	head, _ := in.Peek(8)
	begins := func(magic string) bool { return bytes.HasPrefix(head, []byte(magic)) }
	switch {
	case begins("%PDF-"):
		return notABankFile(1, "the file is a PDF, which Coffer cannot import: "+askForExport)
	case begins("\xd0\xcf\x11\xe0"):
		return notABankFile(1, isSpreadsheet)
	case begins(zipMagic):
		return refuse(1, "the file is an archive inside an archive: unpack the outer one, and import the inner one")
	case begins("\x1f\x8b"), begins("7z\xbc\xaf"), begins("Rar!\x1a"), begins("\xfd7zXZ"):
		return refuse(1, "the file is compressed, but not as a ZIP: unpack it first")
	}
	return nil
}
