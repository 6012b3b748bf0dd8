package statement

import (
	"bufio"
	"bytes"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

const byteOrderMark = "\uFEFF"

// withoutMark removes a byte order mark and turns UTF-16 into UTF-8. It tells whether the text is
// thereby known to be UTF-8. That overrules what XML declares, because an editor that saves a file
// in another encoding leaves the declaration as it was.
func withoutMark(in *bufio.Reader) (_ *bufio.Reader, known bool) {
	var head [4]byte
	peeked, _ := in.Peek(len(head))
	copy(head[:], peeked)
	var order unicode.Endianness
	switch {
	case bytes.HasPrefix(peeked, []byte(byteOrderMark)):
		_, _ = in.Discard(len(byteOrderMark)) // they are in the buffer
		return in, true
	case head[0] == 0xff && head[1] == 0xfe, head[0] != 0 && head[1] == 0 && head[2] != 0 && head[3] == 0:
		order = unicode.LittleEndian
	case head[0] == 0xfe && head[1] == 0xff, head[0] == 0 && head[1] != 0 && head[2] == 0 && head[3] != 0:
		order = unicode.BigEndian
	default:
		return in, false
	}
	return bufio.NewReaderSize(unicode.UTF16(order, unicode.UseBOM).NewDecoder().Reader(in), MaxRow), true
}

var xmlDeclaration = regexp.MustCompile(`^<\?xml\s[^>]*?encoding\s*=\s*["']([^"'>]*)["']`)

// declaredEncoding is the name in the declaration at the start of an XML file, if it has one.
func declaredEncoding(head []byte) string {
	if found := xmlDeclaration.FindSubmatch(head[:min(len(head), 200)]); found != nil {
		return strings.ToLower(string(found[1]))
	}
	return ""
}

// toUTF8 decodes XML. A declaration that could be read byte by byte is not in UTF-16, whatever it
// says. The names of the web go first: they read ISO-8859-1 as windows-1252, which is what its
// writers mean.
func toUTF8(in io.Reader, declared string) (io.Reader, error) {
	isUTF8 := declared == "" || declared == "utf8" || declared == "utf-8"
	if isUTF8 || strings.HasPrefix(declared, "utf-16") {
		return transform.NewReader(in, strayLatin{}), nil
	}
	charset, err := htmlindex.Get(declared)
	if err != nil {
		charset, err = ianaindex.IANA.Encoding(declared)
	}
	if err != nil || charset == nil {
		return nil, refuse(1, "the encoding %q is not known: save the file as UTF-8", cut(oneLine(declared), 40))
	}
	return charset.NewDecoder().Reader(in), nil
}

// strayLatin passes UTF-8 on and reads any other byte as windows-1252. Some banks copy a payer's
// name from an older system into a file that declares UTF-8.
type strayLatin struct{ transform.NopResetter }

// Transform implements transform.Transformer.
func (strayLatin) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	for read < len(src) {
		if len(dst)-written < utf8.UTFMax {
			return written, read, transform.ErrShortDst
		}
		if src[read] < utf8.RuneSelf {
			dst[written] = src[read]
			written++
			read++
			continue
		}
		if !atEOF && !utf8.FullRune(src[read:]) {
			return written, read, transform.ErrShortSrc
		}
		r, size := utf8.DecodeRune(src[read:])
		if size == 1 {
			r = charmap.Windows1252.DecodeByte(src[read])
		}
		written += utf8.EncodeRune(dst[written:], r)
		read += size
	}
	return written, read, nil
}
