package pages_test

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/aevion/risk"
	"coffer/http/admin"
	"coffer/http/service/page/pagetest"
	riskfiles "coffer/node/command/risk"
	"coffer/node/display"
	"coffer/node/tools/testenv"
)

func issuesCard(b *pagetest.Bank, owner pagetest.Person, label, wallet string) (number string) {
	terms := map[string]any{"label": label, "kind": "recurring", "currency": "KZT", "spendLimitCents": 90_000_000, "ttlHours": 2000}
	if wallet != "" {
		terms["walletId"] = wallet
	}
	return pagetest.Call[struct{ VirtualPan string }](b, owner, "/api/qmaskcard/masks", terms).VirtualPan
}

func chargesCard(b *pagetest.Bank, merchant pagetest.Person, number, name string, amount int) (id string) {
	return pagetest.Call[struct{ ID string }](b, merchant, "/api/qmaskcard/charges",
		map[string]any{"virtualPan": number, "amountCents": amount, "merchantName": name}).ID
}

// modelOfEveryInput has trees at several thresholds of each input, so that a small difference in any of them shows in its sum.
func modelOfEveryInput() risk.Model {
	model := bank.RiskModel(risk.Amount, 0)
	for input := range risk.InputCount {
		for _, threshold := range []int64{0, 1, 2, 3, 5, 7, 8, 10, 12, 14, 16, 20, 32, 50, 80, 130, 200, 400, 1000, 3000} {
			model.Trees = append(model.Trees, bank.RiskModel(input, threshold).Trees...)
		}
	}
	model.ID = model.Checksum()
	return model
}

func savedAs(t *testing.T, name string, content []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	err := os.WriteFile(path, content, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// liveCharges lets a month of charges pass, and reports some of them exactly seven days late. It returns the export.
func liveCharges(t *testing.T, model risk.Model) (export string) {
	b := pagetest.Open(t, "AUTH_JWT_EXPIRES_IN", "60d", "AEVION_RATE_MONEY", "0", "AEVION_RATE_WRITE", "0", "AEVION_RATE_STRICT", "0")
	err := b.Operator.InstallModel(t.Context(), admin.RiskInstallation{Model: model, Shadow: true})
	if err != nil {
		t.Fatal(err)
	}
	var owners []pagetest.Person
	var cards []string
	for i := range 6 {
		owners = append(owners, b.Joins(fmt.Sprint("owner", i)))
		cards = append(cards, issuesCard(b, owners[i], "Shops", ""))
	}
	merchants := []pagetest.Person{b.Joins("grocer"), b.Joins("barber"), owners[0]}
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	const step, stepsInWeek = 3*time.Hour + 30*time.Minute, 48
	reports := map[int]func(){}
	b.Clock.Pause()
	for i := range 4 * stepsInWeek {
		b.Clock.Advance(step)
		if report := reports[i]; report != nil {
			report()
		}
		who := random.IntN(len(owners))
		id := chargesCard(b, merchants[random.IntN(len(merchants))], cards[who], "Shop", 100<<random.IntN(6))
		if i < 3*stepsInWeek && (i == 0 || random.IntN(6) == 0) {
			reports[i+stepsInWeek] = func() { b.Send("POST", owners[who], "/api/qmaskcard/charges/"+id+"/report", struct{}{}) }
		}
	}
	var file strings.Builder
	err = riskfiles.Export(t.Context(), b.Operator.RiskCharges, admin.RiskQuery{Currency: "KZT"}, &file, display.NewProgressLines(io.Discard))
	if err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func TestRiskScoreAndALiveNodeGiveTheSameSums(t *testing.T) {
	model := modelOfEveryInput()
	export := liveCharges(t, model)
	rows, err := csv.NewReader(strings.NewReader(export)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	var live []string
	var bare strings.Builder
	for _, row := range rows {
		live = append(live, row[slices.Index(rows[0], "sum")])
		bare.WriteString(strings.Join(row[:5], ",") + "\n")
	}
	text, err := json.Marshal(struct {
		Format string `json:"format"`
		risk.Model
	}{"coffer-risk-model/1", model})
	if err != nil {
		t.Fatal(err)
	}
	for name, charges := range map[string]string{"the export": export, "its first five columns": bare.String()} {
		var sums strings.Builder
		err := riskfiles.Score(t.Context(), savedAs(t, "charges.csv", []byte(charges)), savedAs(t, "model.json", text), &sums)
		if err != nil || len(live) != 193 || !slices.Equal(strings.Fields(sums.String()), live[1:]) {
			t.Errorf("from %s (%v):\n%v\nThe node had:\n%v", name, err, strings.Fields(sums.String()), live[1:])
		}
	}
}
