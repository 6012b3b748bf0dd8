package admin

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

func TestTheInnerBatchesOfASentFileReachTheCommand(t *testing.T) {
	sent := payment.Sent{ACH: payment.ACHFile{Created: 1, OfDay: 1, LastTrace: 4}}
	for i, group := range []payment.ACHGroup{{}, {Web: true}, {Payer: 1}, {Payer: 2}} {
		sent.Entries = append(sent.Entries, payment.ACHEntry{Trace: fmt.Sprintf("12345678%07d", i+1), Group: group})
		sent.ACH.Add(group, 10)
	}
	file := SentFile{Payouts: strings.Fields(strings.Repeat("abcdef000000001 ", 4)), ACH: SentACHOf(&sent)}
	var got payment.Sent
	if err := file.addACH(&got); err != nil || !cmp.Equal(sent, got) {
		t.Errorf("%v: %s", err, cmp.Diff(sent, got))
	}
	groups, _ := reflect.TypeFor[SentACH]().FieldByName("Groups")
	if rule := groups.Tag.Get("validate"); !strings.HasSuffix(rule, fmt.Sprint("max=", payment.MaxACHGroups)) {
		t.Errorf("a file may have %d inner batches, but the request has the rule %s", payment.MaxACHGroups, rule)
	}
}

func TestASentFileWithAFarBatchNumberAndAnotherSenderIsRefused(t *testing.T) {
	bank.New(t, fsmtest.Options{}).Read(func(v *store.View) {
		for number, isRefused := range map[int64]bool{7: false, 123_456_789: true} {
			in := Resume{Tenant: "shop", Files: []SentFile{{Number: number, Sender: &bankfile.Sender{CompanyID: "1888888888"}}}}
			if err := in.checkSenders(v); errSent.Is(err) != isRefused {
				t.Errorf("batch %d: %v", number, err)
			}
		}
	})
}
