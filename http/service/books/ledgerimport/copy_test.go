package ledgerimport

import (
	"fmt"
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

const (
	wholeCopy = "date,transaction,reference,description,account,currency,debit,credit,reverses,type,account_status,metadata," +
		"hold,hold_credit,hold_amount,hold_captured,hold_expires,closed_through\n" +
		",,,,,,,,,,,,,,,,,2026-01-31\n" +
		`,,,,ann,EUR,,,,liability,frozen-by-staff,"{""tier"":""gold""}",,,,,,` + "\n" +
		",,,,cash,EUR,,,,asset,open,,,,,,,\n,,,,gone,EUR,,,,liability,closed,,,,,,,\n" +
		"2026-01-15,a,,,cash,EUR,5.00,,,,,,,,,,,\n2026-01-15,a,,,ann,EUR,,5.00,,,,,,,,,,\n"
	copiedHold = ",,order,,ann,EUR,,,,,,,hld_1,cash,3.00,1.00,2026-02-01T10:00:00Z,\n"
)

func TestTheHoldsOfACopyComeBeforeItsJournalAndItsClosingsAfterIt(t *testing.T) {
	var order []string
	for s := range read(t, wholeCopy+copiedHold, Options{}).steps() {
		order = append(order, fmt.Sprint(len(s.Accounts), len(s.Holds), len(s.Transactions), len(s.Statuses), s.CloseThrough != 0))
	}
	if diff := cmp.Diff([]string{"3 0 0 0 false", "0 1 0 0 false", "0 0 1 0 false", "0 0 0 2 false", "0 0 0 0 true"}, order); diff != "" {
		t.Error(diff)
	}
}

func TestOnlyTheAccountsOfACopyStayOpenForAJournal(t *testing.T) {
	p := read(t, wholeCopy+copiedHold, Options{OnlyAccounts: true})
	got := []any{len(p.Problems), len(p.Holds), len(p.Statuses), p.ClosedThrough == 0, p.Accounts[0].Metadata["tier"], len(p.Warnings)}
	if diff := cmp.Diff([]any{0, 0, 1, true, "gold", 1}, got); diff != "" {
		t.Error(diff)
	}
}

func TestAFaultyHoldOrMetadataOfACopyIsNamed(t *testing.T) {
	with := func(old, text string) string { return strings.Replace(copiedHold, old, text, 1) }
	for want, rows := range map[string]string{
		"hold_credit must be another account":    with("cash", "nobody"),
		"must be more than hold_captured":        with("1.00", "3.00"),
		"hold_expires must be":                   with("T10:00:00Z", ""),
		"all rows of a hold must agree":          copiedHold + with("3.00", "4.00"),
		`has the reference "order" too`:          copiedHold + with("hld_1", "hld_2"),
		"gone is closed, but the file gives it":  with("cash", "gone"),
		"metadata must be a JSON object":         with(",hld_1", "{1},hld_1"),
		"each key of the metadata must have one": `,,,,ann,EUR,,,,liability,open,"{""tier"":""tin""}",,,,,,` + "\n",
		"must stand in one row of its own":       ",,,,,,,,,,,,,,,,,2026-01-30\n",
	} {
		wantNamed(t, read(t, wholeCopy+rows, Options{}).Problems, want)
	}
}

func TestTheStatusInAnotherSystemsChartIsNotRead(t *testing.T) {
	p := read(t, "account,type,currency,account_status\ncash,asset,EUR,dormant\n", Options{})
	if len(p.Problems) > 0 || len(p.Ignored) != 1 {
		t.Error(p.Problems, p.Ignored)
	}
}

func TestAFaultyRowOfACopysPastIsNamed(t *testing.T) {
	const header = "date,transaction,reference,account,currency,debit,credit,reverses,account_status,hold,stated_through,used_by\n"
	for rows, want := range map[string]string{
		",,rent,,,,,,,,,refund\n":                        "used_by must be payout or hold",
		",,,,,,,,,,,payout\n":                            "used_by must be payout or hold",
		",,rent,ann,EUR,,,,,,,hold\n":                    "used_by must be payout or hold",
		",,,,,,,,,,2026-01-05,\n,,,,,,,,,,2026-01-06,\n": "stated_through must stand in one row",
	} {
		wantNamed(t, read(t, header+rows, Options{}).Problems, want)
	}
}
