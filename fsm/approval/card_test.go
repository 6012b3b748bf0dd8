package approval_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/store"
)

// changeTogether changes a setting as ann and bob, and goes on as bob.
func (o *office) changeTogether(name, value string) {
	o.As(ann)
	o.wants(settings.UpdateSettings.Name, func() error { return o.change(name, value) })
	o.As(bob)
	o.Equal(o.change(name, value), nil)
}

// staleFee returns a request of ann for no fee, after which the fee has changed. It goes on as bob.
func staleFee(b *bank.Bank) (*office, store.ID) {
	o := control(b)
	o.As(ann)
	id := o.wants(settings.UpdateSettings.Name, func() error { return o.change("QPAYNET_FEE_PPM", "0") })
	o.changeTogether("QPAYNET_FEE_PPM", "9")
	return o, id
}

func TestRepeatingAStaleCommandAsksAnew(t *testing.T) {
	o, stale := staleFee(bank.New(t, fsmtest.Options{}))
	fresh := o.wants(settings.UpdateSettings.Name, func() error { return o.change("QPAYNET_FEE_PPM", "0") })
	o.Equal(o.Card(fresh).Changes[0].Fields[1], fsm.Field{Name: "value", Format: fsm.AsSetting, Changes: true, Before: "9", Value: "0"})
	_ = fsmtest.Rejects(o.Machine, approval.ApproveDanger, approval.Decide{ID: stale}, approval.ErrDecided)
	o.As(ann)
	o.Equal(o.change("QPAYNET_FEE_PPM", "0"), nil)
}

func TestAtGuardLevel4AnOperatorStillApprovesAStaleRequest(t *testing.T) {
	o, stale := staleFee(bank.New(t, fsmtest.Options{Version: 6}))
	o.changeTogether(settings.LegacyGuardLevel.Name, "4")
	o.Equal(fsmtest.Must(o.Machine, approval.ApproveDanger, approval.Decide{ID: stale}).Status, approval.Approved)
}
