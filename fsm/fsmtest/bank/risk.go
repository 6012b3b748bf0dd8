package bank

import (
	"coffer/fsm/product/aevion/risk"
)

// RiskModel returns a model for KZT with one tree, which gives a charge the score 90 if an input is above a threshold,
// and otherwise 10. Its training has declined 1 % of the charges.
func RiskModel(input risk.Input, threshold int64) risk.Model {
	m := risk.Model{Currency: "KZT", From: "2026-01-01", Until: "2026-02-01", Declines: risk.Million / 100, Trees: []risk.Tree{{
		Inputs:     []risk.Input{input, 0, 0, 0, 0, 0, 0},
		Thresholds: []int64{threshold, 0, 0, 0, 0, 0, 0},
		Values:     []int64{10, 10, 90, 10, 10, 90, 90, 10, 10, 10, 10, 90, 90, 90, 90},
	}}}
	for sum := range int64(risk.MaxScore) {
		m.Scale = append(m.Scale, sum+1)
	}
	m.ID = m.Checksum()
	return m
}
