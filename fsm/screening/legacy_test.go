package screening_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
)

func TestARepeatedNoticeIsSuppressedFromVersion6On(t *testing.T) {
	for version, want := range map[uint32]int{5: 2, 6: 1} {
		o := open(bank.New(t, fsmtest.Options{Version: version}))
		o.Equal(len(o.raiseOnAnn(notice, notice).Alerts), want)
	}
}
