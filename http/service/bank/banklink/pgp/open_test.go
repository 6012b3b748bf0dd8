package pgp

import (
	"bytes"
	"compress/zlib"
	"errors"
	"io"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/ProtonMail/go-crypto/openpgp/armor"
	"github.com/ProtonMail/go-crypto/openpgp/clearsign"
	"github.com/ProtonMail/go-crypto/openpgp/packet"
	openpgp "github.com/ProtonMail/go-crypto/openpgp/v2"
)

const (
	statement = "<Document>\n- <Amt>10.00</Amt>\n</Document>\n"
	limit     = 1 << 20
)

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func errorOf[T any](_ T, err error) error { return err }

func wantError(t *testing.T, err error, words string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), words) {
		t.Errorf("got %v, want an error with %q", err, words)
	}
}

type keys struct {
	own  *OwnKey
	bank *BankKey
}

// sealedStatement needs no gpg.
func sealedStatement(t testing.TB) (keys, []byte) {
	config := &packet.Config{Algorithm: packet.PubKeyAlgoEdDSA}
	own, err := openpgp.NewEntity("shop", "", "", config)
	check(t, err)
	bank, err := openpgp.NewEntity("bank", "", "", config)
	check(t, err)
	file, err := Seal([]byte(statement), &OwnKey{bank}, &BankKey{own})
	check(t, err)
	return keys{&OwnKey{own}, &BankKey{bank}}, file
}

func (k keys) open(file []byte) (content string, signed bool, err error) {
	var out strings.Builder
	signed, err = Open(&out, bytes.NewReader(file), k.own, k.bank, limit)
	return out.String(), signed, err
}

func (k keys) wantStatement(t *testing.T, file []byte, wantSigned bool) {
	t.Helper()
	content, signed, err := k.open(file)
	if err != nil || content != statement || signed != wantSigned {
		t.Errorf("%.40q opens as %q, signed %t, %v", file, content, signed, err)
	}
}

func (k keys) wantRefusal(t *testing.T, file []byte, cause string) {
	t.Helper()
	content, signed, err := k.open(file)
	refusal, refused := errors.AsType[*Refusal](err)
	if !refused || !strings.Contains(refusal.Cause, cause) || signed || len(content) > limit {
		t.Errorf("%.40q of %d bytes gives %d bytes, signed %t, %v; want a refusal with %q", file, len(file), len(content), signed, err, cause)
	}
}

func TestWhatIsNoOpenPGPPassesAsItIs(t *testing.T) {
	for _, file := range []string{
		"", statement, byteOrderMark + statement, "\xff\xfe<\x00D\x00o\x00c\x00", "PK\x03\x04\x14\x00\x00\x00", "Überweisung;Betrag", "\xc4nderung;Betrag",
		"text;amount\n-----BEGIN PGP MESSAGE-----;1", strings.Repeat("x", limit),
	} {
		content, signed, err := keys{}.open([]byte(file))
		if err != nil || content != file || signed {
			t.Errorf("%.40q opens as %.40q, signed %t, %v", file, content, signed, err)
		}
	}
	keys{}.wantRefusal(t, make([]byte, limit+1), "too large")
}

func TestAFailureOfReadingOrWritingIsNoRefusal(t *testing.T) {
	k, sealed := sealedStatement(t)
	failure := errors.New("failure")
	reader, full := io.Pipe()
	check(t, reader.CloseWithError(failure))
	for _, file := range [][]byte{sealed, []byte(statement)} {
		broken := io.MultiReader(bytes.NewReader(file[:len(file)/2]), iotest.ErrReader(failure))
		_, reading := Open(io.Discard, broken, k.own, k.bank, limit)
		_, writing := Open(full, bytes.NewReader(file), k.own, k.bank, limit)
		if !errors.Is(reading, failure) || !errors.Is(writing, failure) {
			t.Errorf("reading: %v; writing: %v", reading, writing)
		}
	}
}

func TestCountlessSignaturesTakeNoMemory(t *testing.T) {
	const onePassSignature = "\x90\x0d\x03\x00\x08\x01KEY-ID-8\x00"
	file := bytes.NewBufferString("\xa3\x02") // Data in zlib follow.
	w := zlib.NewWriter(file)
	check(t, errorOf(io.WriteString(w, strings.Repeat(onePassSignature, 100_000))))
	check(t, w.Close())
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	keys{}.wantRefusal(t, file.Bytes(), "unsupported")
	runtime.ReadMemStats(&after)
	if after.TotalAlloc-before.TotalAlloc > limit {
		t.Errorf("a file of %d bytes takes %d", file.Len(), after.TotalAlloc-before.TotalAlloc)
	}
}

// FuzzOpen wants that nothing but the statement counts as signed, and that every failure is a refusal.
func FuzzOpen(f *testing.F) {
	k, sealed := sealedStatement(f)
	var armored, signed, clearSigned bytes.Buffer
	writing := func(content string) func(io.WriteCloser, error) {
		return func(w io.WriteCloser, err error) {
			check(f, err)
			check(f, errorOf(io.WriteString(w, content)))
			check(f, w.Close())
		}
	}
	writing(string(sealed))(armor.Encode(&armored, openpgp.MessageType, nil))
	writing(statement)(openpgp.Sign(&signed, []*openpgp.Entity{k.bank.entity}, nil, nil))
	writing(strings.TrimSpace(statement))(clearsign.Encode(&clearSigned, k.bank.entity.PrivateKey, nil))
	// Each process of the fuzzer has other keys. So an input is a change to a file, and not the file.
	files := [][]byte{nil, sealed, armored.Bytes(), signed.Bytes(), clearSigned.Bytes()}
	for i := range files {
		f.Add(uint8(i), uint16(40), uint16(1), []byte("x"))
	}
	f.Fuzz(func(t *testing.T, which uint8, at, dropped uint16, inserted []byte) {
		file := files[int(which)%len(files)]
		start := min(int(at), len(file))
		end := min(start+int(dropped), len(file))
		content, signed, err := k.open(slices.Concat(file[:start], inserted, file[end:]))
		_, refused := errors.AsType[*Refusal](err)
		if err != nil && !refused || signed && content != statement || len(content) > limit {
			t.Errorf("it opens as %.100q, signed %t, %v", content, signed, err)
		}
	})
}
