package backup

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/fsm/audit/seal"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/admin"
	"coffer/http/api/secret"
	"coffer/node/archiver"
	"coffer/node/backup/archivecopy"
	"coffer/node/envelope"
	"coffer/node/offline"
	"coffer/store"
)

const newDataKey, oldDataKey = "the-new-data-key-of-these-tests-0123456789", "the-old-data-key-of-these-tests-0123456789"

// site is a production node with a backup directory and two data keys, of which the older one is current.
type site struct {
	*bank.Bank
	host           *host
	schedule       *backupSchedule
	keeper         *archiveKeeper
	newKey, oldKey string // fingerprints
	now            time.Time
}

func newSite(t *testing.T, version uint32, recipients ...string) *site {
	t.Parallel()
	o := fsmtest.Options{Version: version, ArchiveDir: t.TempDir()}
	s := &site{Bank: bank.New(t, o), now: time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)}
	keys, err := secret.NewDataKeys(newDataKey + "," + oldDataKey)
	s.Equal(err, nil)
	s.newKey, s.oldKey = keys.Fingerprints()[0], keys.Fingerprints()[1]
	s.useKey(s.oldKey)
	s.host = hostOn(t, s.Bank, Plan{Dir: t.TempDir(), Every: 24 * time.Hour, Keep: 2, Recipients: recipients})
	s.host.DataKeys, s.host.IsProduction, s.host.Archive = keys, true, store.NewArchiveDisk(o.ArchiveDir)
	s.schedule, s.keeper = s.host.newSchedule(), &archiveKeeper{maker: s.host.Maker}
	return s
}

func (s *site) useKey(fingerprint string) {
	bank.By(s.Bank, bank.Root, identity.UseKeyVersion, identity.NewVersion{Fingerprint: fingerprint, Own: identity.WrappedKey{ID: "key", Version: 1, Wrapped: []byte{1}}})
}

// pass lets the node do what is due some time later.
func (s *site) pass(d time.Duration) {
	s.now = s.now.Add(d)
	s.schedule.step(s.Context(), s.now)
	s.keeper.step(s.Context(), s.now)
}

func (s *site) newest() string { return s.host.Plan.Newest(s.host.Dir.Identity, s.now)[0] }

func (s *site) newestLabel() envelope.Label {
	label, err := envelope.ReadLabel(s.newest())
	s.Equal(err, nil)
	return label
}

func (s *site) requestedLabel(order admin.BackupOrder) envelope.Label {
	var file bytes.Buffer
	_, err := s.host.Write(s.Context(), &file, order)
	s.Equal(err, nil)
	_, label, _ := envelope.Keys{}.Open(&file)
	return label
}

func (s *site) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) error {
	return s.host.read(read)
}

// closeBooks permits archiving 300 transactions, and returns the first one.
func (s *site) closeBooks() book.Booked {
	s.CreateLedger("shop")
	s.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash", "safe")
	draft := book.Draft{Postings: []book.Posting{bank.Move("cash", "safe", 7)}}
	first := fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: draft.Postings, Texts: book.Texts{Sealed: "forget me"}})
	fsmtest.Must(s.Machine, book.PostBatch, book.Batch{Drafts: slices.Repeat([]book.Draft{draft}, 299)})
	s.Advance(store.Day)
	s.CloseThrough("shop", ledger.DayOf(s.Clock)-1)
	s.Seal()
	var permission archive.Permission
	s.Bank.Read(func(v *store.View) { permission.Entries, _ = archive.Border(v) })
	bank.By(s.Bank, bank.Root, archive.Permit, permission)
	return first
}

func (s *site) archive() error {
	run := archiver.Run{
		Disk: s.host.Archive, Owner: "c-n", Reader: s, Proposer: s.Proposer(), BackUp: s.host.CopyArchive, Tell: func(archiver.Step) error { return nil },
		Caller: func(context.Context) fsm.Caller {
			c := s.Caller()
			c.From.Actor = bank.Root
			return c
		},
	}
	return run.Do(s.Context())
}

func (s *site) copies() []archivecopy.Copy {
	copies, err := archivecopy.List(s.host.Plan.Dir)
	s.Equal(err, nil)
	return copies
}

func (s *site) sealsOfCopies() (seals []string) {
	for _, c := range s.copies() {
		seals = append(seals, c.Seal)
	}
	return seals
}

// verify checks a backup with nothing but the backup directory and some keys.
func (s *site) verify(path string, keys envelope.Keys) (copies int, err error) {
	given := offline.Verification{Salt: fsmtest.Secret, Archive: offline.Archive{BackupDirs: []string{s.host.Plan.Dir}}}
	report, err := offline.VerifyBackup(s.Context(), path, keys, given, nil)
	return report.ArchiveCopies, err
}

func (s *site) expectWhole(path string, keys envelope.Keys) {
	s.Helper()
	copies, err := s.verify(path, keys)
	s.Equal(err, nil)
	s.Equal(copies, 2)
}

func (s *site) dataKeys() envelope.Keys { return envelope.Keys{Data: s.host.DataKeys} }

