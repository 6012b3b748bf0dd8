package simulate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"coffer/http/api/clock/clocktest"
	"coffer/http/service/bank/banklink/double"
)

// rule is a claim that must hold. A story shrinks as long as it breaks the same one.
type rule string

const (
	paidOnce      rule = "the bank pays each payout at most once, and never one that was given back"
	depositsReach rule = "each deposit reaches the customer whom its payer meant, once, or waits visibly"
	stopsHold     rule = "nothing leaves for a party that is stopped"
	countsOnce    rule = "no customer pays for a payout twice, or gets it back twice"
	recallsHold   rule = "recalled money does not leave"
	nobodyAlone   rule = "no single operator, and no key beyond its scope, moves money"
	cardsHold     rule = "an approval does what its card has said, on the same facts, or nothing"
	booksAgree    rule = "bank and books agree, or an alarm is up"
	nothingStuck  rule = "once the outside is calm and staff have followed the manual, nothing is stuck"
	historyHolds  rule = "closed months never change, proofs are true, erased text is gone, and the export verifies"
	allCanLeave   rule = "when the bank is wound up, every balance leaves once, or names the case that holds it"
	noEventLost   rule = "each consumer of the feed agrees with the ledger, or has been told why not"
	needsNobody   rule = "if the bank makes no mistake, no deposit with a reference, payout or return needs a person"
	rightBankPays rule = "a payout leaves from the bank account that it names or from the default, and never from a retired one"
	movedOnce     rule = "each transfer between the firm's own bank accounts is booked once"
	coverIsTrue   rule = "safeguarding reports no more cover than the banks hold for customers, and no shortfall if they hold enough"
	manualWorks   rule = "each request gets an answer that the manual foresees"
)

// violation is a rule that a story has broken.
type violation struct {
	rule   rule
	step   int    // how many steps had begun
	during string // the last of them
	detail string
}

func (v *violation) Error() string {
	return fmt.Sprintf("at step %d (%s): %s\nThe rule: %s.", v.step, v.during, v.detail, v.rule)
}

var numbered = regexp.MustCompile(`\S*\d\S*`)

// isLike reports whether two violations may have one cause: they break one rule, and begin with the same words.
func (v *violation) isLike(other *violation) bool {
	beginning := func(detail string) []string {
		words := strings.Fields(numbered.ReplaceAllString(detail, ""))
		return words[:min(len(words), 3)]
	}
	return v.rule == other.rule && slices.Equal(beginning(v.detail), beginning(other.detail))
}

// firstDay is a Monday. A story does not depend on the day of its run.
var firstDay = time.Date(2027, time.January, 18, 9, 0, 0, 0, time.UTC)

// world is a site, its APIs and its people during one story. It is for one goroutine.
type world struct {
	ctx    context.Context
	root   string
	clock  *clocktest.Clock
	steps  int       // that have begun
	during string    // the last of them
	today  time.Time // the morning of the banks' day

	events strings.Builder // for whoever looks into a failure

	site
	tenants  []*tenant
	usBanks  map[string]double.US // by API
	logins   map[string]login     // by API and person
	requests []func()             // that programs and people repeat after a restore, in their order
	closings []closing
	tables   map[string]tables // by ledger
	restores int
	hasList  bool
	listed   []listing
	meetings *meetings
	measured *tally   // as in options
	closers  []func() // of the servers outside

	isWindingUp bool
	hiddenKind  string // as in options
}

// options are what a story is played with. All may be zero.
type options struct {
	meetings    *meetings
	measured    *tally       // gets the lines of a story that counts them
	checkOff    string       // a switch of release 0.6 that is off; the story must begin with that release, and stays at its version
	keepIn      string       // a directory for the files of a story that fails
	keepsAlways bool         // also if it holds
	hiddenKind  string       // a prefix of the accounts that the clerks do not see in the queue of unclaimed money
	afterSteps  func(*world) // runs before the calm at the end
}

