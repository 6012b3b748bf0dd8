//go:build linux

package release

import (
	"encoding/csv"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"coffer/node/tools/rig"
)

type trialRow struct {
	Name, Type, Currency              string
	Opening, Debits, Credits, Closing int64
}

// minorUnits reads an amount of CSV, which has all decimals of its currency or is empty.
func minorUnits(t *testing.T, decimal string) int64 {
	units, err := strconv.ParseInt("0"+strings.Replace(decimal, ".", "", 1), 10, 64)
	check(t, err)
	return units
}

// checkedTrialBalance returns the rows of all ledgers. They must add up to zero, and be the sums of the journal.
func checkedTrialBalance(t *testing.T, p program) []trialRow {
	var text []byte
	rig.Eventually(t, "the history is indexed", func() bool {
		var err error
		text, err = p.try("books", "trial-balance", "--format", "json")
		return err == nil
	})
	journal, err := csv.NewReader(strings.NewReader(string(p.run("books", "journal")))).ReadAll()
	check(t, err)
	lines, sums := map[string][2]int64{}, map[string]int64{}
	for _, cells := range journal[1:] {
		lines[cells[4]] = [2]int64{lines[cells[4]][0] + minorUnits(t, cells[6]), lines[cells[4]][1] + minorUnits(t, cells[7])}
	}
	rows := decode[struct{ Items []trialRow }](t, text).Items
	for _, row := range rows {
		if sums[row.Currency] += row.Closing; lines[row.Name] != [2]int64{row.Debits, row.Credits} {
			t.Errorf("the trial balance has %+v, the journal %v", row, lines[row.Name])
		}
		delete(lines, row.Name)
	}
	for currency, sum := range sums {
		if sum != 0 {
			t.Errorf("%s adds up to %d", currency, sum)
		}
	}
	if len(rows) < 5 || len(lines) > 0 {
		t.Fatalf("the trial balance has %d rows, and lacks %v", len(rows), lines)
	}
	return rows
}

// closeAndProve closes each ledger through yesterday, and verifies one balance of it offline.
func closeAndProve(t *testing.T, p program, rows []trialRow) {
	yesterday, policy := time.Now().UTC().AddDate(0, 0, -1).Format(time.DateOnly), filepath.Join(t.TempDir(), "policy")
	rig.Eventually(t, "the node has a policy", func() bool {
		text, err := p.try("audit", "policy")
		return err == nil && os.WriteFile(policy, text, 0o600) == nil
	})
	closed := map[string]bool{}
	for _, row := range rows {
		name, account, _ := strings.Cut(row.Name, ":")
		if closed[name] {
			continue
		}
		closed[name] = true
		p.run("books", "close", "--ledger", name, "--through", yesterday)
		proof := filepath.Join(t.TempDir(), "proof.json")
		check(t, os.WriteFile(proof, p.run("books", "proof", account, "--ledger", name, "--through", yesterday), 0o600))
		proven := member(t, p.run("verify", "balance", proof, "--policy", policy, "--json"), "balance.balance")
		if stated := member(t, p.run("books", "statement", account, "--ledger", name, "--to", yesterday, "--format", "json"), "closing"); proven != stated {
			t.Errorf("%s has the closing balance %s, and its proof %s", row.Name, stated, proven)
		}
	}
}

func TestTheHistoryOfEachReleaseIsReportedAndClosed(t *testing.T) {
	t.Parallel()
	for release, prepare := range map[string]func(*testing.T) (program, string){"b52b99c": stoppedNode, "8e3049b": convertedNode} {
		t.Run(release, func(t *testing.T) {
			t.Parallel()
			p, dir := prepare(t)
			s := p.with("COFFER_TIMEZONE=Asia/Almaty", "COFFER_CHECKPOINT_INTERVAL=10ms").startUnserved(dir)
			s.expectNothingServed()
			p.finalize(s, dir)
			if release == "8e3049b" { // It has signed no checkpoints.
				p.run("audit", "make-keys")
			}
			s.await(regexp.MustCompile(`settings changed to the environment's.*(COFFER_TIMEZONE)`))
			closeAndProve(t, p, checkedTrialBalance(t, p))
			s.stop()
			p.run("verify", "--data-dir", dir)
		})
	}
}

// convertedNode is stoppedNode for 8e3049b, whose directory needs coffer upgrade.
func convertedNode(t *testing.T) (p program, dir string) {
	folder := filepath.Join(releases, "8e3049b")
	dir = unpack(t, filepath.Join(folder, "serve.tar.gz"))
	p = program{t: t, environment: []string{"COFFER_DATA_DIR=" + dir, "COFFER_DATA_KEY=data-key-of-a-recorded-release-not-for-production"}}
	for name, value := range decode[struct{ Environment map[string]string }](t, read(t, filepath.Join(folder, "serve.json.gz"))).Environment {
		p = p.with(name + "=" + value)
	}
	p.run("upgrade")
	return p, dir
}
