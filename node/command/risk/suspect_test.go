package risk

import (
	"flag"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/product/aevion/risk"
	"coffer/node/display"
)

var chargesFlag = flag.String("charges", "", "a file with 180 days of charges, none of them declined, on which to measure retraining")

// world is charges whose fraud is known, and what a bank sees of them while its models decide.
type world struct {
	truth, seen *history
	models      [lastDay + 1]*risk.Model // the one that decides on each day
}

// No model learns from judgedFrom on.
const judgedFrom, lastDay = 145, 180

func newWorld(t *testing.T) *world {
	t.Helper()
	path := *chargesFlag
	if path == "" {
		path = save(t, simulate(1, lastDay, 600))
	}
	truth, err := readFile(t.Context(), path, func(int) {})
	if err != nil {
		t.Fatal(err)
	}
	return &world{truth: truth, seen: truth}
}

func (w *world) startOf(days int64) int64 { return (w.truth.charges[0].time/day + days) * day }

func (w *world) days(from, until int64) []*charge {
	return w.seen.between(w.startOf(from), w.startOf(until))
}

// under returns the world in which a model decides from a day on. Nobody reports its declines, and they change later inputs.
func (w *world) under(m *risk.Model, from int64) *world {
	charges := slices.Clone(w.truth.charges)
	next := &world{truth: w.truth, seen: &history{charges: charges}, models: w.models}
	for today := from; today <= lastDay; today++ {
		next.models[today] = m
	}
	owners := make([]owner, w.truth.customers+1)
	merchants := make([]merchant, w.truth.merchants+1)
	labelled := 0
	for i := range charges {
		c := &charges[i]
		for ; charges[labelled].time+labelDelay <= c.time; labelled++ {
			old := &charges[labelled]
			if old.isFraud && old.merchant != 0 {
				merchants[old.merchant].report(old)
			}
		}
		c.inputs = risk.Describe(&owners[c.customer].habits, &merchants[c.merchant].record, c.time, c.amount)
		deciding := next.models[min((c.time-w.startOf(0))/day, lastDay)]
		c.isDeclined = deciding != nil && deciding.ScoreOf(deciding.DecidingSum(&c.inputs)) >= risk.DeclinedFrom
		c.isDeclinedByModel = c.isDeclined
		c.isFraud = c.isFraud && !c.isDeclined
		c.pass(&owners[c.customer], &merchants[c.merchant])
	}
	return next
}

// declined returns the percentages of the judged days' fraud and good charges that all of the worlds have declined.
func declined(worlds ...*world) (fraud, goods float64) {
	var all, found tally
	for i, c := range worlds[0].truth.charges {
		if c.time < worlds[0].startOf(judgedFrom) {
			continue
		}
		all = all.with(&c)
		if !slices.ContainsFunc(worlds, func(w *world) bool { return !w.seen.charges[i].isDeclined }) {
			found = found.with(&c)
		}
	}
	return 100 * float64(found.reports) / float64(all.reports), 100 * float64(found.goods) / float64(all.goods)
}

// mustFit trains without the minimum of reports, so that five generations fit into half a year.
func mustFit(t *testing.T, charges []*charge) *risk.Model {
	t.Helper()
	training := Training{Progress: display.NewProgressLines(io.Discard)}
	model, err := training.fit(t.Context(), "", charges)
	if err == nil {
		err = training.checkKept(model, charges)
	}
	if err != nil {
		t.Fatal(err)
	}
	return model
}

func TestRetrainingKeepsWhatTheFirstModelCaught(t *testing.T) {
	w := newWorld(t)
	w = w.under(mustFit(t, w.days(14, 45)), 45)
	first := w
	firstCaught, firstWrong := declined(first)
	t.Logf("until day 45: caught %.1f %%, good declined %.2f %%", firstCaught, firstWrong)
	for until := int64(70); until <= judgedFrom; until += 25 {
		w = w.under(mustFit(t, w.days(until-25, until)), until)
		caught, wrong := declined(w)
		both, _ := declined(first, w)
		t.Logf("until day %d: caught %.1f %%, good declined %.2f %%, kept %.1f %%", until, caught, wrong, 100*both/firstCaught)
		if both < 0.9*firstCaught || wrong > 1.1*firstWrong {
			t.Error("want nine tenths kept, and at most a tenth more good charges declined")
		}
	}
}

