package simulate

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/node/tools/testenv"
)

// wish is a number that whoever runs make simulate has given.
func wish(variable string, otherwise uint64) uint64 {
	return testenv.Years.Number(variable, otherwise)
}

// TestYears is make simulate. Without YEARS it runs six weeks of one seed.
func TestYears(t *testing.T) {
	first, count, days := uint64(1), uint64(1), uint64(42)
	isWished := os.Getenv("YEARS") != ""
	if isWished {
		err := testenv.Years.Check()
		if err != nil {
			t.Fatal(err)
		}
		first, count, days = wish("SEED", 1), wish("COUNT", 1), wish("DAYS", 365)
	}
	if !hasTwoOperators() {
		t.Log("Only root without a login can be two operators, so no year has dual control or a sanctions list.")
	}
	met := newMeetings()
	if path := os.Getenv("STORY"); isWished && path != "" {
		tell(t, path, readStory(t, path), options{meetings: met, keepIn: os.Getenv("KEEP"), keepsAlways: true})
		count = 0
	}
	if isWished && wish("HABITS", 0) != 0 {
		measureHabits(t, first, count, int64(wish("DAYS", 60)))
		return
	}
	for year := range count {
		seed := first + year
		o := options{meetings: met}
		if dir := os.Getenv("KEEP"); isWished && dir != "" {
			o.keepIn = filepath.Join(dir, fmt.Sprint(seed))
		}
		inUS := isWished && wish("US", 0) != 0
		s := newMix(seed, inUS).story(int64(days))
		if isWished && wish("BUSY", 0) != 0 {
			s = busyStoryOf(seed, int64(days), inUS)
		}
		if isWished && wish("BANKS", 0) != 0 {
			s = banksStoryOf(seed, int64(days))
		}
		tell(t, fmt.Sprint("SEED=", seed), s, o)
	}
	t.Log(met)
}

func TestAWeekOfTheBusyFirm(t *testing.T) {
	tell(t, "BUSY=1 DAYS=7 SEED=1", busyStoryOf(1, 7, false), options{})
}

func TestAMonthOfTheFirmThatChangesABank(t *testing.T) {
	tell(t, "BANKS=1 DAYS=30 SEED=1", banksStoryOf(1, 30), options{})
}

// tell plays a story, and reports how it has ended.
func tell(t *testing.T, name string, s story, o options) {
	began := time.Now()
	broken := play(t.Context(), s, o)
	if broken == nil {
		t.Logf("%s: %d steps hold, in %v", name, len(s), time.Since(began).Round(time.Second))
		return
	}
	t.Errorf("%s fails %v", name, broken)
	if os.Getenv("YEARS") != "" {
		report(t, s, broken, wish("SHRINK", 300))
	}
}

func readStory(t *testing.T, path string) story {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	s, err := parseStory(string(text))
	if err != nil {
		t.Fatalf("%s: %v", path, err)
	}
	return s
}

// report shrinks a story that has failed, for at most so many seconds.
func report(t *testing.T, s story, broken *violation, seconds uint64) {
	deadline := time.Now().Add(time.Duration(seconds) * time.Second)
	usual := waitTimeout
	defer func() { waitTimeout = usual }()
	if broken.rule == nothingStuck || broken.rule == booksAgree || broken.rule == allCanLeave || broken.rule == noEventLost {
		waitTimeout = time.Second // Such a story waits that long each time it fails.
	}
	s = shrink(s[:min(len(s), broken.step)], func(shorter story) bool {
		again := play(t.Context(), shorter, options{})
		if again == nil || !again.isLike(broken) {
			return false
		}
		broken = again
		return true
	}, func() bool { return time.Now().Before(deadline) })
	t.Logf("Save this as testdata/NAME.txt:\n# %s\n%s", strings.ReplaceAll(broken.Error(), "\n", "\n# "), s)
}

// TestStories plays each story that has once failed.
func TestStories(t *testing.T) {
	files, err := os.ReadDir("testdata")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(file.Name(), ".txt"), func(t *testing.T) {
			tell(t, file.Name(), readStory(t, filepath.Join("testdata", file.Name())), options{})
		})
	}
}

