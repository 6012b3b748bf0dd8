package banklink

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ProtonMail/go-crypto/openpgp"
	"github.com/ProtonMail/go-crypto/openpgp/packet"

	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/banklink/pgp"
	"coffer/store"
)

func TestAFileIsHeldUntilItsVeryContentIsAccepted(t *testing.T) {
	s := newSite(t, Values{})
	const name = "Ann-Example.xml"
	s.offer(name, s.credit("A"))
	s.must(s.run())
	s.shows("held bank_file")
	hash := hashOf([]byte(s.credit("A")))
	s.Equal([][]string{s.names(s.kept(heldDir)), s.names(s.kept(fetchedDir))}, [][]string{{string(hash)}, nil})
	order(s, link.Accept, link.Acceptance{Tenant: tenant, Hash: hash})
	s.offer(name, s.credit("B"))
	s.must(s.run())
	s.shows("imported held bank_file")
	s.Equal(s.credits(), 1)
	s.dismissAll()
	s.offer("repeated.xml", s.credit("A"))
	s.must(s.run())
	s.shows("imported")
	s.Equal([]int{s.credits(), len(s.names(s.out)), len(s.names(s.kept(fetchedDir)))}, []int{1, 0, 1})
	for _, entry := range s.History() {
		s.Equal(bytes.Contains(entry.Data, []byte(name)), false)
	}
}

// refuses wants exactly these files refused, each with its cause, and still in the folder.
func (s *site) refuses(causes map[string]string) {
	s.Helper()
	refused := 0
	for _, f := range s.status().Files {
		if f.Status != link.Refused {
			continue
		}
		refused++
		_, err := os.Stat(filepath.Join(s.out, f.Name))
		if err != nil || causes[f.Name] == "" || !strings.Contains(f.Reason, causes[f.Name]) {
			s.Errorf("%s is refused with %q, want %q; %v", f.Name, f.Reason, causes[f.Name], err)
		}
	}
	s.Equal(refused, len(causes))
}

func TestBadFilesAreRefusedAndStayAndHoldUpNoOther(t *testing.T) {
	for trust, want := range map[string]string{"channel": "imported imported", "": "held held bank_file"} {
		s := newSite(t, Values{Trust: trust})
		s.offer("cut.xml", s.credit("A")[:300])
		s.offer("foreign.xml", strings.Replace(s.credit("B"), iban, london, 1))
		s.offer("report.xml", report("OTHER-20260921-1", "ACCP", ""))
		s.offer("large.xml", "")
		s.must(os.Truncate(filepath.Join(s.out, "large.xml"), maxOriginal+1))
		for _, name := range []string{".hidden", "a.part", "a.TMP", "sound.xml"} {
			s.offer(name, s.credit(name))
		}
		s.must(s.run())
		s.refuses(map[string]string{"cut.xml": "line 3", "foreign.xml": "is for account", "report.xml": "not a batch of this bank account", "large.xml": "256 MiB"})
		s.Equal(s.status().Files[0].Name, "sound.xml")
		s.Equal([]int{len(s.names(s.kept(fetchedDir))), len(s.names(s.kept(tmpDir)))}, []int{s.credits(), 0})
		s.offer("cut.xml", s.credit("A"))
		s.must(os.Remove(filepath.Join(s.out, "large.xml")))
		for _, content := range []string{strings.Replace(s.credit("B"), iban, london, 1), report("OTHER-20260921-1", "ACCP", "")} {
			order(s, link.Dismiss, link.Acceptance{Tenant: tenant, Hash: hashOf([]byte(content))})
		}
		s.must(s.run())
		s.shows(want)
	}
}

// keyPair is an OpenPGP key as its owner has it, and as the other side does.
type keyPair struct {
	private, public bytes.Buffer
	own             *pgp.OwnKey
	other           *pgp.BankKey
}

func (s *site) newKeyPair() *keyPair { return s.newKeyPairFor(0) }

func (s *site) newKeyPairFor(lifetimeSeconds uint32) *keyPair {
	var k keyPair
	entity, err := openpgp.NewEntity("Example", "", "key@example.org", &packet.Config{Algorithm: packet.PubKeyAlgoEdDSA, KeyLifetimeSecs: lifetimeSeconds})
	s.must(err)
	s.must(entity.SerializePrivate(&k.private, nil))
	s.must(entity.Serialize(&k.public))
	k.own, err = pgp.ReadOwnKey(k.private.Bytes())
	s.must(err)
	k.other, err = pgp.ReadBankKey(k.public.Bytes())
	s.must(err)
	return &k
}

