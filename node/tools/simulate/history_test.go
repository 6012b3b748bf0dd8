package simulate

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/http/admin"
	"coffer/http/service/books"
	"coffer/node/command/operator"
	"coffer/node/datadir"
	"coffer/node/offline"
	"coffer/snapshot/audit"
	"coffer/store/storetest"
)

// closeMonth closes all ledgers through the last month that is over.
func (w *world) closeMonth(step) {
	now := w.clock.Now().UTC()
	through := now.AddDate(0, 0, -now.Day()).Format(time.DateOnly)
	if through < firstDay.Format(time.DateOnly) {
		return
	}
	w.request(func() {
		if slices.ContainsFunc(w.closings, func(c closing) bool { return c.through >= through }) {
			return
		}
		day, _ := ledger.ParseDay(through) // It was written just above.
		_, err := w.first.CloseAll(w.ctx, day, nil)
		w.must(err)
		w.closings = append(w.closings, closing{through: through, trialBalances: w.trialBalances(through)})
		w.meetings.noteOnAllOpen(closings)
		w.exportTables()
	})
}

// trialBalances returns the report of each ledger as CSV.
func (w *world) trialBalances(through string) map[string]string {
	day, _ := ledger.ParseDay(through) // closeMonth has written it.
	all, err := w.first.Ledgers(w.ctx)
	w.must(err)
	reports := map[string]string{}
	for _, l := range all.Items {
		var report strings.Builder
		w.must(w.first.Books(w.ctx, books.Request{Scope: books.Scope{Ledger: l.Name, To: day}, Report: books.TrialBalanceReport, Format: "csv"}, &report))
		reports[l.Name] = report.String()
	}
	return reports
}

// judgeClosings compares some closed periods with the reports that were made at their closing.
func (w *world) judgeClosings(some []closing) {
	for _, c := range some {
		now := w.trialBalances(c.through)
		for name, then := range c.trialBalances {
			if now[name] != then {
				w.fail(historyHolds, "the period of %s through %s was closed as\n%s\nand is now\n%s", name, c.through, then, now[name])
			}
		}
	}
}

func (w *world) seal() {
	_, err := w.first.Seal(w.ctx)
	w.must(err)
}

// archive may fail while one of its disks is away.
func (w *world) archive() {
	w.seal()
	err := w.together(func(o *operator.Operator) error { return o.Archive(w.ctx, false, io.Discard, nil) })
	if !w.isArchiveAway && !w.isStoreAway {
		w.must(err)
	}
	w.meetings.noteOnAllOpen(archive)
	w.judgeClosings(w.closings[max(0, len(w.closings)-2):])
}

func (t *tenant) erase(s step) {
	kept := those(t.payments, func(p payment) bool { return !p.isErased })
	if s.arguments[1] == "oldest" {
		slices.Reverse(kept)
	}
	p, _, found := fromNewest(kept, s.number(0))
	if found && !t.isArchiveAway {
		t.request(func() { t.erasePayment(p.reference) })
	}
}

type transaction struct{ Entry, Description string }

func (s *shop) transactionOf(p payment) transaction {
	found := listAll[transaction](s, "/transactions?reference="+p.reference)
	if len(found) != 1 {
		s.fail(historyHolds, "the ledger has %d transactions of the reference %s", len(found), p.reference)
	}
	return found[0]
}

func (t *tenant) erasePayment(reference string) {
	at := slices.IndexFunc(t.payments, func(p payment) bool { return p.reference == reference })
	if at < 0 { // A restore has forgotten it, and its repeat was refused.
		return
	}
	p := &t.payments[at]
	t.seal()
	if ledger, isLedger := t.api.(*shop); isLedger {
		p.entry = ledger.transactionOf(*p).Entry
	}
	t.must(t.together(func(o *operator.Operator) error {
		_, err := o.Erase(t.ctx, admin.Erasure{Entries: []string{p.entry}})
		return err
	}))
	p.isErased = true
	t.meetings.note(reference, erasure)
	if len(t.closings) > 0 {
		t.meetings.note(reference, closings)
	}
}

