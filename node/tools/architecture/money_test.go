package architecture

import (
	"go/ast"
	"go/token"
	"regexp"
	"strings"
	"testing"
)

// ownMoney matches the literals by which code prints cents, lists decimals, or tells an IBAN or a BIC.
var ownMoney = regexp.MustCompile(`%d\.%02d|\[A-Z\]\{2\}(\[0-9\]|\\d)\{2\}|\{4\}\[A-Z\]\{2\}|^"(XOF|TND|VND)"$`)

func TestOnlyPackageMoneyKnowsDecimalsAndBankDetails(t *testing.T) {
	for _, s := range sources(t) {
		if s.test || s.folder == "fsm/money" {
			continue
		}
		ast.Inspect(s.file, func(n ast.Node) bool {
			if literal, ok := n.(*ast.BasicLit); ok && literal.Kind == token.STRING && ownMoney.MatchString(literal.Value) {
				t.Errorf("%s: %s belongs in fsm/money", s.set.Position(n.Pos()), literal.Value)
			}
			return true
		})
	}
}

// A field of the console goes through money.ReadAmount only if it says what its currency is. The amounts of a split
// are several, and their handler reads them one by one.
func TestEveryFieldForAnAmountHasACurrency(t *testing.T) {
	fields := 0
	for _, s := range sources(t) {
		ast.Inspect(s.file, func(n ast.Node) bool {
			literal, ok := n.(*ast.CompositeLit)
			if !ok || s.test {
				return true
			}
			keys, amount, isOfSplit := map[string]bool{}, false, false
			for _, element := range literal.Elts {
				pair, ok := element.(*ast.KeyValueExpr)
				if !ok {
					continue
				}
				if key, ok := pair.Key.(*ast.Ident); ok {
					text, isLiteral := pair.Value.(*ast.BasicLit)
					keys[key.Name] = true
					isOfSplit = isOfSplit || isLiteral && s.folder == "http/console/bank" && key.Name == "Name" && text.Value == `"further"`
					amount = amount || isLiteral && (key.Name == "Name" || key.Name == "Label") && strings.Contains(strings.ToLower(text.Value), "amount")
				}
			}
			if amount && !isOfSplit && keys["Name"] && keys["Label"] {
				if fields++; !keys["Currency"] && !keys["CurrencyIn"] {
					t.Errorf("%s: the field has neither Currency nor CurrencyIn", s.set.Position(n.Pos()))
				}
			}
			return true
		})
	}
	if fields < 9 {
		t.Errorf("only %d fields for amounts found", fields)
	}
}
