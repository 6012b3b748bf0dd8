package serial_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/serial"
	"coffer/store"
)

func TestNumbersSkipThoseOfALostHistoryFromVersion2On(t *testing.T) {
	take := fsm.Command[fsm.Nothing, taken]{Name: "tickets.take/1"}
	tickets := fsm.Module{Name: "tickets", Commands: []fsm.Handler{fsm.Handle(take, func(ctx *fsm.Context, _ fsm.Nothing) (taken, error) {
		return taken{Number: serial.Kind("tickets").NextUnused(ctx)}, nil
	})}}
	const hundredthsAtStart = uint64(int64(fsmtest.Start) / (store.Second / 100))
	for version, want := range map[uint32]uint64{1: 2, 2: hundredthsAtStart} {
		b := bank.New(t, fsmtest.Options{Version: version}, tickets)
		b.Equal(fsmtest.Must(b.Machine, take, fsm.Nothing{}).Number, uint64(1))
		b.AsNode(func() {
			fsmtest.Must(b.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restore", Node: "node-1"})
		})
		b.Equal(fsmtest.Must(b.Machine, take, fsm.Nothing{}).Number, want)
	}
}

type taken struct {
	Number uint64 `cbor:"1,keyasint"`
}