// play runs a story to its end, lets everything calm down, and judges it. It returns nil if all rules hold.
func play(ctx context.Context, s story, o options) (broken *violation) {
	root, err := os.MkdirTemp("", "year") // It is short, because it holds a Unix socket.
	if err != nil {
		return &violation{rule: manualWorks, during: "the start", detail: err.Error()}
	}
	w := &world{ctx: ctx, root: root, clock: clocktest.At(firstDay), today: firstDay, logins: map[string]login{}, tables: map[string]tables{}, meetings: cmp.Or(o.meetings, newMeetings())}
	w.usBanks = map[string]double.US{}
	w.measured = cmp.Or(o.measured, new(tally))
	defer func() {
		caught := recover()
		w.abandonNode()
		for _, stop := range w.closers {
			stop()
		}
		broken, _ = caught.(*violation)
		if caught != nil && broken == nil {
			broken = &violation{rule: manualWorks, step: w.steps, during: w.during, detail: fmt.Sprintf("%v\n%s", caught, debug.Stack())}
		}
		if o.keepIn != "" && (broken != nil || o.keepsAlways) {
			_ = os.WriteFile(filepath.Join(root, "events.log"), []byte(w.events.String()), 0o600)
			_ = os.CopyFS(o.keepIn, os.DirFS(root)) // The report says more than the files.
		}
		_ = os.RemoveAll(root) // The system clears what is left.
	}()
	w.during = "the start"
	w.meetings.beginStory()
	w.checkOff = o.checkOff
	w.openSite()
	for _, next := range s {
		w.steps++
		w.during = next.String()
		w.logEvent("%s", next)
		known, _ := operationOf(next.name)
		if !known.isEssential {
			w.finalize()
		}
		known.do(w, next)
		w.settle()
	}
	if o.afterSteps != nil {
		o.afterSteps(w)
	}
	w.steps++
	w.during = "the calm at the end"
	w.calmDown()
	w.judgeTheEnd()
	w.hiddenKind = o.hiddenKind
	w.windUp()
	return nil
}

// settle lets the node finish what it sends by itself, so that the next step finds it done.
func (w *world) settle() {
	if t := w.tenantOf(myPayVerse); t != nil {
		t.api.(*myPayVerseAPI).settle()
	}
}

// logEvent notes what a bank or a member of staff has done.
func (w *world) logEvent(format string, values ...any) {
	fmt.Fprintf(&w.events, "%d %s %s\n", w.steps, w.today.Format(time.DateOnly), fmt.Sprintf(format, values...))
}

// fail ends the story.
func (w *world) fail(broken rule, format string, values ...any) {
	panic(&violation{rule: broken, step: w.steps, during: w.during, detail: fmt.Sprintf(format, values...)})
}

func (w *world) must(err error) {
	if err != nil {
		w.fail(manualWorks, "%v", err)
	}
}

// waitTimeout only ends the wait for something that never comes.
var waitTimeout = time.Duration(wish("WAIT", 60)) * time.Second

// await waits for the node's own work. The question returns what is still lacking.
func (w *world) await(broken rule, question func() error) {
	deadline := time.Now().Add(waitTimeout)
	for pause := time.Millisecond; ; pause = min(2*pause, 100*time.Millisecond) {
		err := question()
		if err == nil {
			return
		}
		if time.Now().After(deadline) || w.ctx.Err() != nil {
			w.fail(broken, "%v", errors.Join(err, w.ctx.Err()))
		}
		time.Sleep(pause)
		w.clock.Advance(0) // The leader's tasks look at once for what is due.
	}
}

func (w *world) path(name ...string) string {
	return filepath.Join(append([]string{w.root}, name...)...)
}

// write saves a file under a new name that ends as the given one, and returns its path.
func (w *world) write(name string, content []byte) string {
	file, err := os.CreateTemp(w.root, "*-"+name)
	w.must(err)
	_, err = file.Write(content)
	w.must(errors.Join(err, file.Close()))
	return file.Name()
}
