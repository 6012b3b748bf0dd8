package ledger

import (
	"context"
	"errors"
	"testing"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// readerWithoutLeader fails every read, as a node does that has lost its leader.
type readerWithoutLeader struct{}

var errNoLeader = errors.New("no leader")

func (readerWithoutLeader) Read(context.Context, fsm.Level, func(*store.View) error) error {
	return errNoLeader
}

func TestAFailedReadAfterABookingSaysThatTheOutcomeIsUnknown(t *testing.T) {
	a := &area{Services: api.Services{Reader: readerWithoutLeader{}}}
	_, err := a.bookedLine(nil, "lin_1")
	if !errors.Is(err, api.ErrOutcomeUnknown) {
		t.Errorf("the error is %v, which lets a client believe that nothing was booked", err)
	}
}

func TestAFailedDecryptionOfAResultSaysThatTheOutcomeIsUnknown(t *testing.T) {
	keys, err := personal.New(personal.Options{Reader: readerWithoutLeader{}})
	if err != nil {
		t.Fatal(err)
	}
	a := &area{Services: api.Services{Personal: keys}}
	_, err = a.open(nil, "sealed")
	if !errors.Is(err, api.ErrOutcomeUnknown) {
		t.Errorf("the error is %v, which lets a client believe that nothing was booked", err)
	}
}
