package clients

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"
)

var notAlphanumeric = regexp.MustCompile(`[^0-9a-z]+`)

// pythonVersion is a version as PEP 440 has it. What pip would not take as a number goes after a plus sign.
func (r Release) pythonVersion() string {
	number, rest := "0.0.0", "g"+r.Version
	if parts := semantic.FindStringSubmatch(r.Version); parts != nil {
		number, rest = parts[2], parts[3]
	}
	rest = strings.Trim(notAlphanumeric.ReplaceAllString(strings.ToLower(rest), "."), ".")
	if rest == "" {
		return number
	}
	return number + "+" + rest
}

// WheelName is the name of the wheel among the files of Python.
func (r Release) WheelName() string {
	return "coffer_ledger-" + r.pythonVersion() + "-py3-none-any.whl"
}

// wheelOf packs files as a wheel, which pip installs without a build tool. The same files give the same bytes.
func (r Release) wheelOf(sources Files) ([]byte, error) {
	info := "coffer_ledger-" + r.pythonVersion() + ".dist-info/"
	files := maps.Clone(sources)
	files[info+"METADATA"] = []byte("Metadata-Version: 2.1\nName: coffer-ledger\nVersion: " + r.pythonVersion() +
		"\nSummary: The client of Coffer's ledger API\nLicense: Apache-2.0\nRequires-Python: >=3.10\n")
	files[info+"WHEEL"] = []byte("Wheel-Version: 1.0\nGenerator: coffer\nRoot-Is-Purelib: true\nTag: py3-none-any\n")
	names := slices.Sorted(maps.Keys(files))
	var record []byte
	for _, name := range names {
		sum := sha256.Sum256(files[name])
		record = fmt.Appendf(record, "%s,sha256=%s,%d\n", name, base64.RawURLEncoding.EncodeToString(sum[:]), len(files[name]))
	}
	files[info+"RECORD"] = append(record, info+"RECORD,,\n"...)

	var wheel bytes.Buffer
	archive := zip.NewWriter(&wheel)
	for _, name := range append(names, info+"RECORD") {
		header := &zip.FileHeader{Name: name, Method: zip.Deflate, Modified: time.Date(2020, time.January, 1, 0, 0, 0, 0, time.UTC)}
		header.SetMode(0o644)
		file, err := archive.CreateHeader(header)
		if err == nil {
			_, err = file.Write(files[name])
		}
		if err != nil {
			return nil, err
		}
	}
	err := archive.Close()
	return wheel.Bytes(), err
}
