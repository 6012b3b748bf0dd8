package simulate

import (
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"coffer/http/admin"
	"coffer/http/api/secret"
	"coffer/node/command/operator"
	"coffer/node/keystore"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
)

// backup is a point to which the site can go back, and how far everything outside had come then.
type backup struct {
	file     string
	madeOn   time.Time
	point    offsite.Position
	storeDir string
	isDual   bool

	closings, requests int // lengths of those lists
	marks              map[*tenant]mark
}

// mark is how far one API had come at a backup.
type mark struct {
	known           acknowledged
	banks           map[string]bankMark // by bank account
	givenBack, lost []*order
}

// bankMark is how far one bank account had come at a backup.
type bankMark struct {
	sent, imported []string
	hasLink        bool
}

func (t *tenant) mark() mark {
	banks := map[string]bankMark{}
	t.atEachBank(func() {
		banks[t.accountName] = bankMark{sent: t.filesToTheBank(), imported: t.filesFromTheBank(), hasLink: t.link != nil}
	})
	return mark{
		known: t.cloneAcknowledged(), banks: banks,
		givenBack: those(t.allOrders, func(o *order) bool { return o.isGivenBack && !o.mustCancel }),
		lost:      those(t.allOrders, func(o *order) bool { return o.isLost }),
	}
}

func (w *world) backUp(step) {
	b := backup{file: w.newDir("backup"), madeOn: w.today, storeDir: w.storeDir, isDual: w.isDual, closings: len(w.closings), requests: len(w.requests), marks: map[*tenant]mark{}}
	for _, t := range w.tenants {
		b.marks[t] = t.mark()
	}
	_, err := operator.CreateBackup(w.ctx, w.dataDir, b.file, admin.BackupOrder{}, nil)
	w.must(err)
	point, err := offsite.ParsePoint(w.callerOf("").call(http.MethodGet, "/api/veilnetx-ledger/head", nil, nil).header.Get("Coffer-Index"))
	w.must(err)
	b.point = point.Entry
	w.backups = append(w.backups, b)
}

// These are the times at which a ledger's program may order its lost payouts again.
const (
	ordersBeforeBinding  = "orders-before-binding"
	ordersBeforeResuming = "orders-before-resuming"
	ordersFirst          = "orders-first" // after the resumption, and before the statements
	statementsFirst      = "statements-first"
)

var orderTimes = []string{ordersBeforeBinding, ordersBeforeResuming, ordersFirst, statementsFirst}

// maxBackupAge is how far a restore goes back at most.
const maxBackupAge = 75 * 24 * time.Hour

// restore goes back to the newest backup, and follows the runbook.
func (w *world) restore(s step) {
	b, _, found := fromNewest(w.backups, 0)
	if !found || w.today.Sub(b.madeOn) > maxBackupAge {
		return
	}
	w.setArchiveAway(false)
	w.given = len(w.dataKeys)
	restored := w.newDir("data")
	isFromStore := s.arguments[0] == "from-store" && w.takeOver(b, restored)
	w.stop()
	if !isFromStore {
		keys, err := secret.NewDataKeys(strings.Join(w.dataKeys, ","))
		w.must(err)
		_, err = offline.RestoreBackup(w.ctx, offline.RestoreFlags{DataDir: restored, File: b.file, DataKeys: keys, Salt: keystore.Secret(w.salt()), ArchiveDir: w.path("archive")})
		w.must(err)
	}
	if !isFromStore && w.store != nil {
		w.makeStore()
	}
	w.copySigningKeys(restored)
	w.must(os.RemoveAll(w.dataDir))
	w.dataDir = restored
	w.start()
	w.restores++
	w.meetings.noteOnAllOpen(restores)
	clear(w.logins)
	w.closings = w.closings[:b.closings]
	for _, t := range w.tenants {
		t.forget(b.marks[t])
	}
	w.must(w.together(func(o *operator.Operator) error {
		return o.Call(w.ctx, http.MethodPost, "/admin/v1/audit/origin", admin.NewOrigin{}, new(admin.Signer))
	}))
	for _, t := range w.tenantsWithBanks() {
		t.catchUpWithTheBank(b.marks[t], s.arguments[1])
	}
	w.redo(b)
}

// copySigningKeys is for an earlier release, which has them in its directory.
func (w *world) copySigningKeys(to string) {
	for path, content := range w.readFiles(filepath.Join(w.dataDir, "secrets")) {
		w.must(os.MkdirAll(filepath.Join(to, "secrets"), 0o700))
		w.must(os.WriteFile(filepath.Join(to, "secrets", filepath.Base(path)), content, 0o600))
	}
}

func (w *world) offsiteFlags() offline.OffsiteFlags {
	dataKeys, err := secret.NewDataKeys(strings.Join(w.dataKeys, ","))
	w.must(err)
	return offline.OffsiteFlags{
		Address: offsite.Address{Place: place.NewDirectory(w.storeDir), Location: "file://" + w.storeDir},
		Keys:    dataKeys, Salt: keystore.Secret(w.salt()), Messages: io.Discard,
	}
}

