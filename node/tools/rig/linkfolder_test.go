//go:build linux

package rig

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/bank/banklink/linktest"
)

var folderFaults = []linkFault{
	{"the bank stays silent, and a person sends again", (*shop).staySilent},
	{"the bank forbids removal", (*shop).forbidRemoval},
	{"the bank leaves files where they are", func(s *shop) {
		for range 3 {
			s.order()
			s.until(func() error { return s.run(s.leader()) })
		}
	}},
	{"the folder is missing", func(s *shop) {
		check(s.t, os.Rename(s.bank.In, s.path("bank/away")))
		s.wantStatus(s.orderInVain(), "approved")
		check(s.t, os.Rename(s.path("bank/away"), s.bank.In)) // This fails if the link has made the folder.
	}},
}

// serverFaults need OpenSSH.
var serverFaults = []linkFault{
	{"the host key changes", func(s *shop) {
		s.sshd.SetHostKeys(linktest.NewKey(s.t))
		s.wantStatus(s.orderInVain(), "approved")
		s.sshd.SetHostKeys(s.sshd.HostKey)
	}},
	{"a paused leader wakes up at a server without posix-rename", func(s *shop) {
		s.sshd.Forbid("posix-rename")
		wakingLeader.at("before rename").inflict(s)
		s.sshd.Forbid()
	}},
}

// diskFaults need the right to mount.
var diskFaults = []linkFault{
	{"the bank's disk is full", func(s *shop) { s.withFullDisk(s.path("bank"), func() { s.orderInVain() }) }},
	{"the disk of COFFER_LINK_DIR is full", func(s *shop) {
		s.withFullDisk(s.path("link"), func() {
			s.deposit(50_000)
			s.deliver()
			s.orderInVain()
		})
	}},
}

// mountSmallDisk puts an empty directory on a disk of its own, if the system allows that.
func mountSmallDisk(t *testing.T, dir string) bool {
	err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "size=8m,mode=0700")
	if err != nil {
		t.Logf("no disk is filled, because none can be mounted here: %v", err)
		return false
	}
	t.Cleanup(func() { check(t, syscall.Unmount(dir, syscall.MNT_DETACH)) })
	return true
}

func (s *shop) withFullDisk(dir string, meanwhile func()) {
	ballast := filepath.Join(dir, "ballast")
	fill(s.t, ballast, dir, 0)
	meanwhile()
	if len(s.collect(double.Handling{})) > 0 {
		s.t.Fatal("a batch has left although the disk is full")
	}
	check(s.t, os.Remove(ballast))
}

// orderInVain orders payouts that the link cannot send, and wants to be told so.
func (s *shop) orderInVain() []*ordered {
	payouts := s.order()
	for range 3 {
		s.wantRefusal("link_down", "link", "run")
	}
	s.awaitAlarm("bank_link")
	return payouts
}

// forbidRemoval has the step fail in a directory, because no permission holds back root.
func (s *shop) forbidRemoval() {
	if s.sshd == nil {
		s.points.failAt("before remove")
		defer s.points.failAt("")
	} else {
		s.sshd.Forbid("remove")
		defer s.sshd.Forbid()
	}
	for range 2 {
		s.order()
		s.deposit(50_000)
		s.agree()
	}
	left := s.filesIn(s.bank.Out)
	if len(left) == 0 {
		s.t.Fatal("the files were removed: the round proves nothing")
	}
	for _, path := range left {
		check(s.t, os.Remove(path)) // Such a bank clears its folder itself.
	}
}

func (s *shop) filesIn(dir string) (paths []string) {
	entries, err := os.ReadDir(dir)
	check(s.t, err)
	for _, entry := range entries {
		if !strings.HasPrefix(entry.Name(), ".") {
			paths = append(paths, filepath.Join(dir, entry.Name()))
		}
	}
	return paths
}
