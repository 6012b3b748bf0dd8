package command

import (
	"reflect"
	"slices"
	"testing"
)

// A command that took its directory in another way would write past the handover.
// The script owner.txtar runs the commands that write as root.
func TestTheHandoverFindsTheDataDirectoryOfEveryCommand(t *testing.T) {
	grammar, err := Grammar()
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	for _, leaf := range grammar.Leaves(false) {
		flags := slices.Concat(leaf.AllFlags(false)...)
		var places []reflect.Value
		for _, flag := range flags {
			if slices.Contains(flag.Envs, "COFFER_DATA_DIR") {
				places = append(places, flag.Target)
			}
		}
		for node := leaf; node != nil; node = node.Parent {
			field := reflect.Indirect(node.Target).FieldByName("DataDir")
			if field.IsValid() {
				places = append(places, field)
			}
		}
		for _, place := range places {
			place.SetString("/var/lib/coffer")
			if dataDirIn(flags) != "/var/lib/coffer" {
				t.Errorf("%s has a data directory that is not its flag --data-dir", leaf.FullPath())
			}
			place.SetString("")
			found = append(found, leaf.FullPath())
		}
	}
	if !slices.Contains(found, "coffer compact") {
		t.Errorf("the test has seen only these commands: %v", found)
	}
}
