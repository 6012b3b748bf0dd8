package command

import (
	"cmp"
	"runtime/debug"
)

// BuildOf describes this program. The version is the one given to the linker, else the
// commit that Go has noted, else "dev". Go notes a commit only when it builds in a clone.
func BuildOf(linked string) Build {
	var noted []debug.BuildSetting
	if info, ok := debug.ReadBuildInfo(); ok {
		noted = info.Settings
	}
	return Build{Version: versionOf(linked, noted)}
}

// commitDigits is how much of a commit's hash names it.
const commitDigits = 12

// versionOf marks a commit with changes as git describe does.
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
