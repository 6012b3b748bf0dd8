package list

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"
)

// The formats. Each but Own is also the usual name of its list.
const (
	SDN    = "ofac-sdn"
	NonSDN = "ofac-non-sdn"
	UN     = "un"
	EU     = "eu"
	UK     = "uk"
	Own    = "own"
)

// File is one file of a list, gzipped or not.
type File struct {
	Name    string `json:"name"`
	Content []byte `json:"content"`
}

// List is what the files of one version say.
type List struct {
	Format  string
	Entries []Entry
	Skipped int      // aliases and remarks of entries that the list lacks, and an authority's entries without name or identifier
	Missing []string // OFAC's files with aliases and remarks that were not given
	Files   []File   // unpacked, in the order in which SHA256 has them

	// Published is when the file says that it was made, in UTC. It is zero if the file has no such date, as CSV, or one that cannot be read.
	// The UK states only the day, which counts from midnight.
	Published time.Time
}

// SHA256 is the hash of the unpacked files, one after the other.
func (l *List) SHA256() string {
	sum := sha256.New()
	for _, f := range l.Files {
		sum.Write(f.Content)
	}
	return hex.EncodeToString(sum.Sum(nil))
}

// Aliases counts all names but the first of each entry.
func (l *List) Aliases() (count int) {
	for i := range l.Entries {
		count += max(len(l.Entries[i].Names)-1, 0)
	}
	return count
}

// Read reads the files of one list. Only OFAC's has several. An error names the file and the cause, and no listed party.
func Read(files []File) (*List, error) {
	l, err := read(files, new(budget))
	if err != nil {
		return nil, err
	}
	if err := l.check(); err != nil {
		return nil, inFile(l.Files[0], err)
	}
	return l, nil
}

// ReadStored reads files that Read has accepted, in this release or an earlier one. No limit that was added since refuses them.
// It must not be given other files, because those can take any amount of memory.
func ReadStored(files []File) (*List, error) { return read(files, &budget{isStored: true}) }

func read(files []File, b *budget) (*List, error) {
	unpacked, err := unpack(files)
	if err != nil {
		return nil, err
	}
	var l *List
	first := unpacked[0]
	switch {
	case slices.ContainsFunc(unpacked, isOFAC):
		l, err = readOFAC(unpacked, b)
	case len(unpacked) > 1:
		return nil, errors.New("only OFAC's list has several files: import each of these files separately")
	case isXML(first.Content):
		l, err = readXML(first.Content, b)
		err = inFile(first, err)
	default:
		l, err = readOwn(first.Content, b)
		err = inFile(first, err)
	}
	if err != nil {
		return nil, err
	}
	if l.Files == nil {
		l.Files = unpacked
	}
	for i := range l.Entries {
		l.Entries[i].dropRepetitions()
	}
	return l, nil
}

func inFile(f File, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", cmp.Or(f.Name, "the file"), err)
}

func unpack(files []File) (unpacked []File, err error) {
	if len(files) == 0 {
		return nil, errors.New("no file was given: name the file of the list")
	}
	room := int64(MaxBytes)
	for _, f := range files {
		if bytes.HasPrefix(f.Content, []byte{0x1f, 0x8b}) {
			f.Content, err = gunzip(f.Content, room+1)
		}
		room -= int64(len(f.Content))
		switch {
		case err != nil:
			return nil, inFile(f, fmt.Errorf("its gzip is incomplete or damaged, so download it again: %w", err))
		case room < 0:
			return nil, inFile(f, fmt.Errorf("the list is larger than the limit of %d MiB, unpacked", MaxBytes>>20))
		case len(bytes.TrimSpace(f.Content)) == 0:
			return nil, inFile(f, errors.New("the file is empty"))
		}
		unpacked = append(unpacked, f)
	}
	return unpacked, nil
}

func gunzip(packed []byte, most int64) ([]byte, error) {
	in, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(in, most))
}
