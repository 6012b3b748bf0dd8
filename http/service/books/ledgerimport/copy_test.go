package ledgerimport

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const (
	copiedAccounts = "date,transaction,reference,description,account,currency,debit,credit,reverses,type,overdraft,account_status\n" +
		",,,,ann,EUR,,,,liability,0.00,frozen\n,,,,cash,EUR,,,,asset,unlimited,open\n,,,,gone,EUR,,,,liability,0.00,closed\n"
	copiedPayment = "2026-01-15,a,paid,,cash,EUR,5.00,,,,,\n2026-01-15,a,paid,,ann,EUR,,5.00,,,,\n"
	copiedRefund  = "2026-01-15,b,,,ann,EUR,5.00,,a,,,\n2026-01-15,b,,,cash,EUR,,5.00,a,,,\n"
)

func TestACopyHasStatusesUnusedAccountsAndReversals(t *testing.T) {
	p := read(t, copiedAccounts+copiedPayment+copiedRefund, Options{})
	frozen := map[string]bool{}
	for _, a := range p.Accounts {
		frozen[a.Name] = a.Frozen
	}
	if len(p.Problems)+len(p.Ignored) > 0 {
		t.Fatal(p.Problems, p.Ignored)
	}
	want := []any{map[string]bool{"ann": true, "cash": false, "gone": true}, &Original{Reference: "paid", ID: "a", Day: p.Transactions[0].Day}, 2}
	if diff := cmp.Diff(want, []any{frozen, p.Transactions[1].Reverses, len(p.Warnings)}); diff != "" {
		t.Error(diff)
	}
}

func TestAReversalThatTheLedgerWouldRefuseIsFoundInTheFile(t *testing.T) {
	for want, rows := range map[string]string{
		"must come earlier in the file":  copiedRefund + copiedPayment,
		"is reversed in line 7":          copiedPayment + copiedRefund + strings.ReplaceAll(copiedRefund, ",b,", ",c,"),
		"must mirror postings of line 5": copiedPayment + strings.ReplaceAll(copiedRefund, "5.00", "6.00"),
		"more than is left of them":      copiedPayment + strings.NewReplacer("5.00", "1.00", ",b,", ",c,").Replace(copiedRefund) + copiedRefund,
		`the status "dormant" must be`:   ",,,,bob,EUR,,,,liability,,dormant\n",
	} {
		wantNamed(t, read(t, copiedAccounts+rows, Options{}).Problems, want)
	}
}

func TestTheStatusInAnotherSystemsChartIsNotRead(t *testing.T) {
	p := read(t, "account,type,currency,account_status\ncash,asset,EUR,dormant\n", Options{})
	if len(p.Problems) > 0 || len(p.Ignored) != 1 {
		t.Error(p.Problems, p.Ignored)
	}
}
