package settings_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/store"
)

const fee = "QPAYNET_FEE_PPM"

func configuration(node, name, text string) settings.Configuration {
	return settings.Configuration{Node: node, Values: []settings.Configured{{Name: name, Text: text}}}
}

func record(b *bank.Bank, c settings.Configuration) {
	b.Helper()
	b.As(fsm.Actor{Kind: fsm.Node, ID: c.Node})
	fsmtest.Must(b.Machine, settings.RecordConfiguration, c)
}

func disagreements(b *bank.Bank) (names []string) {
	b.Read(func(v *store.View) {
		for _, alarm := range modules.Alarms(v) {
			if alarm.Kind == modules.SettingsDisagree {
				names = append(names, alarm.Node)
			}
		}
	})
	return names
}

func TestANodeWhoseBackupWasRestoredElsewhereDisagreesWithNobody(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	record(b, configuration("before", fee, "500"))
	record(b, configuration("after", fee, "700"))
	b.Equal(len(disagreements(b)), 0)
}

func TestARemovedMemberDisagreesWithNobody(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.AsNode(func() { fsmtest.Must(b.Machine, fsm.Admit, fsm.Admission{Node: "a", Address: "127.0.0.1:7001"}) })
	record(b, configuration("a", fee, "500"))
	record(b, configuration("b", fee, "700"))
	b.Equal(disagreements(b), []string{fee})
	fsmtest.Must(b.Machine, fsm.RemoveMember, fsm.Removal{Node: "a"})
	b.Equal(len(disagreements(b)), 0)
}

func TestTwoSpellingsOfOneValueAreNoDisagreement(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.AsNode(func() { fsmtest.Must(b.Machine, fsm.Admit, fsm.Admission{Node: "a", Address: "127.0.0.1:7001"}) })
	for _, c := range []struct{ name, one, other string }{
		{fee, "500", "0500"},
		{"COFFER_REQUEST_RETENTION", "2d", "48h"},
		{"QPAYNET_ADMIN_EMAILS", "a,b", " a, b,"},
	} {
		record(b, configuration("a", c.name, c.one))
		record(b, configuration("b", c.name, c.other))
		b.Equal(len(disagreements(b)), 0)
	}
}

func TestAStartUndoesOnlyWhatItMayChange(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	undoes := func(name, text string) (undone bool) {
		s, _ := settings.Find(name)
		b.Read(func(v *store.View) { undone = configuration("a", name, text).Undoes(v, s) })
		return undone
	}
	must(b, set(fee, "2000"), set("COFFER_SANDBOX", "0"))
	b.Equal(undoes(fee, "500"), true)
	b.Equal(undoes(fee, "2000"), false)
	b.Equal(undoes("COFFER_SANDBOX", "1"), true)
	b.Equal(undoes("COFFER_DUAL_CONTROL", "1"), false)
	must(b, reset(fee))
	b.Equal(undoes(fee, "2000"), true)
	b.Equal(undoes(fee, "1000"), false)
}

func TestWhatANodeChangesIsInTheAuditLogFromVersion3(t *testing.T) {
	for version, want := range map[uint32]uint64{2: 0, 3: 1} {
		b := bank.New(t, fsmtest.Options{Version: version})
		var before uint64
		b.Read(func(v *store.View) { before, _ = fsm.AuditLength(v) })
		b.As(fsm.Actor{Kind: fsm.Node, ID: "a"})
		wanted := update(set(fee, "500"), set("COFFER_DUAL_CONTROL", "1"))
		fsmtest.Must(b.Machine, settings.UpdateSettings, wanted)
		fsmtest.Must(b.Machine, settings.UpdateSettings, wanted)
		b.Read(func(v *store.View) {
			lines := fsm.Audit(v, before, 10)
			b.Equal(uint64(len(lines)), want)
			for _, line := range lines {
				var made settings.Update
				b.Equal(store.Decode(line.Input, &made), nil)
				b.Equal(made, update(set(fee, "500")))
				b.Equal(line.Actor.ID, "a")
			}
		})
	}
}
