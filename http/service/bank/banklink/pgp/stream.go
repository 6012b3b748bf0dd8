package pgp

import (
	"fmt"
	"io"
)

// source and sink pass a limited number of bytes, and remember why they have stopped. The library reports
// any failure below it as damage, but a lost connection or a full disk is no fault of the file.
type (
	source struct {
		from io.Reader
		meter
	}
	sink struct {
		to io.Writer
		meter
	}
)

type meter struct {
	passed, limit int64
	err           error
}

func (s *source) Read(p []byte) (int, error) {
	if s.err != nil {
		return 0, s.err
	}
	n, err := s.from.Read(p)
	s.passed += int64(n)
	if s.passed > s.limit {
		err = tooLarge(s.limit)
	}
	if err != io.EOF {
		s.err = err
	}
	return n, err
}

func (s *sink) Write(p []byte) (n int, err error) {
	s.passed += int64(len(p))
	if s.passed > s.limit {
		s.err = tooLarge(s.limit)
		return 0, s.err
	}
	n, s.err = s.to.Write(p)
	return n, s.err
}

func tooLarge(limit int64) *Refusal {
	return &Refusal{fmt.Sprintf("the file is too large: it has more than %d bytes", limit)}
}
