package node

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/node/command/operator"
	"coffer/store"
)

// archiveAlarmReason is empty while that alarm is not raised for this node.
func (h *hosted) archiveAlarmReason() string {
	alarm, _ := h.raiser.Find(fsm.ArchiveUnreadable, h.dir.Identity.NodeID)
	return alarm.Reason
}

// paysAndIsReady makes a transfer, and asks whether the node is ready.
func (b *archivedBank) paysAndIsReady(t *testing.T, c *client) {
	t.Helper()
	must[any](t, c, "POST", "/api/qpaynet/transfer", b.ann.token, b.transfer)
	must[any](t, c, "GET", "/readyz", "", "")
}

func (b *archivedBank) statusOfFirstEntry(t *testing.T, c *client) int {
	t.Helper()
	r, err := c.do("GET", "/api/veilnetx-ledger/entries/"+b.first.LedgerEntryID, b.ann.token, "", nil)
	noError(t, err)
	return r.status
}

func TestADamagedArchiveFileRaisesAnAlarmUntilItIsMended(t *testing.T) {
	skipIfShort(t)
	b, _ := openArchivedBank(t)
	noError(t, operator.NewOperator(b.dir).Archive(t.Context(), false, io.Discard, nil))
	name := b.Node.archive.NeededFiles()[0].Name()
	path := filepath.Join(b.archive, name)
	b.end(t)
	content, err := os.ReadFile(path)
	noError(t, err)
	noError(t, os.Chmod(path, 0o600))
	noError(t, os.WriteFile(path, make([]byte, len(content)), 0o600))

	c := b.start(t)
	eventually(t, "the alarm", func() bool { return strings.Contains(b.archiveAlarmReason(), name) })
	b.paysAndIsReady(t, c)
	listed, err := operator.NewOperator(b.dir).ArchiveFiles(t.Context())
	noError(t, err)
	if err := operator.PrintArchive(io.Discard, listed); err == nil || b.gauge(t, "coffer_archive_unreadable_files") != 1 {
		t.Errorf("the list ends with %v, and the metric is %v", err, b.gauge(t, "coffer_archive_unreadable_files"))
	}
	raised := b.alarms()
	b.end(t)

	b.start(t)
	defer b.end(t)
	eventually(t, "a look at the alarm", func() bool { return strings.Contains(b.log.String(), "an archive file is not in place") })
	if !slices.Equal(b.alarms(), raised) {
		t.Errorf("a restart has changed the alarms from %v to %v", raised, b.alarms())
	}
	noError(t, os.WriteFile(path, content, 0o600))
	eventually(t, "the end of the alarm", func() bool {
		b.Node.archive.Check(t.Context(), b.Node.archive.NeededFiles())
		return b.archiveAlarmReason() == ""
	})
}

// heldFile reads nothing while its gate is shut.
type heldFile struct {
	store.ArchiveReader
	gate *atomic.Pointer[chan struct{}]
}

func (f heldFile) ReadAt(into []byte, offset int64) (int, error) {
	<-*f.gate.Load()
	return f.ArchiveReader.ReadAt(into, offset)
}

func TestANodeStartsPaysAndStopsWhileReadsOfItsArchiveHang(t *testing.T) {
	skipIfShort(t)
	b, _ := openArchivedBank(t)
	noError(t, operator.NewOperator(b.dir).Archive(t.Context(), false, io.Discard, nil))
	b.end(t)
	var gate atomic.Pointer[chan struct{}]
	first, second := make(chan struct{}), make(chan struct{})
	gate.Store(&first)
	disk := store.NewArchiveDisk(b.archive)
	open := disk.Open
	disk.Patience, disk.Open = 200*time.Millisecond, func(path string) (store.ArchiveReader, error) {
		file, err := open(path)
		return heldFile{file, &gate}, err
	}
	b.hosted = mustHost(t, b.dir, func(c *Config) { c.ArchiveDisk = disk })
	c := newClient(b.URL())
	if status := b.statusOfFirstEntry(t, c); status != http.StatusServiceUnavailable {
		t.Errorf("an archived entry gives %d", status)
	}
	eventually(t, "the alarm", func() bool { return strings.Contains(b.archiveAlarmReason(), store.ErrHung.Error()) })
	b.paysAndIsReady(t, c)

	close(first)
	eventually(t, "the entry", func() bool { return b.statusOfFirstEntry(t, c) == http.StatusOK })
	eventually(t, "the end of the alarm", func() bool {
		b.Node.archive.Look(t.Context())
		return b.archiveAlarmReason() == ""
	})

	gate.Store(&second)
	defer close(second)
	if _, err := disk.Verify(t.Context(), b.Node.archive.NeededFiles()[0], nil); err == nil {
		t.Error("a file is verified on a disk that hangs")
	}
	b.end(t)
}

func TestANodeWithoutAnArchiveEndsItsAlarm(t *testing.T) {
	h := mustHost(t, t.TempDir())
	defer h.end(t)
	if !h.raiseAlarm(fsm.ArchiveUnreadable, "from when it had an archive") {
		t.Fatal("the alarm is not raised")
	}
	eventually(t, "the end of the alarm", func() bool { return h.archiveAlarmReason() == "" })
}

// A node that has just joined often lacks the files, and the cluster takes no command of it.
func TestANodeWithoutAVoteFillsNoAuditLogWithItsAlarm(t *testing.T) {
	t.Parallel()
	c, nodes := hostCluster(t)
	for _, h := range nodes {
		defer h.end(t)
	}
	newcomer := nodes["node-2"]
	eventually(t, "the newcomer has caught up", newcomer.caughtUp.Load)
	before, err := c.o.Audit(t.Context(), 0)
	noError(t, err)
	newcomer.archive.Failed(store.ArchiveFile{Journal: "chain.entries", End: 256}, os.ErrNotExist)
	if newcomer.raiseAlarm(fsm.ArchiveUnreadable, "a file is missing") {
		t.Error("a node without a vote has raised an alarm")
	}
	after, err := c.o.Audit(t.Context(), 0)
	noError(t, err)
	if after.Length != before.Length || newcomer.gauge(t, "coffer_archive_unreadable_files") != 1 {
		t.Errorf("the audit log has grown from %d to %d records, or the metric does not count the file", before.Length, after.Length)
	}
}
