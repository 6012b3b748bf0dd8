//go:build linux

package rig

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/bank/statement"
)

var fileFaults = []linkFault{
	{"a file is cut, and later whole", (*shop).cutFile},
	{"a file is about a foreign account", func(s *shop) {
		_, content, err := s.bank.Pack(s.invented(otherIBAN))
		check(s.t, err)
		s.offerBadFile(content, "account")
	}},
	{"a file is too large", (*shop).offerLargeFile},
}

// signatureFaults need gpg.
var signatureFaults = []linkFault{
	{"a file is unsigned", func(s *shop) {
		content := []byte(s.invented(shopIBAN).Text)
		if s.random.IntN(2) == 0 {
			content = s.gpg.Must(content, "--recipient", "shop@", "--encrypt")
		}
		s.offerBadFile(content, "sign")
	}},
	{"a file is signed by a stranger", func(s *shop) {
		content, err := s.gpg.Seal([]byte(s.invented(shopIBAN).Text), "stranger@", "shop@")
		check(s.t, err)
		s.offerBadFile(content, "not by the bank's key")
	}},
}

// badName sorts before the names of the good files.
const badName = "0-statement.xml"

// invented is a statement with a deposit that the bank has never had.
func (s *shop) invented(iban string) double.File {
	other := double.New(iban, "EUR", s.bank.Today)
	other.Book(double.Movement{Amount: 777, Reference: "INVENTED", Text: s.reference})
	other.State()
	return other.Outbox[0]
}

func (s *shop) offerBadFile(content []byte, cause string) {
	check(s.t, s.bank.Put(badName, content))
	s.workPastBadFile(cause)
}

func (s *shop) offerLargeFile() {
	check(s.t, os.WriteFile(s.path("large"), []byte(s.invented(shopIBAN).Text), 0o600))
	check(s.t, os.Truncate(s.path("large"), 4*statement.MaxBytes)) // It is a hole, and takes no room.
	check(s.t, os.Rename(s.path("large"), filepath.Join(s.bank.Out, badName)))
	s.workPastBadFile("MiB")
}

// workPastBadFile wants the file to stay, and to hold up no other. Then a person dismisses it,
// or removes one that was never read.
func (s *shop) workPastBadFile(cause string) {
	s.awaitRefused(badName, cause)
	s.order()
	s.deposit(50_000)
	s.agree()
	if !s.dismissRefused() {
		check(s.t, os.Remove(filepath.Join(s.bank.Out, badName)))
	}
}

// dismissRefused reports whether there was a refused file with a hash.
func (s *shop) dismissRefused() (found bool) {
	for _, f := range s.status().Files {
		if f.Status == "refused" && f.SHA256 != "" {
			s.mustCommand("link", "dismiss", string(f.SHA256))
			found = true
		}
	}
	return found
}

func (s *shop) cutFile() {
	s.deposit(50_000)
	s.state()
	name, content, err := s.bank.Pack(s.bank.Outbox[0])
	check(s.t, err)
	check(s.t, s.bank.Put(name, content[:1+s.random.IntN(len(content)-2)]))
	s.awaitRefused(name, "")
	if s.gpg != nil { // The bank encrypts the whole file anew, so that does not replace the cut one.
		s.agree()
		s.dismissRefused()
	}
}

func (s *shop) awaitRefused(name, cause string) {
	s.until(func() error {
		err := s.run(s.leader())
		for _, f := range s.status().Files {
			if f.Name == name && f.Status == "refused" && f.Reason != "" && strings.Contains(f.Reason, cause) {
				return nil
			}
		}
		return fmt.Errorf("%s is not refused with %q; the run ended with %v", name, cause, err)
	})
	s.awaitAlarm("bank_file")
}
