package dev

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coffer/http/api/clock/clocktest"
)

func TestTheBankStatesDepositsAndNewDaysAcrossRestarts(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	b, err := bankIn(t.TempDir(), clocktest.Now())
	must(err)
	b.LinkedAt = b.dir
	for _, name := range []string{"in", "out", depositsDir} {
		must(os.MkdirAll(b.path(name), 0o700))
	}
	deposits := map[string]string{"good": "25 <Rent>\r\n", "unfinished": "", "debit": "-1 Rent", "two": "1 a\n2 b", "long": "1 " + strings.Repeat("x", 140)}
	for name, content := range deposits {
		must(os.WriteFile(filepath.Join(b.path(depositsDir), name), []byte(content), 0o600))
	}
	today := b.Account.Today
	for _, now := range []time.Time{today, today, today.AddDate(0, 0, 5)} {
		if err := b.work(t.Context(), now); !errors.Is(err, errDeposit) {
			t.Errorf("the bad deposits give %v", err)
		}
		b, err = loadBank(b.dataDir)
		must(err)
	}
	statements, err := os.ReadDir(b.path("out"))
	must(err)
	left, err := os.ReadDir(b.path(depositsDir))
	must(err)
	if len(statements) != 2 || len(left) != len(deposits)-1 || b.Account.Balance != 2500 {
		t.Errorf("the balance is %d, with the statements %v and the deposits %v", b.Account.Balance, statements, left)
	}
}
