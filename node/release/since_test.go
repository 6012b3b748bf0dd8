package release

import (
	"reflect"

	"coffer/fsm"
	"coffer/fsm/settings"
)

func defaultAt(s *settings.Setting, mode string, _ uint32) string { return s.Default(mode) }
func settingSince(*settings.Setting) uint32                       { return 1 }
func commandSince(fsm.Handler) uint32                             { return 1 }
func bucketSince(reflect.Value) uint32                            { return 1 }