func TestOnlyTheBanksSignatureIsTrustedAndCopiesAreDecrypted(t *testing.T) {
	s := newSite(t, Values{})
	ours := s.newKeyPair()
	banks := s.newKeyPair()
	s.set(Values{Trust: "signature"}, banks.public.Bytes())
	s.pay(london)
	s.fails(PGPKeyVariable + " is not set")
	s.shows("")
	s.secrets[PGPKeyVariable] = ours.private.String()
	for name, signer := range map[string]*keyPair{"signed.xml.pgp": banks, "forged.xml.pgp": s.newKeyPair()} {
		file, err := pgp.Seal([]byte(s.credit(name)), signer.own, ours.other)
		s.must(err)
		s.offer(name, string(file))
	}
	s.offer("unsigned.xml", s.credit("C"))
	s.must(s.run())
	s.shows("sent imported refused refused bank_file")
	s.refuses(map[string]string{"forged.xml.pgp": "sign", "unsigned.xml": "no signature"})
	_, kept := s.leader().copies.findFetched(hashOf([]byte(s.credit("signed.xml.pgp"))))
	s.Equal([]any{kept, s.credits(), s.names(s.in)}, []any{true, 1, []string{s.message() + ".xml.pgp"}})

	var opened bytes.Buffer
	signed, err := pgp.Open(&opened, strings.NewReader(s.collect()), banks.own, ours.other, 1<<20)
	s.must(err)
	copied, err := s.leader().copies.readSent(s.message() + ".xml")
	s.must(err)
	s.Equal([]any{signed, opened.String()}, []any{true, string(copied)})
}

func TestFilesThatMayNotBeRemovedCountOnceAndAreNotAllReadAgain(t *testing.T) {
	s := newSite(t, Values{Trust: "channel"})
	for _, name := range []string{"A", "B", "C"} {
		s.offer(name, s.credit(name))
	}
	steps := map[string]int{}
	forbidden := true
	s.intercept(func(step string, do func() error) error {
		steps[step]++
		if step == "remove" && forbidden {
			return fs.ErrPermission
		}
		return do()
	})
	fetching := s.leader().fetching()
	for range 3 {
		clear(steps)
		s.must(fetching.step(t.Context()))
		s.Advance(store.Hour)
	}
	s.shows("imported imported imported")
	s.Equal([]int{s.credits(), len(s.names(s.out)), steps["read"]}, []int{3, 3, 1})
	forbidden = false
	s.must(fetching.step(t.Context()))
	s.Equal([]int{s.credits(), len(s.names(s.out))}, []int{3, 0})
}

func TestAFileThatIsReplacedDuringItsImportIsNotRemoved(t *testing.T) {
	s := newSite(t, Values{Trust: "channel"})
	s.offer("day.xml", s.credit("A"))
	path := filepath.Join(s.out, "day.xml")
	before, err := os.Stat(path)
	s.must(err)
	s.intercept(func(step string, do func() error) error {
		if step == link.RecordImport.Name {
			s.offer("day.xml", s.credit("B"))
			s.must(os.Chtimes(path, before.ModTime(), before.ModTime()))
		}
		return do()
	})
	s.must(s.run())
	s.must(s.run())
	s.Equal([]int{s.credits(), len(s.names(s.kept(fetchedDir)))}, []int{2, 2})
}

func TestADebitConfirmsItsBatch(t *testing.T) {
	s := newSite(t, Values{Trust: "channel"})
	s.out = s.in
	s.set(Values{Trust: "channel"}, nil)
	s.offer("day.xml", notice("D", "DBIT", "4.00", s.pay(london)))
	s.must(s.run())
	s.shows("confirmed imported") // The link's own file in the common folder is left alone.
}

func TestTheDebitOfABatchMayComeBeforeItsPartialRejection(t *testing.T) {
	s := newSite(t, Values{Trust: "channel"})
	rejected := s.pay(london)
	paid := s.pay(london)
	s.must(s.run())
	s.offer("day.xml", notice("D", "DBIT", "4.00", s.message()))
	s.must(s.run())
	s.Equal(s.payout(paid).Status, payment.Submitted)
	s.offer("status.xml", report(s.message(), "PART", "", rejected))
	s.must(s.run())
	s.Equal([]payment.Status{s.payout(rejected).Status, s.payout(paid).Status}, []payment.Status{payment.Failed, payment.Settled})
}