// verifyStore tries again while the node is replacing the store's bases.
func (w *world) verifyStore() {
	w.await(manualWorks, func() error {
		_, err := offline.VerifyOffsite(w.ctx, w.offsiteFlags())
		return err
	})
}

// takeOver reports false if the offsite store does not have the backup's point, or has it no longer.
func (w *world) takeOver(b backup, dataDir string) bool {
	if w.store == nil || b.storeDir != w.storeDir {
		return false
	}
	w.setStoreAway(false)
	flags := w.offsiteFlags()
	flags.ArchiveDir = w.path("archive")
	_, err := offline.RestoreOffsite(w.ctx, offline.OffsiteRestore{OffsiteFlags: flags, DataDir: dataDir, Until: offsite.Point{Entry: b.point}, TakeOver: true})
	hasExpiredMeanwhile := errors.Is(err, place.ErrMissing)
	if errors.Is(err, offsite.ErrOutside) || errors.Is(err, offsite.ErrEmpty) || hasExpiredMeanwhile {
		return false
	}
	w.must(err)
	w.meetings.noteOnAllOpen(offsiteCopy)
	return true
}

// forget takes the records of what the node has acknowledged back to a backup. What has happened outside stays.
func (t *tenant) forget(m mark) {
	t.acknowledged = m.known.cloneAcknowledged()
	for _, r := range t.refusals {
		t.noteAnswer(r, t.answered[r])
	}
	for i, o := range t.allOrders {
		isUnknown := i >= m.known.orders || slices.Contains(m.lost, o)
		if o.returns != nil { // The records learn of a return only when it is sent.
			isUnknown = slices.Index(t.returnsOf(o.returns), o) >= t.timesReturned[o.returns]
		}
		hasReachedABank := o.isSent && t.bank != nil // The blockchain forgets a transaction that another one has replaced.
		wasCancelled := o.isGivenBack && !hasReachedABank
		o.failsAlone = false
		o.isLost = isUnknown && !wasCancelled
		o.mustCancel = !isUnknown && wasCancelled && !slices.Contains(m.givenBack, o)
		o.mustFail = o.isGivenBack && hasReachedABank && o.returns == nil && (!isUnknown || t.name == ledgerName)
		if isUnknown || o.mustCancel {
			t.meetings.note(o.reference, restores)
		}
	}
	t.orders = len(t.allOrders)
	for name := range t.stopped {
		t.stopped[name] = t.stopped[name] && t.isListed(name)
	}
}

func since(before, now []string) []string {
	return those(now, func(path string) bool { return !slices.Contains(before, path) })
}

func (w *world) resume(tenant string, sent []string) {
	w.must(w.together(func(o *operator.Operator) error {
		_, err := o.ResumeExports(w.ctx, tenant, sent, false, io.Discard)
		return err
	}))
}

// catchUpWithTheBank is step 6 of the runbook. A ledger's program orders its lost payouts again at one of the orderTimes.
func (t *tenant) catchUpWithTheBank(m mark, orderTime string) {
	if t.hasSeveralBanks() || len(t.numbered) > 0 {
		t.setUpBanksAgain(m, orderTime)
	}
	var sent []string
	t.atEachBank(func() { sent = append(sent, since(m.banks[t.accountName].sent, t.filesToTheBank())...) })
	t.resume(t.name, sent)
	if orderTime == ordersFirst {
		t.repeatForgottenOrders()
	}
	t.atEachBank(func() {
		for _, path := range since(m.banks[t.accountName].imported, t.filesFromTheBank()) {
			t.importFile(path)
		}
	})
	t.retireWhatIsDue()
	t.repeatForgottenOrders()
	t.atEachBank(t.clearLines)
	t.forgetUnsentReturns()
}

// forgetUnsentReturns is for a return that a restore has lost before it left. Its credit may since have found its customer, whom the backup still has.
func (t *tenant) forgetUnsentReturns() {
	isForgotten := func(c *credit) bool { return c.goesBack && t.timesReturned[c] == 0 && len(t.returnsOf(c)) == 0 }
	for _, c := range those(t.credits, isForgotten) {
		c.goesBack = slices.ContainsFunc(t.bankAPI().waitingLines(), func(l line) bool { return l.atBank() == c.reference })
	}
}

// redo is step 7 of the runbook, and the start of the links in step 8.
func (w *world) redo(b backup) {
	if w.isDual && !b.isDual {
		w.isDual = false
		w.switchDualControlOn(step{})
	}
	if len(w.dataKeys) > 1 {
		w.retireDataKeys()
	}
	if w.hasList {
		w.importList()
	}
	for _, request := range w.requests[b.requests:] {
		request()
	}
	for _, t := range w.tenants {
		t.atEachBank(func() {
			if t.link != nil {
				t.startLink()
			}
		})
	}
}
