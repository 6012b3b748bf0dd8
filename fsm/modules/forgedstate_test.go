package modules_test

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/modules"
	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/node/offline"
	"coffer/node/tools/testenv"
	"coffer/snapshot/audit"
	"coffer/store"
)

var manifestKey = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))

// sealedBank has rows in nearly every table and a full tile of entries. Its last acts are a seal and a checkpoint.
func sealedBank(t *testing.T) (*bank.Bank, *audit.Policy) {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	everything(b)
	bank.By(b, bank.Root, fsm.DisarmAlarm, fsm.AlarmChange{Kind: fsm.Diverged, Node: "node-2"})
	b.CreateLedger("market")
	b.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "carla", "diego")
	var drafts []book.Draft
	for i := range 200 {
		drafts = append(drafts, book.Draft{Postings: []book.Posting{bank.Move("carla", "diego", 7)}, Day: ledger.DayOf(b.Clock) - ledger.Day(i/70%2)})
	}
	fsmtest.Must(b.Machine, book.PostBatch, book.Batch{Drafts: drafts})
	b.Seal()
	b.AsNode(func() { fsmtest.Must(b.Machine, checkpoint.Publish, b.Checkpoint(2)) })
	var signer checkpoint.Signer
	b.Read(func(v *store.View) { signer, _ = checkpoint.InForce(v) })
	manifests := ledgerchain.VerifierKey(signer.SnapshotName(), manifestKey.Public().(ed25519.PublicKey))
	return b, must(audit.ParsePolicy(fmt.Appendf(nil, "log %s\nlog %s\nquorum none\n", signer.LogKey(), manifests)))
}

func isNamed(report *offline.VerifyReport, table string) bool {
	return slices.ContainsFunc(report.NotCovered, func(g rules.Gap) bool { return slices.Contains(g.Tables, table) })
}

// forgeryRounds is how often each forgery is tried on each table and file.
func forgeryRounds() int {
	if os.Getenv("FAULTS") != "" {
		return 25
	}
	return 1
}

// The schema lists the tables, so a new one is tried without a change here.
func TestT30AForgedTableIsRefusedOrNamed(t *testing.T) {
	b, policy := sealedBank(t)
	sound, seed := forgeable(b, policy), testenv.Seed(t)
	honest := must(sound.verify(t))
	sealed := fsm.SealedTables(modules.All())
	var shapes []store.Shape
	b.Read(func(v *store.View) { shapes = v.Shapes() })
	for i, shape := range shapes {
		table := store.NameOf(shape)
		t.Run(table, func(t *testing.T) {
			t.Parallel()
			f := forger{rand.New(rand.NewPCG(seed, uint64(i))), store.IsJournal(shape)}
			tries := slices.Repeat(forgeries, forgeryRounds())
			if isNamed(&honest, table) || slices.Contains(sealed, shape) { // All forgeries are alike to these, so they take turns.
				tries = tries[f.IntN(len(forgeries)):][:forgeryRounds()]
			}
			for _, how := range tries {
				rows := f.forge(how, sound.rows[table])
				if !f.differs(withoutErasedLinks(sound.rows[table]), withoutErasedLinks(rows)) {
					continue
				}
				forged := sound.with(table, rows)
				if table == "system.audit" {
					forged = forged.withChainedAuditLog()
				}
				report, err := forged.verify(t)
				isRefused := offline.IsInvalidState(err) || errors.Is(err, errNoState)
				if !isRefused && (err != nil || !isNamed(&report, table)) {
					isOld := func(row []byte) bool {
						return slices.ContainsFunc(sound.rows[table], func(old []byte) bool { return bytes.Equal(old, row) })
					}
					t.Errorf("%s: the error is %v, and the report does not name the table; new rows: %x", how, err, slices.DeleteFunc(rows, isOld))
				}
			}
		})
	}
}

// withoutErasedLinks leaves out in whose history an erased entry stood, which the report names under ledger.owners.
func withoutErasedLinks(rows [][]byte) [][]byte {
	rows = slices.Clone(rows)
	for i := range rows {
		if row, err := ledgerchain.ParseRow(rows[i]); err == nil && row.Erased() {
			rows[i] = row.Entry
		}
	}
	return rows
}

