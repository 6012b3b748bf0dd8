package modules_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/store"
)

// The history has every command, so it has every way in which an entry is written.
func TestEveryEntryNamesItsAuthorsByID(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	everything(b)
	allowed := regexp.MustCompile(`^(system  |customer usr_\w+ |api \w+ (\w+_\w+)?|staff cid_\w+ (cid_\w+)?|(staff|operator|import|bank) ((usr|opr)_\w+|stripe) ((usr|opr)_\w+)?)$`)
	var approved []string
	b.Read(func(v *store.View) {
		for index := range ledger.Size(v) {
			f := ledger.FactAt(v, index)
			by := f.Authors()
			if !f.Erased && !allowed.MatchString(by.Source+" "+by.Maker+" "+by.Approver) || by.Approver != "" && by.Approver == by.Maker {
				t.Errorf("%s of %s has the authors %+v", f.Kind, f.Module, by)
			}
			if by.Approver != "" {
				approved = append(approved, f.Module+"/"+f.Kind+":"+by.Source)
			}
		}
	})
	slices.Sort(approved)
	b.Equal(slices.Compact(approved), strings.Fields("qash/settlement:staff vaultspay/refund:staff vaultspay/withdrawal:staff virtuoz/bank-interest:staff virtuoz/deposit:staff"))
}
