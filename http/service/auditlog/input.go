package auditlog

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"coffer/fsm/audit/staff"
	"coffer/fsm/modules"
	"coffer/store"
)

// input has the members of what a command was given. The zero input has none.
type input struct {
	decoded reflect.Value
	encoded []byte
	texts   map[string]string // in its place, for a row of a user's trail
}

// decode returns the zero input for what this program cannot read, such as the forged request of a node.
func decode(command string, payload []byte) input {
	h, known := modules.Handlers()[command]
	if !known {
		return input{}
	}
	in := h.Input()
	if store.Decode(payload, in) != nil {
		return input{}
	}
	return input{decoded: reflect.ValueOf(in).Elem(), encoded: payload}
}

// value is the member at a path such as "Subject.User", or nil.
func (in input) value(path string) any {
	if text, found := in.texts[path]; found {
		return text
	}
	member := staff.Member(in.decoded, path)
	if !member.IsValid() {
		return nil
	}
	return member.Interface()
}

// text is a member as it is printed, and empty if there is none.
func (in input) text(path string) string {
	switch value := in.value(path).(type) {
	case nil:
		return ""
	case []string:
		return strings.Join(value, ", ")
	default:
		return fmt.Sprint(value)
	}
}

// number is the value of an integer, or the length of a list.
func (in input) number(path string) int64 {
	switch member := staff.Member(in.decoded, path); {
	case member.Kind() == reflect.Slice:
		return int64(member.Len())
	case member.CanInt():
		return member.Int()
	case member.CanUint():
		return int64(member.Uint())
	}
	return 0
}

func decimal(n uint64) string { return strconv.FormatUint(n, 10) }

// unversioned is the name of a command without "/1".
func unversioned(command string) string {
	name, _, _ := strings.Cut(command, "/")
	return name
}