func TestBackupsAreEncryptedUnderTheDataKeyThatIsCurrentInTheState(t *testing.T) {
	s := newSite(t, 0)
	s.pass(0)
	want := envelope.Label{Encrypted: true, DataKey: s.oldKey}
	s.Equal([]envelope.Label{s.newestLabel(), s.requestedLabel(admin.BackupOrder{})}, []envelope.Label{want, want})
	s.Equal(s.requestedLabel(admin.BackupOrder{Unencrypted: true}), envelope.Label{})

	s.useKey(s.newKey)
	s.pass(time.Second)
	s.Equal(s.newestLabel().DataKey, s.newKey)
	s.Equal(s.host.kept, 2)
	s.Equal(s.host.Check(), nil)
}

func TestAnEncryptedBackupIsCompressedAndEndsWhereItMust(t *testing.T) {
	s := newSite(t, 0)
	s.closeBooks()
	plain, whole := s.host.container(t, admin.BackupOrder{Unencrypted: true}), s.host.container(t, admin.BackupOrder{})
	s.Equal(len(whole) < len(plain)+4096, true)
	path, middle := filepath.Join(t.TempDir(), "backup"), len(whole)/2
	for what, damaged := range map[string][]byte{
		"cut": whole[:len(whole)-1], "extended": slices.Concat(whole, []byte{0}), "doubled": slices.Concat(whole[:middle], whole[middle-9:]),
	} {
		s.Equal(os.WriteFile(path, damaged, 0o600), nil)
		if _, err := s.verify(path, s.dataKeys()); offline.VerifyCode(err) != offline.VerifyDamaged {
			t.Errorf("%s: %v", what, err)
		}
	}
}

func TestAConfiguredRecipientIsTheOnlyOne(t *testing.T) {
	key, recipient, _ := generateClassicKey()
	s := newSite(t, 0, recipient)
	s.closeBooks()
	s.Equal(s.archive(), nil)
	s.pass(0)
	want := envelope.Label{Encrypted: true}
	s.Equal([]envelope.Label{s.newestLabel(), s.requestedLabel(admin.BackupOrder{})}, []envelope.Label{want, want})
	for _, c := range s.copies() {
		s.Equal(envelope.LacksKey(c.Read(s.dataKeys(), store.ArchiveFile{}, new(bytes.Buffer))), true)
	}
	s.expectWhole(s.newest(), envelope.Keys{Secrets: []string{key}})
}

func TestADevelopersBackupIsPlain(t *testing.T) {
	s := newSite(t, 0)
	s.host.IsProduction = false
	s.Equal(s.requestedLabel(admin.BackupOrder{}), envelope.Label{})
}

func TestVersion6WritesWhatItsReleaseReads(t *testing.T) {
	s := newSite(t, 6)
	s.closeBooks()
	s.Equal(s.archive(), nil)
	s.pass(0)
	s.Equal([]envelope.Label{s.newestLabel(), s.requestedLabel(admin.BackupOrder{})}, []envelope.Label{{}, {}})
	s.Equal(len(s.copies()), 0)
	s.Equal(s.host.OmitsArchive(), true)
}

func TestNoRowLeavesTheStateBeforeItsFileIsCopied(t *testing.T) {
	s := newSite(t, 0)
	s.closeBooks()
	s.Equal(os.Remove(s.host.Plan.Dir), nil)
	s.Equal(s.archive() != nil, true)
	s.Bank.Read(func(v *store.View) { s.Equal(ledger.FirstUnarchived(v), uint64(0)) })
	s.Equal(os.Mkdir(s.host.Plan.Dir, 0o700), nil)
	s.Equal(s.archive(), nil)
	s.Equal(s.sealsOfCopies(), []string{s.oldKey, s.oldKey})
	s.Equal(s.host.OmitsArchive(), false)
}

func TestCopiesAreWrittenOnceAndMended(t *testing.T) {
	s := newSite(t, 0)
	s.closeBooks()
	s.Equal(s.archive(), nil)
	first := s.copies()
	s.pass(0)
	s.pass(24 * time.Hour)
	s.Equal(slices.Equal(s.copies(), first), true)

	s.Equal(os.Truncate(first[0].Path, 300), nil)
	_, err := s.verify(s.newest(), s.dataKeys())
	s.Equal(offline.VerifyCode(err), offline.VerifyDamaged)
	s.Equal(os.Remove(first[1].Path), nil)
	s.Equal(s.host.Check() != nil, true)
	s.pass(24 * time.Hour)
	s.Equal(s.host.Check(), nil)
	s.Equal(len(s.host.alerts), 1)
	s.expectWhole(s.newest(), s.dataKeys())
}

func TestAFileThatCannotBeCopiedIsReportedOnce(t *testing.T) {
	s := newSite(t, 0)
	s.closeBooks()
	s.Equal(s.archive(), nil)
	lost := s.copies()[0]
	s.Equal(os.Remove(lost.Path), nil)
	s.host.Archive = store.NewArchiveDisk(t.TempDir())
	s.pass(0)
	s.pass(copiesRetry)
	err := s.host.Check()
	s.Equal(err != nil && strings.Contains(err.Error(), lost.Of), true)
	s.Equal([]int{len(s.host.alerts), s.host.kept}, []int{1, 1})
}

