package banklink

import (
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankcopy"
	"coffer/store/osfile"
)

const nextKey = "the-next-data-key-of-the-link-tests"

// fillFolders leaves one copy in sent/, fetched/, held/, inbox/ and dismissed/ each.
func (s *site) fillFolders() {
	s.pay(london)
	s.offer("imported.xml", s.credit("A"))
	s.offer("notes.txt", "no statement")
	s.must(s.run())
	order(s, link.Accept, link.Acceptance{Tenant: tenant, Hash: hashOf([]byte(s.credit("A")))})
	s.must(s.run())
	s.dismissAll()
	s.offer("held.xml", s.credit("B"))
	s.must(s.run())
}

// copyOnDisk is what a test compares of a file in the directory.
type copyOnDisk struct {
	Key, Content string
	Modified     time.Time
}

// copiesOnDisk returns all files of the directory but the claims, by their paths.
func (s *site) copiesOnDisk() map[string]copyOnDisk {
	all := map[string]copyOnDisk{}
	s.must(filepath.WalkDir(s.engine.Dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || filepath.Dir(path) == s.kept(claimsDir) {
			return err
		}
		key, info, err := keyOfFile(path)
		s.must(err)
		file, err := s.engine.copiesOf(tenant).open(path)
		s.must(err)
		content, err := io.ReadAll(file)
		s.must(err)
		all[path] = copyOnDisk{key, string(content), info.ModTime()}
		return file.Close()
	}))
	return all
}

func under(key string, copies map[string]copyOnDisk) map[string]copyOnDisk {
	changed := map[string]copyOnDisk{}
	for path, c := range copies {
		c.Key = key
		changed[path] = c
	}
	return changed
}

func (s *site) give(keys string) (newest string) {
	s.dataKeys = keys
	s.equip(s.engine.Dir)
	return s.engine.DataKeys.Newest()
}

func (s *site) rotate() (key string) {
	key = s.give(nextKey + "," + firstKey)
	order(s, identity.UseKeyVersion, identity.NewVersion{Fingerprint: key})
	return key
}

func (s *site) renew() *Leftovers {
	return NewRenewer(s.engine.Machine, s.log, s.engine.Logger).pass(s.Context())
}

func (s *site) renewAll(key string) {
	s.Helper()
	left := s.renew()
	s.must(left.Cause)
	s.Equal(left, &Leftovers{Key: key, Under: map[string]int{}})
}

func TestEveryCopyIsEncryptedAndTheBanksFileIsNot(t *testing.T) {
	s := newSite(t, Values{})
	s.fillFolders()
	copies := s.copiesOnDisk()
	s.Equal(len(copies), 5)
	s.Equal(copies, under(s.engine.DataKeys.Newest(), copies))
	taken := s.collect()
	s.Equal(strings.Contains(taken, london), true)
	s.Equal(copies[filepath.Join(s.kept(sentDir), s.message()+".xml")].Content, taken)
}

func TestCopiesStayPlainUntilFinalizingEncryptsThem(t *testing.T) {
	s := newSiteWith(t, Values{}, fsmtest.Options{Version: 6})
	s.fillFolders()
	s.Equal(s.renew() == nil, true)
	plain := s.copiesOnDisk()
	s.Equal(len(plain), 5)
	s.Equal(plain, under("", plain))
	remains := filepath.Join(s.kept(tmpDir), "1"+osfile.Unfinished)
	s.must(os.WriteFile(remains, []byte(london), 0o600))
	s.must(os.Chtimes(remains, time.Time{}, time.Now().Add(-2*abandonedAfter)))
	s.FinalizeUpgrade()
	key := s.engine.DataKeys.Newest()
	s.renewAll(key)
	s.Equal(s.copiesOnDisk(), under(key, plain))
}

func TestARotationEncryptsTheCopiesAnewAndAHeldOneIsStillImported(t *testing.T) {
	s := newSite(t, Values{})
	s.fillFolders()
	before := s.copiesOnDisk()
	key := s.rotate()
	s.renewAll(key)
	s.Equal(s.copiesOnDisk(), under(key, before))
	s.must(os.Remove(filepath.Join(s.out, "held.xml")))
	order(s, link.Accept, link.Acceptance{Tenant: tenant, Hash: hashOf([]byte(s.credit("B")))})
	s.must(s.run())
	s.Equal(s.credits(), 2)
}

func TestARestoreFromBeforeARotationLeavesTheNewerCopies(t *testing.T) {
	s := newSite(t, Values{})
	s.fillFolders()
	restored := s.clone(t)
	s.renewAll(s.rotate())
	newer := s.copiesOnDisk()
	old := restored.engine.DataKeys.Newest()
	restored.give(nextKey + "," + firstKey)
	restored.renewAll(old)
	restored.Equal(restored.copiesOnDisk(), newer)
}

func TestADamagedCopyIsCountedAndLeftAsItIs(t *testing.T) {
	s := newSite(t, Values{})
	s.fillFolders()
	old := s.engine.DataKeys.Newest()
	path := filepath.Join(s.kept(fetchedDir), s.names(s.kept(fetchedDir))[0])
	s.must(os.Truncate(path, 300))
	s.rotate()
	left := s.renew()
	s.Equal([]any{left.Under, bankcopy.IsUnreadable(left.Cause), len(s.names(s.kept(tmpDir)))}, []any{map[string]int{old: 1}, true, 0})
}

func TestTheCopyOfAnOutgoingBatchIsLeftToItsSender(t *testing.T) {
	s := newSite(t, Values{})
	s.pay(london)
	s.must(s.run())
	old := s.engine.DataKeys.Newest()
	order(s, link.Resend, link.Resending{Tenant: tenant, Number: 1})
	key := s.rotate()
	s.Equal(s.renew().Under, map[string]int{old: 1})
	s.must(s.run())
	s.renewAll(key)
}

func TestPlainFilesOutsideTheFoldersOfALinkedLedgerStay(t *testing.T) {
	s := newSite(t, Values{})
	for _, folder := range []string{"gateway", "other-cluster", "other-cluster/" + tmpDir, "gateway/" + sentDir, "other-cluster/" + sentDir} {
		s.must(os.Mkdir(filepath.Join(s.engine.Dir, folder), 0o700))
	}
	for _, file := range []string{"gateway/sent/a.xml", "other-cluster/sent/a.xml", "README"} {
		s.must(os.WriteFile(filepath.Join(s.engine.Dir, file), []byte(london), 0o600))
	}
	before := s.copiesOnDisk()
	s.renewAll(s.engine.DataKeys.Newest())
	s.Equal(s.copiesOnDisk(), before)
}

func TestADamagedCopyInTheInboxIsRefused(t *testing.T) {
	s := newSite(t, Values{})
	s.offer("day.xml", s.credit("A"))
	s.must(s.run())
	s.must(os.Remove(filepath.Join(s.out, "day.xml")))
	s.must(os.Truncate(filepath.Join(s.kept(inboxDir), s.names(s.kept(inboxDir))[0]), 300))
	s.must(s.run())
	s.shows("refused bank_file")
}
