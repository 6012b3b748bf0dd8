package banklink

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/banklink/pgp"
)

// handOutOnce is a bank that takes each file away as soon as it is opened.
func (s *site) handOutOnce() {
	s.intercept(func(step string, do func() error) error {
		err := do()
		if names := s.names(s.out); step == "read" && len(names) > 0 {
			s.must(os.Remove(filepath.Join(s.out, names[0])))
		}
		return err
	})
}

func (s *site) dismissAll() {
	for _, f := range s.status().Files {
		if f.Status == link.Held || f.Status == link.Refused {
			order(s, link.Dismiss, link.Acceptance{Tenant: tenant, Hash: f.SHA256})
		}
	}
}

func TestAFileThatTheBankHandsOutOnceWaitsUntilAPersonDecides(t *testing.T) {
	s := newSite(t, Values{})
	s.handOutOnce()
	for name, content := range map[string]string{"sound.xml": s.credit("A"), "März 100%.txt": "no statement"} {
		s.offer(name, content)
		s.must(s.run())
	}
	s.must(s.run())
	s.shows("held refused bank_file")
	s.Equal(s.status().Files[1].Name, "März 100%.txt")

	order(s, link.Accept, link.Acceptance{Tenant: tenant, Hash: hashOf([]byte(s.credit("A")))})
	s.must(s.run())
	s.shows("imported refused bank_file")
	s.dismissAll()
	s.must(s.run())
	s.shows("imported")
	s.Equal([]int{s.credits(), len(s.names(s.kept(inboxDir))), len(s.names(s.kept(dismissedDir)))}, []int{1, 0, 1})
}

func TestALeaderWithoutTheCopyKeepsTheAlarm(t *testing.T) {
	s := newSite(t, Values{})
	s.handOutOnce()
	s.offer("day.xml", s.credit("A"))
	s.must(s.run())
	s.engine.Dir = t.TempDir()
	s.must(s.run())
	s.shows("held bank_file")
}

func TestAFileUnderTheBanksNewKeyIsImportedOnceThatIsSet(t *testing.T) {
	s := newSite(t, Values{})
	ours, old, next := s.newKeyPair(), s.newKeyPair(), s.newKeyPair()
	s.secrets[PGPKeyVariable] = ours.private.String()
	s.set(Values{Trust: "signature"}, old.public.Bytes())
	s.handOutOnce()
	file, err := pgp.Seal([]byte(s.credit("A")), next.own, ours.other)
	s.must(err)
	s.offer("day.pgp", string(file))
	s.must(s.run())
	s.shows("refused bank_file")
	s.set(Values{Trust: "signature"}, next.public.Bytes())
	s.must(s.run())
	s.shows("imported")
}

func TestAnInterruptedImportGoesOnFromTheCopy(t *testing.T) {
	for name, c := range map[string]struct {
		leaderChanges bool
		want          string
	}{
		"the leader that has downloaded it trusts it": {false, "imported"},
		"another cannot know who has written it":      {true, "held bank_file"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t, Values{Trust: "channel"})
			s.offer("day.xml", s.credit("A"))
			mend := s.failing(payment.RecordLines.Name, errLost)
			fetching := s.leader().fetching()
			s.Equal(fetching.step(t.Context()) != nil, true)
			mend()
			s.must(os.Remove(filepath.Join(s.out, "day.xml")))
			if c.leaderChanges {
				fetching = s.leader().fetching()
			}
			order(s, link.Run, named)
			s.must(fetching.step(t.Context()))
			s.shows(c.want)
		})
	}
}

func TestAFileThatIsReplacedDuringItsDownloadIsKeptButNotTrusted(t *testing.T) {
	s := newSite(t, Values{Trust: "channel"})
	s.offer("day.xml", s.credit("A"))
	isReplaced := false
	s.intercept(func(step string, do func() error) error {
		err := do()
		if step == "read" && !isReplaced {
			isReplaced = true
			s.must(os.Remove(filepath.Join(s.out, "day.xml")))
			s.offer("day.xml", s.credit("longer"))
		}
		return err
	})
	fetching := s.leader().fetching()
	for range 2 {
		order(s, link.Run, named)
		s.must(fetching.step(t.Context()))
	}
	s.shows("imported held bank_file")
	s.Equal(s.status().Files[1].SHA256, hashOf([]byte(s.credit("A"))))
}

func TestAFileThatTheBankListsButGivesNoMoreIsImportedFromItsCopy(t *testing.T) {
	s := newSite(t, Values{})
	s.offer("day.xml", s.credit("A"))
	fetching := s.leader().fetching()
	s.must(fetching.step(t.Context()))
	s.failing("read", fs.ErrPermission)
	order(s, link.Accept, link.Acceptance{Tenant: tenant, Hash: hashOf([]byte(s.credit("A")))})
	s.must(fetching.step(t.Context()))
	s.Equal(s.credits(), 1)
}
