package audit

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"coffer/ledgerchain"
)

// maxFile bounds whatever is read whole. A tile of the largest openings is the largest file.
const maxFile = ledgerchain.TileWidth * (4 + ledgerchain.BlindSize + ledgerchain.MaxPayload)

// openFile opens a file that a snapshot must have. A pipe in its place would block for ever.
func openFile(dir fs.FS, path string) (fs.File, *Finding) {
	info, err := fs.Stat(dir, path)
	if errors.Is(err, fs.ErrNotExist) || err == nil && !info.Mode().IsRegular() {
		return nil, found(ExitDamaged, "missing_file", "a regular file", "none").in(path)
	}
	file, err := dir.Open(path)
	if err != nil {
		return nil, failedIO(err)
	}
	return file, nil
}

// readFile returns a file of a snapshot, good until the buffer is used again.
func readFile(dir fs.FS, path string, buffer *bytes.Buffer) ([]byte, *Finding) {
	file, wrong := openFile(dir, path)
	if wrong != nil {
		return nil, wrong
	}
	defer file.Close()
	return readBounded(file, path, buffer)
}

// readGiven returns a file that the auditor has named.
func readGiven(path string) ([]byte, *Finding) {
	file, err := os.Open(path)
	if err != nil {
		return nil, failedIO(err)
	}
	defer file.Close()
	return readBounded(file, path, new(bytes.Buffer))
}

// readKept is readGiven for a text that the auditor keeps, and may have saved on Windows.
func readKept(path string) ([]byte, *Finding) {
	text, wrong := readGiven(path)
	text = bytes.TrimPrefix(text, []byte("\ufeff"))
	return bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), wrong
}

func readBounded(file io.Reader, path string, buffer *bytes.Buffer) ([]byte, *Finding) {
	buffer.Reset()
	if _, err := buffer.ReadFrom(io.LimitReader(file, maxFile+1)); err != nil {
		return nil, failedIO(err)
	}
	if buffer.Len() > maxFile {
		return nil, damaged(path, fmt.Sprintf("more than %d bytes", maxFile))
	}
	return buffer.Bytes(), nil
}

// ReadPolicy reads a policy file. If it cannot, the report says why.
func ReadPolicy(path string) (*Policy, *Report) {
	text, wrong := readKept(path)
	if wrong == nil {
		policy, err := ParsePolicy(text)
		if err == nil {
			return policy, nil
		}
		wrong = found(ExitSignature, "bad_policy", "a C2SP tlog-policy", err).in(path)
	}
	return nil, new(Report).run([]step{{"policy", func() (string, *Finding) { return "", wrong }}})
}

// check compares a file with its line in the manifest.
func (f listedFile) check(dir fs.FS) *Finding {
	file, wrong := openFile(dir, f.path)
	if wrong != nil {
		return wrong
	}
	defer file.Close()
	hash := sha256.New()
	length, err := io.Copy(hash, file)
	if err != nil {
		return failedIO(err)
	}
	if actual := (listedFile{f.path, length, ledgerchain.Hash(hash.Sum(nil))}); actual != f {
		return found(ExitDamaged, "file_mismatch", f, actual).in(f.path)
	}
	return nil
}
