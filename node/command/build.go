package command

import (
	"cmp"
	"runtime/debug"
)

// BuildOf describes this program. The version is linked, the value given to the linker. If that is empty, it is the
// commit that Go recorded, or else "dev". Go records a commit only when it builds in a git clone.
func BuildOf(linked string) Build {
	var noted []debug.BuildSetting
	if info, ok := debug.ReadBuildInfo(); ok {
		noted = info.Settings
	}
	return Build{Version: versionOf(linked, noted)}
}

// commitDigits is how many hex digits of a commit's hash appear in the version.
const commitDigits = 12

// versionOf chooses the version for BuildOf. Like git describe, it appends "-dirty" to the commit if the tree had
// uncommitted changes.
func versionOf(linked string, noted []debug.BuildSetting) string {
	var commit, mark string
	for _, setting := range noted {
		switch {
		case setting.Key == "vcs.revision":
			commit = setting.Value[:min(len(setting.Value), commitDigits)]
		case setting.Key == "vcs.modified" && setting.Value == "true":
			mark = "-dirty"
		}
	}
	if commit != "" {
		commit += mark
	}
	return cmp.Or(linked, commit, "dev")
}
