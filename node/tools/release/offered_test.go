package release

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
	"github.com/google/go-cmp/cmp"

	"coffer/fsm"
	"coffer/fsm/modules"
)

// breaks lists what a release offered and today's inventory lacks, and what a command
// of that release requires today and did not then.
func (in inventory) breaks(released []string) (breaks []string) {
	for _, line := range released {
		if !in[line] && !strings.HasSuffix(line, required) {
			breaks = append(breaks, "gone or changed: "+line)
		}
	}
	for _, line := range in.lines() {
		command, _, _ := strings.Cut(line, ":")
		if strings.HasSuffix(line, required) && slices.Contains(released, command) && !slices.Contains(released, line) {
			breaks = append(breaks, "new: "+line)
		}
	}
	return breaks
}

// offeredBreaks is like breaks, for the lines that the manual shows and for its alarms.
func (m *manual) offeredBreaks(released []string, today inventory) []string {
	// The lines of required flags promise nothing. They tell which requirements are not new.
	promised := linesWhere(released, func(line string) bool { return m.showsOffered(line) || strings.HasSuffix(line, required) })
	for _, name := range m.alarms {
		promised = append(promised, "alarm "+name)
	}
	return today.breaks(promised)
}

func TestWhatTheManualOfferedIsStillOffered(t *testing.T) {
	t.Parallel()
	m, released := pinnedManual(t), readLines(t, filepath.Join(pinned, offeredFixture))
	breaksAt := func(version uint32) []string {
		today := offered(t, version)
		for _, kind := range modules.AlarmKinds {
			today.add("alarm %s", kind.Name)
		}
		return m.offeredBreaks(released, today)
	}
	breaks := breaksAt(versionOf(t, pinned))
	for _, line := range breaksAt(fsm.NewestVersion) { // The defaults of settings depend on the version in force.
		if !slices.Contains(breaks, line) {
			breaks = append(breaks, "after finalizing, "+line)
		}
	}
	expectOnly(t, offeredDifferences, breaks)
}

func TestOnlyWhatTheManualShowsMustStayOffered(t *testing.T) {
	t.Parallel()
	m, released := pinnedManual(t), readLines(t, filepath.Join(pinned, offeredFixture))
	shown := []string{
		"alarm no_space",
		"command backup restore",
		"command serve: --data-dir reads COFFER_DATA_DIR",
		"command serve: --no-access-log",
		"exit refused: 3",
		"make test",
		"metric coffer_alerts_total",
		`setting COFFER_TIMEZONE in production defaults to "UTC"`,
		"variable COFFER_DATA_KEY_FILE",
	}
	unshown := []string{"command dev: --attached is a switch", "make program", "make test-smoke"}
	today := inventory{}
	for _, line := range released {
		today[line] = true
	}
	for _, name := range m.alarms {
		today.add("alarm %s", name)
	}
	expectBreaksOnlyFor(t, shown, unshown, today, func() []string { return m.offeredBreaks(released, today) })
}

// expectBreaksOnlyFor takes lines out of a complete inventory. Those that are shown must be reported, and no others.
func expectBreaksOnlyFor(t *testing.T, shown, unshown []string, today inventory, breaks func() []string) {
	t.Helper()
	for _, line := range slices.Concat(shown, unshown) {
		if !today[line] {
			t.Errorf("the pinned release lacks %q: choose another example", line)
		}
		delete(today, line)
	}
	var got []string
	for _, line := range breaks() {
		got = append(got, strings.TrimPrefix(line, "gone or changed: "))
	}
	if diff := cmp.Diff(slices.Sorted(slices.Values(shown)), slices.Sorted(slices.Values(got))); diff != "" {
		t.Errorf("(-shown +reported):\n%s", diff)
	}
}

func TestABrokenCommandLineIsNoticed(t *testing.T) {
	list := func(grammar any) inventory {
		parser, err := kong.New(grammar)
		check(t, err)
		in := inventory{}
		for _, child := range parser.Model.Children {
			in.addCommand(child.Name, child)
		}
		return in
	}
	released := list(&struct {
		Bench struct{} `cmd:""`
		Serve struct {
			Dir     string `env:"DIR" default:"data"`
			Quiet   bool
			Relaxed string `required:""`
		} `cmd:""`
	}{})
	today := list(&struct {
		Serve struct {
			Dir     string `env:"DATA_DIR" default:"files"`
			Key     string `required:""`
			Relaxed string
		} `cmd:""`
		Upgrade struct {
			Dir string `required:""`
		} `cmd:""`
	}{})
	want := []string{
		"gone or changed: command bench",
		`gone or changed: command serve: --dir defaults to "data"`,
		"gone or changed: command serve: --dir reads DIR",
		"gone or changed: command serve: --quiet is a switch",
		"new: command serve: --key is required",
	}
	if diff := cmp.Diff(want, today.breaks(released.lines())); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
