package risk

import (
	"bytes"
	"compress/gzip"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/aevion/risk"
)

const cleanFile = "time,customer,merchant,cents,fraud\n1735689600,ann,shop,1250,1\n1736294400,ann,shop,99,0\n"

func TestAFileAsPeopleSaveItReadsLikeACleanOne(t *testing.T) {
	var zipped bytes.Buffer
	zipper := gzip.NewWriter(&zipped)
	_, _ = zipper.Write([]byte(cleanFile))
	_ = zipper.Close()
	want := mustRead(t, cleanFile).charges
	for name, text := range map[string]string{
		"gzipped":       zipped.String(),
		"a spreadsheet": "\ufeffCharges of January\r\n\r\nTime;Customer;Merchant;Cents;Fraud\r\n1.735.689.600;ann;shop;1.250;TRUE\r\n;;;;\r\n1736294400,00;ann;shop;99,0;\r\n",
		"a database":    "fraud,cents,merchant,customer,time,category\nyes,1250,shop,ann,2025-01-01 01:00:00+01,food\nno,99,shop,ann,2025-01-08T00:00:00Z,food\n",
	} {
		if got := mustRead(t, text).charges; !slices.Equal(got, want) {
			t.Errorf("from %s: %+v, want %+v", name, got, want)
		}
	}
}

func TestALabelCountsFromSevenDaysAfterItsCharge(t *testing.T) {
	onTime := mustRead(t, cleanFile).charges[1].inputs
	early := mustRead(t, strings.Replace(cleanFile, "1736294400", "1736294399", 1)).charges[1].inputs
	if onTime[risk.Reports] != 1 || early[risk.Reports] != 0 {
		t.Errorf("the merchant has %d reports after seven days, and %d a second before", onTime[risk.Reports], early[risk.Reports])
	}
}

func TestABadRowIsRefusedWithItsLineAndCause(t *testing.T) {
	for row, cause := range map[string]string{
		"1.73569E+09,ann,shop,1,0":       "line 4: time is \"1.73569E+09\", so a spreadsheet has rounded it",
		"1735689600000,ann,shop,1,0":     "must be seconds since 1970",
		"01/02/2025,ann,shop,1,0":        "a time such as",
		"1735689600,,shop,1,0":           "the customer is empty",
		"1735689600,4.1E+15,shop,1,0":    "a spreadsheet has rounded it",
		"1735689600,ann,shop,12.50,0":    "cents is \"12.50\", and must be a whole number",
		"1735689600,ann,shop,250.000,0":  "must be a whole number",
		"1735689600,#N/A,shop,1,0":       "must be an id",
		"1735689600,ann,shop,-1,0":       "whole number from 0",
		"1735689600,ann,shop,1,chargeba": "must be 0 or 1",
	} {
		_, err := read(t.Context(), strings.NewReader(cleanFile+row+"\n"), func(int) {})
		if err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%s: the error is %v, want one that says %q", row, err, cause)
		}
	}
}

func TestOnlyAnUnreportedDeclineOfAModelIsASuspect(t *testing.T) {
	const start = "time,customer,merchant,cents,fraud,declined,model,declined_by\n1735689600,ann,shop,1,"
	for row, want := range map[string]tally{
		"0,0,mdl_1,":      {goods: 1},
		"0,1,mdl_1,model": {suspects: 1},
		"1,1,mdl_1,model": {reports: 1},
		"0,1,mdl_1,":      {suspects: 1},
		"0,1,mdl_1,funds": {},
		"0,1,mdl_1,Rules": {},
		"0,1,mdl_1,other": {},
		"0,1,,":           {},
	} {
		if got := count(mustRead(t, start+row).between(0, lastTime)); got != want {
			t.Errorf("%s counts as %+v, want %+v", row, got, want)
		}
	}
	_, err := read(t.Context(), strings.NewReader(start+"0,1,,bank"), func(int) {})
	if err == nil || !strings.Contains(err.Error(), `line 2: declined_by is "bank", and must be model,`) {
		t.Errorf("for an unknown cause, the error is %v", err)
	}
}

func TestACauseImpliesADecline(t *testing.T) {
	const header = "time,customer,merchant,cents,fraud,declined_by"
	const row = "\n1735689600,ann,shop,1,0,model"
	for _, text := range []string{header + row, header + ",declined" + row + ","} {
		if got := count(mustRead(t, text).between(0, lastTime)); got != (tally{suspects: 1}) {
			t.Errorf("%q counts as %+v", text, got)
		}
	}
	_, err := read(t.Context(), strings.NewReader(header+",declined"+row+",0"), func(int) {})
	if err == nil || !strings.Contains(err.Error(), `line 2: declined_by is "model", and must be empty where declined is 0`) {
		t.Errorf("for a paid charge with a cause, the error is %v", err)
	}
}

func TestAnOffsetNeedsNoColon(t *testing.T) {
	for _, text := range []string{"2025-01-01T00:00:00.000+0000", "2025-01-01 05:30:00+0530", "2024-12-31 23:00:00 -0100"} {
		if got := secondsOf(text); got != 1735689600 {
			t.Errorf("%s is read as %d", text, got)
		}
	}
}

func modelText(t testing.TB) string {
	var text strings.Builder
	err := writeModel(&text, new(bank.RiskModel(risk.Amount, 4711)))
	if err != nil {
		t.Fatal(err)
	}
	return text.String()
}

func TestADamagedFileOfAModelIsRefusedWithItsCause(t *testing.T) {
	good := modelText(t)
	for cause, text := range map[string]string{
		"":                       "\ufeff" + strings.ReplaceAll(good, "\n", "\r\n"),
		"the file is empty":      "",
		"cut short":              good[:len(good)/2],
		"larger than":            good + strings.Repeat(" ", MaxModelBytes),
		"changed after training": strings.Replace(good, "4711", "4712", 1),
		"this release reads":     strings.Replace(good, "model/1", "model/2", 1),
	} {
		_, err := decodeModel(strings.NewReader(text))
		if (err == nil) != (cause == "") || err != nil && !strings.Contains(err.Error(), cause) {
			t.Errorf("the error is %v, want %q", err, cause)
		}
	}
}

func FuzzCharges(f *testing.F) {
	f.Add(cleanFile)
	f.Add(strings.Join(slices.Concat(columns, inputColumns), ",") + "\n1735689600,1,,5,0,1,USD,chg_1,10,,,16,0,5,3,0,365,365,0\n")
	f.Fuzz(func(t *testing.T, text string) {
		h, err := read(t.Context(), strings.NewReader(text), func(int) {})
		if err != nil {
			return
		}
		for _, c := range h.charges {
			if slices.Min(c.inputs[:]) < 0 {
				t.Errorf("a charge has the inputs %v", c.inputs)
			}
		}
	})
}

func FuzzModel(f *testing.F) {
	f.Add(modelText(f))
	f.Fuzz(func(t *testing.T, text string) {
		model, err := decodeModel(strings.NewReader(text))
		if err != nil {
			return
		}
		if score := model.Judge(new(risk.Inputs)).Score; score < 0 || score > risk.MaxScore {
			t.Errorf("the score is %d", score)
		}
	})
}
