//go:build measure

package bench

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/alecthomas/kong"

	_ "coffer/node/tools/testenv" // It keeps parallel tests from closing each other's connections.
)

func TestMain(m *testing.M) {
	serveFloor()
	m.Run()
}

// small are options with which the real program is measured for a moment:
// figures mean nothing, but every step is taken.
func small(t *testing.T, flags ...string) options {
	t.Helper()
	program := os.Getenv("COFFER_TEST_PROGRAM")
	if program == "" {
		program = filepath.Join(t.TempDir(), "coffer")
		if out, err := exec.Command("go", "build", "-tags", "hashicorpmetrics", "-o", program, "coffer").CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	var o options
	parser, err := kong.New(&o)
	if err != nil {
		t.Fatal(err)
	}
	_, err = parser.Parse(append([]string{
		"--program", program, "--dir", shortDir(t), "--duration", "200ms", "--clients", "4", "--wallets", "40", "--transfers", "20000", "--kills", "1",
	}, flags...))
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func TestBenchmarksRunOnTheRealProgram(t *testing.T) {
	rows := "P1,floor,P5,P6,P8,P9,P10,P12,P13,P15,P16,P17,P21,P22,P23,P24,P26,P35,P36,P38,failover"
	if os.Getenv("FAULTS") != "" {
		rows += ",P29,P33,P34,P37,P41,P42,P43,P44,cluster-full-ledger" // Each of these takes long to prepare its data.
	}
	o := small(t, "--only", rows)
	chosen, err := o.chosen()
	if err != nil {
		t.Fatal(err)
	}
	t.Run("row", func(t *testing.T) {
		for _, b := range chosen {
			t.Run(b.id, func(t *testing.T) {
				t.Parallel()
				figures, err := o.measure(t.Context(), b, o.Program)
				if errors.Is(err, errSkipped) {
					t.Skip(err)
				}
				if err != nil || len(figures) == 0 {
					t.Fatalf("%d figures, %v", len(figures), err)
				}
				for _, f := range figures {
					t.Log(f.line(b.id))
				}
			})
		}
	})
	if left, _ := filepath.Glob(filepath.Join(o.Dir, "*")); len(left) > 0 {
		t.Errorf("left behind: %s", left)
	}
}

func TestTwoBuildsTakeTurns(t *testing.T) {
	o := small(t, "--only", "P1", "--pairs", "2", "--verify")
	o.Against = o.Program
	var output strings.Builder
	if err := o.run(t.Context(), &output); err != nil {
		t.Fatalf("%v\n%s", err, &output)
	}
	line := regexp.MustCompile(`P1 +single transfers, durable +/s +A +[\d,.]+ +[\d,.]+ +B +[\d,.]+ +[\d,.]+ +A/B \d+\.\d\d x`)
	if err := o.compare(t.Context(), []benchmark{{id: "P0", verb: "unheard-of"}}, &output); err != nil || !strings.Contains(output.String(), "skipped") {
		t.Errorf("a benchmark whose verb a build lacks is not skipped: %v\n%s", err, &output)
	}
	if lacks(t.Context(), o.Program, postings.verb) {
		t.Errorf("%s would be skipped for this build", postings.id)
	}
	if !line.MatchString(output.String()) {
		t.Errorf("no two figures of each build with their ratio:\n%s", &output)
	}
}

func TestAnAnswerThatIsNotAsWantedEndsTheLoad(t *testing.T) {
	for path, want := range map[string]string{"/refused": "answer 503: busy", "/other": "no transactionId in the answer {}"} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/refused" {
				http.Error(w, "busy", http.StatusServiceUnavailable)
				return
			}
			_, _ = w.Write([]byte("{}"))
		}))
		defer server.Close()
		p := phase{2, time.Hour, func() stream {
			return func() ([]byte, string) { return appendRequest(nil, "POST", path, "", nil), "transactionId" }
		}, 1, []*node{{address: server.Listener.Addr().String()}}}
		if _, err := new(bank).load(t.Context(), p); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", path, err, want)
		}
	}
}

func TestVerdictFollowsTheTarget(t *testing.T) {
	for want, f := range map[string]figure{
		"P1 rate 20,000 /s >= 20,000 /s reached": {what: "rate", value: 20_000, unit: "/s", atLeast: 20_000},
		"P1 rate 1,999 /s >= 2,000 /s missed":    {what: "rate", value: 1_999, unit: "/s", atLeast: 2_000},
		"P1 start 1.50 s <= 2.00 s reached":      {what: "start", value: 1.5, unit: "s", atMost: 2},
		"P1 start 2.50 s <= 2.00 s missed late":  {what: "start", value: 2.5, unit: "s", atMost: 2, note: "late"},
		"P1 cost 118 us":                         {what: "cost", value: 118, unit: "us"},
	} {
		if got := strings.Join(strings.Fields(f.line("P1")), " "); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestMedianIsTheMiddleOfAllTurns(t *testing.T) {
	turns := [][]figure{{{value: 4}}, {{value: 1}}, {{value: 3}}, {{value: 2}}}
	for count, want := range map[int]float64{1: 4, 2: 2.5, 3: 3, 4: 2.5} {
		if got, _ := median(turns[:count], 0); got != want {
			t.Errorf("median of the first %d: %v, want %v", count, got, want)
		}
	}
}

func TestARequestCountsAsFarAsItLiesWithinThePhase(t *testing.T) {
	for _, c := range []struct {
		sent, done time.Duration
		want       float64
	}{{2, 4, 1}, {-1, 3, 0.75}, {9, 11, 0.5}, {-5, 15, 0.5}, {-3, -1, 0}, {10, 12, 0}} {
		if got := partWithin(10, c.sent, c.done); got != c.want {
			t.Errorf("from %d to %d: %v, want %v", c.sent, c.done, got, c.want)
		}
	}
}

// shortDir is a t.TempDir without the test's name, which leaves room for the path of a node's admin socket.
func shortDir(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	return dir
}