func TestRetrainingIsTestedSoThatAForgetfulModelRanksLower(t *testing.T) {
	w := newWorld(t)
	w = w.under(mustFit(t, w.days(14, 45)), 45)
	judge := func(name string, learned []*charge) (figures [4]float64) {
		model := mustFit(t, learned)
		var report strings.Builder
		training := Training{Progress: display.NewProgressLines(&report)}
		training.report(model, w.days(judgedFrom, lastDay))
		_, row, _ := strings.Cut(report.String(), "\nmodel ")
		_, err := fmt.Sscanf(row, "%f %f %% %f", &figures[0], &figures[1], &figures[2])
		if err != nil {
			t.Fatal(err)
		}
		var wrong float64
		figures[3], wrong = declined(w.under(model, judgedFrom))
		t.Logf("%s: caught %.1f %%, good declined %.2f %%, and its test says\n%s", name, figures[3], wrong, &report)
		return figures
	}
	forgetful := judge("paid charges alone", slices.DeleteFunc(w.days(45, 138), (*charge).isSuspect))
	for _, from := range []int64{14, 45} {
		better := judge(fmt.Sprint("from day ", from), w.days(from, 138))
		for i := range better {
			if better[i] <= forgetful[i] {
				t.Errorf("the figures are %v, want all above %v", better, forgetful)
			}
		}
	}
}

// withDeclines returns 20,000 charges. One in 50 is reported, and one in every so many is declined with the given amount.
func withDeclines(every, cents int) string {
	var file strings.Builder
	file.WriteString("time,customer,merchant,cents,fraud,declined\n")
	for i := range 20_000 {
		row := fmt.Sprintf("%d,0,0", 100+i%997)
		if i%50 == 1 {
			row = fmt.Sprintf("%d,1,0", 100+i%997)
		} else if i%every == 0 {
			row = fmt.Sprintf("%d,0,1", cents+i%997)
		}
		fmt.Fprintf(&file, "%d,c%d,,%s\n", firstDay+i*day/200, i, row)
	}
	return file.String()
}

func TestAnEarlierModelsDeclinesUseUpTheShareOfGoodCharges(t *testing.T) {
	charges := withDeclines(37, 90_000)
	model, report := mustTrain(t, charges, Training{Until: "2025-03-02"})
	learned := mustRead(t, charges).between(0, firstDay+60*day)
	got := declinedBy(model, learned)
	if got.suspects < count(learned).suspects*95/100 || got.goods > 1 {
		t.Errorf("it declines %+v of %+v, want nearly all suspects and no further good charges", got, count(learned))
	}
	for _, want := range []string{"12000 charges, 240 of them reported", "318 were declined and not reported", "These are estimates"} {
		if !strings.Contains(report, want) {
			t.Errorf("the report lacks %q:\n%s", want, report)
		}
	}
}

func TestAModelLearnsNewFraudBesideAnEarlierModelsDeclines(t *testing.T) {
	charges := regexp.MustCompile(`\d+,1,0\n`).ReplaceAllString(withDeclines(37, 90_000), "5,1,0\n") // The new fraud is tiny.
	model, _ := mustTrain(t, charges, Training{Until: "2025-03-02"})
	later := mustRead(t, charges).between(firstDay+60*day, lastTime)
	got, all := declinedBy(model, later), count(later)
	if got.reports < all.reports*9/10 || got.suspects < all.suspects*9/10 {
		t.Errorf("it declines %+v of %+v, want nine tenths of the reports and of the suspects", got, all)
	}
}

func TestTrainingWarnsOfAnEarlierModelThatDeclinedMuch(t *testing.T) {
	for every, want := range map[int]bool{10: true, 37: false} {
		_, report := mustTrain(t, withDeclines(every, 90_000), Training{})
		if strings.Contains(report, "Unless that was a wave of fraud") != want {
			t.Errorf("with one charge in %d declined, the report is:\n%s", every, report)
		}
	}
}
