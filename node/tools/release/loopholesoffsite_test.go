//go:build linux

package release

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/node/datadir"
	"coffer/store"
)

func TestATakeOverKeepsEveryUnsafeWriteOfRelease06(t *testing.T) {
	eachLoopholeLedger(t, func(t *testing.T, name string, r recording) {
		address := "file://" + unpack(t, filepath.Join(loopholeFolder, name+loopholeStoreSuffix))
		p := program{t: t, environment: readLines(t, filepath.Join(loopholeFolder, loopholeSecretsFixture))}
		firstUse, _ := r.useOf(t, loopholes()[0].name)
		if from := member(t, p.run("backup", "status", address, "--json"), "ranges.0.from"); indexOf(t, from) >= r.logs[firstUse].Index {
			t.Errorf("the base at %s is not older than the first loophole", from)
		}

		dir := filepath.Join(shortDir(t), "restored")
		report := p.run("backup", "restore", address, "--data-dir", dir, "--take-over")
		restored := fmt.Sprintf("index %d digest %s head %s root %s\n",
			indexOf(t, member(t, report, "at")), member(t, report, "digest"), member(t, report, "headHash"), member(t, report, "rootHash"))
		if !strings.HasSuffix(r.state, restored) {
			t.Errorf("the store leads to\n%sand its log led to\n%s", restored, r.state)
		}

		// Requests and holds expire, so the node's clock begins where the story has ended.
		last, _ := openEntry(t, r.logs[len(r.logs)-1])
		p.with("COFFER_TEST_CLOCK_OFFSET="+time.Until(last.Time.Std()).String()).start("serve", dir).stop()
		p.run("verify", "--data-dir", dir)
		if diff := cmp.Diff(r.balances(t), balancesInDirectory(t, dir)); diff != "" {
			t.Errorf("the restored node has other balances (-recorded +restored):\n%s", diff)
		}
	})
}

// balances returns those to which the recording leads.
func (r recording) balances(t *testing.T) map[store.ID]ledger.Amount {
	db := emptyStore(t)
	defer func() { check(t, db.Abandon()) }()
	applyLogs(t, r.machineOn(t, db), r.logs...)
	return balancesIn(db)
}

// balancesInDirectory returns the balances of a node that has been stopped.
func balancesInDirectory(t *testing.T, dir string) map[store.ID]ledger.Amount {
	identity, err := datadir.ReadIdentity(dir)
	check(t, err)
	schema, err := fsm.Schema(modules.All())
	check(t, err)
	db, err := store.Open(store.Options{
		Path: filepath.Join(dir, datadir.StateFile), Schema: schema, Stamp: identity.Stamp(), Fatal: func(err error) { t.Error(err) },
	})
	check(t, err)
	defer func() { check(t, db.Abandon()) }()
	return balancesIn(db)
}

// balancesIn returns the balance of every account of every tenant.
func balancesIn(db *store.DB) map[store.ID]ledger.Amount {
	v := db.Latest()
	defer v.Close()
	all := map[store.ID]ledger.Amount{}
	for _, account := range ledger.AllAccounts(v) {
		all[account.ID] = account.Balance()
	}
	return all
}
