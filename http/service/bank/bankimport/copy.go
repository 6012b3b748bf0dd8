package bankimport

import (
	"io"

	"coffer/fsm"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankcopy"
)

// ContentOf reads a file that a person has given, which may be a bank link's encrypted copy. The reader returns ErrFile for a copy
// that is damaged, or whose data key this node lacks.
func ContentOf(file io.Reader, keys *personal.Keys) io.Reader { return &given{file: file, keys: keys} }

// given opens its file at the first read.
type given struct {
	file    io.Reader
	keys    *personal.Keys
	content io.Reader
	failure error
}

func (g *given) Read(to []byte) (count int, err error) {
	if g.content == nil && g.failure == nil {
		g.content, g.failure = bankcopy.Open(g.file, g.keys.Given)
	}
	err = g.failure
	if err == nil {
		count, err = g.content.Read(to)
	}
	if bankcopy.IsUnreadable(err) {
		err = ErrFile.With(fsm.Text("reason", err.Error()))
	}
	return count, err
}