func TestTheJudgeNoticesAGuardThatIsOff(t *testing.T) {
	for guard, c := range map[string]struct {
		story    string
		broken   rule
		needsTwo bool
	}{
		"COFFER_STRICT_SCOPES":       {"open shop\ndeposit shop ann 1000 without-reference\nnight 1\nimport shop in-order\ntry-alone shop bob", nobodyAlone, false},
		"COFFER_DUAL_CONTROL_STRICT": {"open shop\nswitch-dual-control-on\ntry-alone shop bob", nobodyAlone, true},
		"COFFER_STRICT_SCREENING":    {"open shop\nlist ann\nborrow ann 1000", stopsHold, true},
	} {
		if c.needsTwo && !hasTwoOperators() {
			continue
		}
		s, err := parseStory("begin-with 0.6\n" + c.story)
		if err != nil {
			t.Fatal(err)
		}
		broken := play(t.Context(), s, options{checkOff: guard})
		if broken == nil || broken.rule != c.broken {
			t.Errorf("without %s the story ends with %v, want the rule: %s", guard, broken, c.broken)
		}
	}
}

func TestTheJudgeNoticesAKindThatTheQueueLacks(t *testing.T) {
	s, err := parseStory("open aevion\nwind-up aevion ann leaves plainly")
	if err != nil {
		t.Fatal(err)
	}
	broken := play(t.Context(), s, options{hiddenKind: "waiting:"})
	want := fmt.Sprintf("aevion still owes %d in waiting:KZT:", smallSum)
	if broken == nil || broken.rule != allCanLeave || !strings.HasPrefix(broken.detail, want) {
		t.Errorf("the story ends with %v, want: %s", broken, want)
	}
}

func TestTheJudgeNoticesAnEventThatAConsumerHasLost(t *testing.T) {
	s, err := parseStory("open shop\nhold ann 10\nconsume tables\nend-hold 0 release\nborrow ann 5\nconsume webhooks\nconsume events\nconsume tables")
	if err != nil {
		t.Fatal(err)
	}
	isRelease := func(e event) bool { return e.Type == "hold.released" }
	for name, loseRelease := range map[string]func(*shop){
		fromWebhooks: func(s *shop) {
			s.receiver.mu.Lock()
			defer s.receiver.mu.Unlock()
			maps.DeleteFunc(s.receiver.taken, func(_ string, e event) bool { return isRelease(e) })
		},
		fromEvents: func(s *shop) { s.polled = slices.DeleteFunc(s.polled, isRelease) },
		fromTables: func(s *shop) {
			files := s.readFiles(filepath.Join(s.tables[ledgerName].dir, "holds"))
			s.must(os.Remove(slices.Max(slices.Collect(maps.Keys(files)))))
		},
	} {
		broken := play(t.Context(), s, options{afterSteps: func(w *world) { w.withShop(loseRelease) }})
		want := name + " give a wrong copy"
		if broken == nil || broken.rule != noEventLost || broken.step <= len(s) || !strings.HasPrefix(broken.detail, want) {
			t.Errorf("the story ends with %v, want after its last step: %s", broken, want)
		}
	}
}

func TestASeedHasOneStoryWhichIsReadAsItIsWritten(t *testing.T) {
	used := map[string]bool{busyDayName: true} // Only the busy firm has it.
	for _, o := range measuringOperations() {
		used[o.name] = true
	}
	for seed := range uint64(20) {
		s := storyOf(seed, 365)
		read, err := parseStory("\ufeff# A comment.\n\n" + strings.ReplaceAll(s.String(), "\n", " # Another.\r\n"))
		if err != nil || read.String() != storyOf(seed, 365).String() || s.String() == storyOf(seed+1, 365).String() {
			t.Fatalf("seed %d: %v", seed, err)
		}
		withBanks, err := parseStory(banksStoryOf(seed, 365).String())
		if err != nil || withBanks.String() != banksStoryOf(seed, 365).String() {
			t.Fatalf("seed %d with several banks: %v", seed, err)
		}
		for _, next := range slices.Concat(s, withBanks) {
			used[next.name] = true
		}
	}
	if len(used) != len(operations) {
		t.Errorf("twenty years use %d of %d operations", len(used), len(operations))
	}
	for wrong, want := range map[string]string{
		"":                            "has no step",
		"dance":                       "borrow ann|bob|cara|dev NUMBER",
		"night 1\nnight":              "line 2",
		"night -1":                    "write night NUMBER",
		"deposit shop zoe 1 mistyped": "ann|bob",
		"open qash\nborrow ann 5":     "open shop",
	} {
		if _, err := parseStory(wrong); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q gives %v, want %q", wrong, err, want)
		}
	}
}

func TestAStoryShrinksToTheStepsThatMatter(t *testing.T) {
	var s story
	for i := range 500 {
		s = append(s, step{name: fmt.Sprint(i)})
	}
	fails := func(s story) bool {
		has := func(name string) bool {
			return slices.ContainsFunc(s, func(next step) bool { return next.name == name })
		}
		return has("7") && has("250") && has("499")
	}
	if got := shrink(s, fails, func() bool { return true }).String(); got != "7\n250\n499\n" {
		t.Errorf("the story is:\n%s", got)
	}
}