func TestRightAfterASealWhoOwnsHowMuchIsCovered(t *testing.T) {
	b, policy := sealedBank(t)
	report := must(forgeable(b, policy).verify(t))
	for table := range strings.FieldsSeq(`ledgerchain.entries ledger.accounts ledger.chart ledger.holds ledger.days ledger.locks ledger.erasures
		book.periods book.parties book.holdings book.currencies identity.users identity.tenants wallet.wallets wallet.unclaimed account.accounts
		payment.payments payment.unmatched escrow.contracts donation.donations funds.positions custody.withdrawals hotwallet.sums`) {
		if wholeSchema.Importers()[table] == nil || isNamed(&report, table) {
			t.Errorf("%s is no table, or is not covered", table)
		}
	}

	// A hold makes no entry. A seal that nobody has signed does not cover it.
	fsmtest.Must(b.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("diego", "carla", 1)})
	b.Seal()
	report = must(forgeable(b, policy).verify(t))
	for table, words := range map[string]string{"ledger.holds": "no longer match", "ledgerchain.entries": "after the signed checkpoint", "wallet.wallets": "has undone"} {
		if !slices.ContainsFunc(report.NotCovered, func(g rules.Gap) bool { return slices.Contains(g.Tables, table) && strings.Contains(g.What, words) }) {
			t.Errorf("%s is not named with %q", table, words)
		}
	}
}

func TestForgeriesOverSeveralTablesAreRefusedAlsoLongAfterASeal(t *testing.T) {
	b, policy := sealedBank(t)
	b.Book(bank.Move("carla", "diego", 1))
	sound := forgeable(b, policy)
	var owner string
	b.Read(func(v *store.View) {
		for _, a := range ledger.AllAccounts(v) {
			if a.Owner != "" && a.Balance() > 0 {
				owner = string(a.Owner)
			}
		}
	})
	stranger := sound
	stranger.policy = must(audit.ParsePolicy([]byte("log " + checkpoint.Signer{LedgerID: "other", Epoch: 1}.LogKey() + "\nquorum none\n")))
	for words, forged := range map[string]forgedState{
		"chart_mismatch":             sound.replacing("ledger.chart", "carla", "diego", "diego", "carla"),
		"balances: entry":            sound.replacing("ledger.accounts ledger.owners wallet.wallets identity.users", owner, owner[:len(owner)-1]+"x"),
		"records of the audit log":   sound.replacing("system.audit", "market", "basket").withChainedAuditLog(),
		"have no period":             sound.with("ledger.locks", nil).with("book.periods", nil).with("book.balance_blocks", nil),
		"another code or type":       sound.replacing("ledger.accounts", "\x02dfees", "\x02dfeez"),
		"are not locked":             sound.with("ledger.locks", nil),
		"keys that the policy lacks": stranger,
	} {
		if _, err := forged.verify(t); !offline.IsInvalidState(err) || !strings.Contains(err.Error(), words) {
			t.Errorf("want %q, got %v", words, err)
		}
	}
}

// The forger has a sound history of his own, and takes the signed checkpoints of the true one.
func TestAnotherHistoryUnderATrueCheckpointIsRefused(t *testing.T) {
	b, policy := sealedBank(t)
	other, _ := sealedBank(t)
	var notes []string
	for amount, each := range []*bank.Bank{other, b} {
		each.Book(bank.Move("carla", "diego", ledger.Amount(amount+1)))
		signed := each.Checkpoint(2)
		each.AsNode(func() { fsmtest.Must(each.Machine, checkpoint.Publish, signed) })
		notes = append(notes, string(signed.Note))
	}
	forged := forgeable(other, nil).replacing("checkpoint.notes", notes...)
	unchecked := must(forged.verify(t))
	b.Equal(strings.Contains(unchecked.NotCovered[0].What, "who has written this history"), true)
	forged.policy = policy
	_, err := forged.verify(t)
	b.Equal(offline.VerifyCode(err), offline.VerifyTree)
}
