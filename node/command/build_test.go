package command

import (
	"runtime/debug"
	"testing"
)

func TestTheVersionNamesTheCommit(t *testing.T) {
	noted := func(modified string) []debug.BuildSetting {
		return []debug.BuildSetting{
			{Key: "vcs", Value: "git"}, {Key: "vcs.revision", Value: "0123456789abcdef0123456789abcdef01234567"}, {Key: "vcs.modified", Value: modified},
		}
	}
	for _, c := range []struct {
		linked string
		noted  []debug.BuildSetting
		want   string
	}{
		{"", noted("false"), "0123456789ab"},
		{"", noted("true"), "0123456789ab-dirty"},
		{"v2.0.0", noted("true"), "v2.0.0"},
		{"", []debug.BuildSetting{{Key: "vcs.modified", Value: "true"}}, "dev"},
		{"", nil, "dev"},
	} {
		if got := versionOf(c.linked, c.noted); got != c.want {
			t.Errorf("%q and %v: %q, want %q", c.linked, c.noted, got, c.want)
		}
	}
}
