package audit

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
)

// readProof reads a receipt or a proof with parse. A file that is plainly something else is not judged.
// It has the exit code and the reason of a damaged one, on which programs rely.
func readProof(path, expected string, parse func([]byte) error) *Finding {
	text, wrong := readGiven(path)
	if wrong != nil {
		wrong.advise(AdviceOnPath(path))
		wrong.mistaken = wrong.Advice != ""
		return wrong
	}
	err := parse(text)
	if err == nil {
		return nil
	}
	advice := adviceOnKind(path, text)
	if advice == "" || len(text) == 0 {
		return damaged(path, err).advise(advice)
	}
	wrong = damaged(path, "something else").advise(advice)
	wrong.Expected = expected
	wrong.mistaken = true
	return wrong
}

// AdviceOnPath says how to verify a file or folder that was given to the wrong command.
// It is empty if the kind is not known.
func AdviceOnPath(path string) string {
	info, err := os.Stat(path)
	if err == nil && info.IsDir() {
		return "This is a folder. Check a snapshot with coffer verify snapshot."
	}
	if err != nil || !info.Mode().IsRegular() {
		return ""
	}
	file, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer func() { _ = file.Close() }()
	start, err := io.ReadAll(io.LimitReader(file, maxFile))
	if err != nil {
		return ""
	}
	return adviceOnKind(path, start)
}

// tarMagicOffset is where the first header of a tar archive names its format.
const tarMagicOffset = 257

func adviceOnKind(path string, text []byte) string {
	switch {
	case new(receiptCheck).parse(text) == nil:
		return "This file is a receipt. Check it with coffer verify receipt."
	case new(balanceCheck).parse(text) == nil:
		return "This file is the proof of a balance. Check it with coffer verify balance."
	case new(screeningCheck).parse(text) == nil:
		return "This file is a proof of screening. Check it with coffer verify screening."
	case len(text) > tarMagicOffset && bytes.HasPrefix(text[tarMagicOffset:], []byte("ustar")):
		return "This file is a tar archive. Unpack it into a folder, and check that with coffer verify snapshot."
	case filepath.Base(path) == balancesFile:
		return "A file of this name is part of a snapshot. Check its folder with coffer verify snapshot."
	case len(text) == 0:
		return "This file is empty, perhaps because its download failed. Ask for it again."
	}
	return ""
}