func (s *shop) judgeTexts() {
	for _, p := range s.payments {
		got := s.transactionOf(p).Description
		if p.isErased && got != "" || !p.isErased && got != p.text {
			s.fail(historyHolds, "%s has the text %q, and is erased: %v", p.reference, got, p.isErased)
		}
	}
}

// judgeHistory is the auditor's visit at the end of the year. It leaves the node stopped.
func (w *world) judgeHistory() {
	w.archive()
	w.judgeClosings(w.closings)
	w.withShop((*shop).judgeConsumers)
	w.exportTables()
	var policyText bytes.Buffer
	w.must(operator.ShowPolicy(w.ctx, w.dataDir, &policyText))
	policy, unread := audit.ReadPolicy(w.write("policy", policyText.Bytes()))
	if policy == nil {
		w.fail(historyHolds, "the policy cannot be read: %+v", unread.Finding)
	}
	if t := w.tenantOf(ledgerName); t != nil {
		t.api.(*shop).judgeTexts()
		w.judgeProofs(policy)
	}
	export := w.path("export")
	w.must(operator.ExportSnapshot(w.ctx, w.dataDir, export, 0, nil))
	report, err := offline.VerifySnapshot(w.ctx, audit.Snapshot{Dir: os.DirFS(export), Policy: policy}, w.write("salt", []byte(w.salt())), nil)
	w.must(err)
	if !report.OK {
		w.fail(historyHolds, "the export does not verify: %+v", report.Finding)
	}
	w.stop()
	_, _, err = offline.Compact(w.ctx, w.dataDir, nil)
	w.must(err)
	w.judgeErasures(w.dataDir, w.path("archive"), export)
}

// judgeProofs compares the proof of each customer's balance with the report that was made at the closing.
func (w *world) judgeProofs(policy *audit.Policy) {
	for _, c := range w.closings {
		rows, err := csv.NewReader(strings.NewReader(c.trialBalances[ledgerName])).ReadAll()
		w.must(err)
		account, closed := slices.Index(rows[0], "name"), slices.Index(rows[0], "closing")
		for _, row := range those(rows, func(row []string) bool { return strings.HasPrefix(row[account], accountOf("")) }) {
			want, err := strconv.ParseInt(strings.Replace(row[closed], ".", "", 1), 10, 64)
			w.must(err)
			w.judgeProof(policy, row[account], c.through, -want) // A trial balance shows credits below zero.
		}
	}
}

func (w *world) judgeProof(policy *audit.Policy, account, through string, want int64) {
	proof, err := w.first.BalanceProof(w.ctx, ledgerName, account, through, 0)
	w.must(err)
	encoded, err := json.Marshal(proof)
	w.must(err)
	report := audit.VerifyBalance(policy, w.write("proof.json", encoded))
	if !report.OK || int64(report.Balance.Balance) != want {
		w.fail(historyHolds, "%s had %d at %s, and its proof says %+v, %+v", account, want, through, report.Balance, report.Finding)
	}
}

// erasedTexts are the texts of erased payments, and the addresses of customers who have left.
func (w *world) erasedTexts() (texts []string) {
	for _, t := range w.tenants {
		for _, p := range those(t.payments, func(p payment) bool { return p.isErased }) {
			texts = append(texts, p.text)
		}
		for _, name := range those(customerNames, func(name string) bool { return t.gone[name] }) {
			texts = append(texts, emailOf(name))
		}
	}
	return texts
}

// judgeErasures leaves out the two places in which the manual says that erased text stays for a while.
func (w *world) judgeErasures(dirs ...string) {
	erased := w.erasedTexts()
	for _, dir := range dirs {
		for path, content := range w.readFiles(dir) {
			if filepath.Base(path) == datadir.LogFile || filepath.Base(filepath.Dir(path)) == "superseded" {
				continue
			}
			content = storetest.Searchable(content)
			for _, text := range erased {
				if bytes.Contains(content, []byte(text)) {
					w.fail(historyHolds, "%s still has the erased text %q", path, text)
				}
			}
		}
	}
}