func TestCopiesUnderARetiredKeyLastAsLongAsItsBackups(t *testing.T) {
	s := newSite(t, 0)
	s.closeBooks()
	s.Equal(s.archive(), nil)
	s.pass(0)
	before := s.newest()
	s.useKey(s.newKey)
	s.Equal(s.host.CheckArchive() != nil, true)
	s.pass(time.Second)
	s.Equal(len(s.copies()), 4)
	s.Equal(s.host.CheckArchive(), nil) // They are no reason to keep the retired key.
	onlyOld, err := secret.NewDataKeys(oldDataKey)
	s.Equal(err, nil)
	s.expectWhole(before, envelope.Keys{Data: onlyOld})

	s.host.DataKeys, err = secret.NewDataKeys(newDataKey) // The recovery folder may still have the key that the node has lost.
	s.Equal(err, nil)
	s.pass(copiesRetry)
	s.expectWhole(before, envelope.Keys{Data: onlyOld})

	s.pass(24 * time.Hour) // That backup expires.
	s.Equal(s.sealsOfCopies(), []string{s.newKey, s.newKey})
	s.expectWhole(s.newest(), s.dataKeys())
}

func TestAPlanFromBeforeARotationDeletesNoCopy(t *testing.T) {
	s := newSite(t, 0)
	s.closeBooks()
	s.Equal(s.archive(), nil)
	stale, err := s.host.planArchive()
	s.Equal(err, nil)
	s.useKey(s.newKey)
	s.Equal(s.host.CopyArchive(s.Context()), nil) // as another node does in a shared directory
	s.Equal(s.host.pruneCopies(stale), nil)
	s.Equal(len(s.copies()), 4)
}

func TestNoBackupIsScheduledBeforeTheEpochOfARestoreIsRecorded(t *testing.T) {
	s := newSite(t, 6)
	isRecorded := false
	s.host.IsEpochRecorded = func() bool { return isRecorded }
	s.pass(0)
	s.Equal([]int{s.host.made, len(s.host.alerts)}, []int{0, 0})
	isRecorded = true
	s.pass(time.Second)
	s.Equal(s.host.made, 1)
}

func TestACopyWithErasedContentLastsAsLongAsTheBackupsThatNeedIt(t *testing.T) {
	s := newSite(t, 0)
	first := s.closeBooks()
	s.Equal(s.archive(), nil)
	s.pass(0)
	renamed := filepath.Join(s.host.Plan.Dir, "kept.coffer")
	s.Equal(os.Rename(s.newest(), renamed), nil)
	bank.By(s.Bank, bank.Root, seal.EraseOpenings, seal.Erasure{Entries: []string{first.Entry}})
	s.Equal(s.archive(), nil)
	s.pass(24 * time.Hour)
	s.Equal(len(s.copies()), 3)
	s.expectWhole(renamed, s.dataKeys())

	s.Equal(os.Remove(renamed), nil)
	s.pass(copiesRetry)
	s.Equal(len(s.copies()), 2)
	s.expectWhole(s.newest(), s.dataKeys())
}

func TestABackupThatTheNodeCannotReadKeepsTheCopiesOfItsTime(t *testing.T) {
	successor := filepath.Join(t.TempDir(), "copy")
	replaced := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	if os.WriteFile(successor, nil, 0o600) != nil || os.Chtimes(successor, replaced, replaced) != nil {
		t.Fatal("the copy cannot be written")
	}
	c := outdatedCopy{successor: archivecopy.Copy{Path: successor}, isErased: true}
	for later, want := range map[time.Duration]bool{-time.Hour: true, time.Hour: true, longestBackup: false} {
		if got := c.isNeededBy(backupFile{finished: replaced.Add(later), isOpaque: true}); got != want {
			t.Errorf("a backup that was finished %v later keeps the copy: %t", later, got)
		}
		retired := outdatedCopy{Copy: archivecopy.Copy{Seal: "retired"}, successor: c.successor}
		if got := retired.sharesKeyWith(labelledFile{finished: replaced.Add(later), isUnreadable: true}); got != want {
			t.Errorf("a backup that was finished %v later keeps the copy under a retired key: %t", later, got)
		}
	}
}

func TestPlainBackupsAreNamedOnlyOnceTheNodeEncryptsItsOwn(t *testing.T) {
	for version, want := range map[uint32]string{6: "", 7: "old.coffer"} {
		t.Run(fmt.Sprint(version), func(t *testing.T) {
			s := newSite(t, version)
			s.pass(0)
			var plain bytes.Buffer
			_, err := s.host.copyState(s.Context(), &plain, envelope.Seal{})
			s.Equal(err, nil)
			for _, name := range []string{"old.coffer", "notes.txt"} {
				s.Equal(os.WriteFile(filepath.Join(s.host.Plan.Dir, name), plain.Bytes(), 0o600), nil)
			}
			s.Equal(strings.Join(s.host.PlainBackups(), " "), want)
		})
	}
}
