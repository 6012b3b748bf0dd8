package risk_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/aevion/risk"
	"coffer/store"
)

func TestEveryRejectionOfAModelIsReached(t *testing.T) {
	model := bank.RiskModel(risk.Amount, 1)
	bank.CheckRefusals(t, "risk.", []bank.Refusal{
		bank.On("risk.install/1", "not_permitted", func(b *bank.Bank) error {
			b.Register("ann@example.org")
			return bank.Submit(b, risk.Install, risk.Installation{Model: model})
		}),
		bank.On("risk.install/1", "risk_model_invalid", func(b *bank.Bank) error {
			b.As(bank.Root)
			return bank.Submit(b, risk.Install, risk.Installation{})
		}),
		bank.On("risk.install/1", "risk_model_decides", func(b *bank.Bank) error {
			b.As(bank.Root)
			fsmtest.Must(b.Machine, risk.Install, risk.Installation{Model: model})
			return bank.Submit(b, risk.Install, risk.Installation{Model: model, Shadow: true})
		}),
		bank.On("risk.remove/1", "not_permitted", func(b *bank.Bank) error {
			b.Register("ann@example.org")
			return bank.Submit(b, risk.Remove, risk.Removal{})
		}),
		bank.On("risk.remove/1", "risk_model_not_found", func(b *bank.Bank) error {
			b.As(bank.Root)
			return bank.Submit(b, risk.Remove, risk.Removal{})
		}),
	})
}

func TestADamagedModelIsRefusedWithItsCause(t *testing.T) {
	for cause, damage := range map[string]func(*risk.Model){
		"has 257 trees":        func(m *risk.Model) { m.Trees = make([]risk.Tree, risk.MaxTrees+1) },
		"lacks its currency":   func(m *risk.Model) { m.Currency = "" },
		"rising order":         func(m *risk.Model) { m.Scale[3] = -1 },
		"base is beyond":       func(m *risk.Model) { m.Base = 1 << 62 },
		"no share":             func(m *risk.Model) { m.Declines = -1 },
		"tree 1 must have 7":   func(m *risk.Model) { m.Trees[0].Thresholds = nil },
		"does not know":        func(m *risk.Model) { m.Trees[0].Inputs[2] = risk.InputCount },
		"has a value beyond":   func(m *risk.Model) { m.Trees[0].Values[14] = -1 << 40 },
		"changed after traini": func(m *risk.Model) { m.Trees[0].Thresholds[0]++ },
	} {
		m := bank.RiskModel(risk.Amount, 1)
		damage(&m)
		err := m.Check()
		if err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("the error is %v, want one that says %q", err, cause)
		}
	}
}

func TestAShadowModelLeavesTheDecidingOneInPlace(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	first, second := bank.RiskModel(risk.Amount, 1), bank.RiskModel(risk.Amount, 2)
	roles := func() (ids [2]string) {
		b.Read(func(v *store.View) {
			models := risk.ModelsOf(v, "KZT")
			for i, installed := range []*risk.Installed{models.Deciding, models.Shadow} {
				if installed != nil {
					ids[i] = installed.Model.ID
				}
			}
		})
		return ids
	}
	b.As(bank.Root)
	fsmtest.Must(b.Machine, risk.Install, risk.Installation{Model: first})
	fsmtest.Must(b.Machine, risk.Install, risk.Installation{Model: second, Shadow: true})
	b.Equal(roles(), [2]string{first.ID, second.ID})
	fsmtest.Must(b.Machine, risk.Install, risk.Installation{Model: second})
	b.Equal(roles(), [2]string{second.ID, ""})
	fsmtest.Must(b.Machine, risk.Install, risk.Installation{Model: first, Shadow: true})

	b.SwitchDualControlOn()
	b.As(bank.FirstOperator)
	fsmtest.Must(b.Machine, risk.Remove, risk.Removal{OnlyShadow: true})
	_ = fsmtest.Rejects(b.Machine, risk.Remove, risk.Removal{}, fsm.ErrSecondOperator)
	b.Equal(roles(), [2]string{second.ID, ""})
	b.As(bank.SecondOperator)
	fsmtest.Must(b.Machine, risk.Remove, risk.Removal{})
	b.Equal(roles(), [2]string{})
}
