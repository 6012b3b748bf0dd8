package release

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/snapshot"
	"coffer/store"
)

// schema lists what a program puts into its log, its state and its backups, each
// fact with the state-machine version that declares it. Releases have recorded these lines, so the form
// of a line must never change.
type schema map[string]uint32

func (s schema) add(since uint32, format string, values ...any) {
	s[fmt.Sprintf(format, values...)] = max(since, fsm.FirstVersion)
}

// handlers returns today's commands by name.
func handlers(t *testing.T) map[string]fsm.Handler {
	return fsmtest.New(t, fsmtest.Options{Modules: modules.All(), Unchecked: true}).Machine().Handlers()
}

// retiredSettings stand in old logs and states, although nobody can set them today.
var retiredSettings = []*settings.Setting{
	settings.LegacyGuardLevel.Setting, settings.LegacyPauseExports.Setting, settings.LegacyBranchAfterRestore.Setting,
	settings.LegacyRequireAccountKey.Setting, settings.LegacyDualControlKeys.Setting, settings.LegacySSOTwoFactors.Setting,
	settings.LegacyQashCheckEntries.Setting, settings.LegacyCheckPayouts.Setting, settings.LegacyStrictDualControl.Setting,
	settings.LegacyStrictScopes.Setting, settings.LegacyStrictScreening.Setting, settings.LegacyPayoutsWithoutAddress.Setting,
}

// stored lists today's schema.
func stored(t *testing.T) schema {
	s := schema{}
	for name, envelope := range map[string]any{
		"request": fsm.Request{}, "entry": fsm.Entry{}, "outcome": fsm.Outcome{}, "applied": store.Applied{},
		"backup-header": snapshot.Header{}, "backup-footer": snapshot.Footer{},
	} {
		s.addMembers(fsm.FirstVersion, name+" ", reflect.TypeOf(envelope))
	}
	for name, h := range handlers(t) {
		since := h.Since()
		s.add(since, "command %s", name)
		s.addMembers(since, name+" input ", reflect.TypeOf(h.Input()))
		s.addMembers(since, name+" result ", reflect.TypeOf(h.Result()))
		for _, r := range h.Rejects() {
			s.add(since, "rejection %s %s of kind %d", name, r.Code, r.Kind)
		}
	}
	for _, module := range fsm.WithSystem(modules.All()) {
		for _, r := range module.Refusals {
			s.add(fsm.FirstVersion, "rejection * %s of kind %d", r.Code, r.Kind)
		}
		for _, table := range module.Tables.All() {
			s.addTable(table)
		}
	}
	for _, setting := range slices.Concat(settings.All(), retiredSettings) {
		s.add(setting.Since(), "setting %s", setting.Name)
	}
	return s
}

// addTable lists a table with its indexes, or a journal. It reads the types of keys and rows
// from the methods that return a row.
func (s schema) addTable(table store.Shape) {
	value := reflect.ValueOf(table)
	bucket := value.Elem().FieldByName("bucket").Elem()
	name := bucket.FieldByName("name").String()
	since := uint32(bucket.FieldByName("since").Uint())
	kind, _, _ := strings.Cut(value.Elem().Type().Name(), "[")
	switch kind {
	case "Table", "Partitioned":
		get := value.MethodByName("Get").Type()
		kind += " by " + nameOfKey(get.In(1))
		s.addMembers(since, name+" ", get.Out(0))
	case "Journal":
		s.addMembers(since, name+" ", value.MethodByName("At").Type().Out(0))
	}
	s.add(since, "table %s: %s", name, kind)
	for _, index := range store.IndexesOf(table) {
		kind := "Index"
		if index.Unique {
			kind = "Unique"
		}
		s.add(max(since, index.Since), "index %s: %s by %s", index.Name, kind, nameOfKey(index.Key))
	}
}

var packagePath = regexp.MustCompile(`[\w/]+\.`)

func nameOfKey(key reflect.Type) string { return packagePath.ReplaceAllString(key.String(), "") }

// addMembers lists the members of a structure at every depth. A line has the name
// of the field too: a number that is reused for another text would not show otherwise.
func (s schema) addMembers(ownerSince uint32, path string, typ reflect.Type, within ...reflect.Type) {
	for typ.Kind() == reflect.Pointer || typ.Kind() == reflect.Slice {
		typ = typ.Elem()
	}
	if typ.Kind() != reflect.Struct || slices.Contains(within, typ) {
		return
	}
	for field := range typ.Fields() {
		number, options, _ := strings.Cut(field.Tag.Get("cbor"), ",")
		if !field.IsExported() || number == "-" {
			continue
		}
		declared, _ := strconv.ParseUint(field.Tag.Get("since"), 10, 32) // Without a valid tag it declares no version.
		since := max(ownerSince, uint32(declared))
		s.add(since, "member %s%s: %s %s%s", path, number, field.Name, formOf(field.Type), strings.TrimPrefix(options, "keyasint"))
		s.addMembers(since, path+number+".", field.Type, append(within, typ)...)
	}
}

// formOf describes a type without the names that Go code gives it.
func formOf(typ reflect.Type) string {
	switch typ.Kind() {
	case reflect.Pointer:
		return "*" + formOf(typ.Elem())
	case reflect.Slice:
		return "[]" + formOf(typ.Elem())
	case reflect.Array:
		return fmt.Sprintf("[%d]%s", typ.Len(), formOf(typ.Elem()))
	default:
		return typ.Kind().String()
	}
}
