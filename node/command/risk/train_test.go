package risk

import (
	"math"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/product/aevion/risk"
	"coffer/node/display"
	"coffer/node/tools/testenv"
)

func train(t *testing.T, charges string, training Training) (model, report string, err error) {
	t.Helper()
	var out, progress strings.Builder
	training.Progress = display.NewProgressLines(&progress)
	err = training.Run(t.Context(), save(t, charges), &out)
	return out.String(), progress.String(), err
}

func mustTrain(t *testing.T, charges string, training Training) (*risk.Model, string) {
	t.Helper()
	text, report, err := train(t, charges, training)
	if err != nil {
		t.Fatal(err)
	}
	model, err := decodeModel(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return model, report
}

func TestAModelFindsFraudOnLaterDaysAndDeclinesItsShareOfGoodCharges(t *testing.T) {
	charges := simulate(testenv.Seed(t), 110, 800)
	model, report := mustTrain(t, charges, Training{From: "2025-01-15", Until: "2025-03-12"})
	h := mustRead(t, charges)
	later := rankBy(model, h.between(firstDay+77*day, math.MaxInt64))
	if later.averagePrecision() < 0.4 {
		t.Errorf("the average precision is %.2f, where chance gives %.2f", later.averagePrecision(), float64(later.fraud)/float64(later.goods))
	}
	learned := rankBy(model, h.between(firstDay+14*day, firstDay+70*day))
	for score, share := range map[int]float64{risk.FlaggedFrom: 0.01, risk.DeclinedFrom: 0.005} {
		atScore, justBelow := learned.from(model.Scale[score-1]), learned.from(model.Scale[score-1]-1)
		allowed := share * float64(learned.goods)
		if float64(atScore.goods) > allowed || float64(justBelow.goods) <= allowed {
			t.Errorf("%d good charges reach %d, and %d one sum less; want the most up to %.0f", atScore.goods, score, justBelow.goods, allowed)
		}
	}
	for _, want := range []string{"from 2025-01-15 to 2025-03-11", "The model was tested on days that it has not seen", "from 2025-03-19 to 2025-04-13", "\nmodel ", "\nrules "} {
		if !strings.Contains(report, want) {
			t.Errorf("the report lacks %q:\n%s", want, report)
		}
	}
}

func TestAModelDependsOnNoRowFromItsLastDayOn(t *testing.T) {
	const perDay = 600
	lines := strings.SplitAfter(simulate(1, 80, perDay), "\n")
	training := Training{Until: "2025-03-02"}
	whole, _ := mustTrain(t, strings.Join(lines, ""), training)
	for i := 1 + 60*perDay; i < len(lines); i++ {
		lines[i] = strings.Replace(lines[i], ",1\n", ",0\n", 1)
	}
	blind, report := mustTrain(t, strings.Join(lines, ""), training)
	if whole.ID != blind.ID {
		t.Errorf("later labels have changed the model from %s to %s", whole.ID, blind.ID)
	}
	if !strings.Contains(report, "a second model was trained on the charges until 2025-02-18") {
		t.Errorf("without later reports, the test is:\n%s", report)
	}
}

func TestTrainingIsRefusedWithItsCause(t *testing.T) {
	enough := simulate(1, 60, 600)
	for cause, c := range map[string]struct {
		charges  string
		training Training
	}{
		"a model needs at least 200":   {simulate(1, 14, 100), Training{}},
		"0 charges are reported":       {enough, Training{From: "2025-02-24"}},
		"0 charges are legitimate":     {strings.ReplaceAll(enough, ",0\n", ",1\n"), Training{}},
		"a new model would forget":     {withDeclines(37, 100), Training{}},
		"120 charges are reported":     {withDeclines(10, 90_000), Training{Until: "2025-01-31"}},
		"no column fraud":              {"time,customer,merchant,cents\n", Training{}},
		"the file has no charges":      {"time,customer,merchant,cents,fraud\n", Training{}},
		"--until must be after --from": {enough, Training{From: "2025-02-01", Until: "2025-02-01"}},
		"--from must be a date":        {enough, Training{From: "1.2.2025"}},
		"not an ISO 4217 currency":     {enough, Training{Currency: "DOLLAR"}},
		"--currency says":              {"time,customer,merchant,cents,fraud,currency\n1735689600,a,b,1,0,KZT\n", Training{Currency: "USD"}},
	} {
		model, _, err := train(t, c.charges, c.training)
		if err == nil || !strings.Contains(err.Error(), cause) || model != "" {
			t.Errorf("the error is %v, want one that says %q and no model", err, cause)
		}
	}
}

func TestScoreKeepsTheOrderOfTheFile(t *testing.T) {
	model, _, err := train(t, simulate(1, 60, 600), Training{})
	if err != nil {
		t.Fatal(err)
	}
	score := func(lines []string) []string {
		var out strings.Builder
		err := Score(t.Context(), save(t, strings.Join(lines, "\n")), save(t, model), &out)
		if err != nil {
			t.Fatal(err)
		}
		return strings.Fields(out.String())
	}
	lines := strings.Fields(simulate(2, 20, 100))
	forward := score(lines)
	slices.Reverse(lines[1:])
	backward := score(lines)
	slices.Reverse(backward)
	if len(forward) != 2000 || !slices.Equal(forward, backward) {
		t.Errorf("%d sums, which differ when the newest row comes first", len(forward))
	}
}
