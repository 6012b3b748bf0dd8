package variables

import (
	"bytes"
	"errors"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

var lineEnds = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n")

// splitLines returns the lines of a file, however an editor has saved it. It converts UTF-16
// to UTF-8, and leaves all other bytes as they are.
func splitLines(data []byte) ([]string, error) {
	if order, wide := byteOrder(data); wide {
		var err error
		if data, err = unicode.UTF16(order, unicode.UseBOM).NewDecoder().Bytes(data); err != nil || bytes.ContainsRune(data, utf8.RuneError) {
			return nil, errors.New("the file is damaged UTF-16: save it as UTF-8")
		}
	}
	if bytes.IndexByte(data, 0) >= 0 {
		return nil, errors.New("the file is not text in UTF-8 or UTF-16: check that it is the configuration file, and save it as UTF-8")
	}
	return strings.Split(lineEnds.Replace(strings.TrimSuffix(string(data), "\x1a")), "\n"), nil
}

// byteOrder recognises UTF-16 by its byte order mark, or by a first character in ASCII.
func byteOrder(data []byte) (order unicode.Endianness, wide bool) {
	if len(data) < 2 {
		return order, false
	}
	if data[0] == 0 || string(data[:2]) == "\xfe\xff" {
		return unicode.BigEndian, true
	}
	return unicode.LittleEndian, data[1] == 0 || string(data[:2]) == "\xff\xfe"
}

// toUTF8 reads a line that is not UTF-8 as Windows-1252, and says that it has guessed.
func toUTF8(line string) (text string, guessed bool) {
	if utf8.ValidString(line) {
		return line, false
	}
	var decoded strings.Builder
	for i := range len(line) {
		decoded.WriteRune(charmap.Windows1252.DecodeByte(line[i]))
	}
	return decoded.String(), true
}
