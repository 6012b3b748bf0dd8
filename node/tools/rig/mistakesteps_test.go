//go:build linux

package rig

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/node/command/operator"
	"coffer/node/datadir"
)

// wrongSteps are procedures of the manual with a step left out, done twice, or done on the wrong machine.
// Each is about the first machine of its story, and gets another one too.
var wrongSteps = map[string]func(s *story, h, other *machine){
	"is forgotten when a secret is replaced": func(s *story, h, _ *machine) {
		secret := []byte(datadir.RandomHex(32))
		forgetsOnlyRestart := s.random.IntN(2) == 0
		for _, each := range s.machines {
			s.keep(each.home + "/etc/jwt")
			if each != h || forgetsOnlyRestart {
				check(s.t, os.WriteFile(each.home+"/etc/jwt", secret, 0o600))
			}
			if each != h {
				s.restart(each)
			}
		}
	},
	"is forgotten when the authority is replaced": func(s *story, h, other *machine) {
		other.must("cert", "authority", "new", "next")
		for _, step := range []string{"trust", "use"} {
			for _, each := range s.machines[1:] {
				each.must("cert", "authority", step, "next")
			}
		}
		s.later(func() { h.must("cert", "authority", "trust", "next") })
	},
	"is not started again": func(s *story, h, _ *machine) {
		h.stop()
		s.later(h.restart)
	},
	"is demoted": func(s *story, h, other *machine) {
		other.expect(0, "", "cluster", "demote", h.name)
		s.later(func() {
			Eventually(s.t, "the promotion", func() bool {
				_, err := operator.NewOperator(other.data()).ChangeMembers(s.t.Context(), "promote", 0, h.name)
				return err == nil
			})
		})
	},
	"is founded and renewed twice": func(_ *story, h, _ *machine) {
		h.expect(0, "nothing has changed", "init")
		h.must("cert", "renew")
		h.must("cert", "renew")
	},
	"is recovered beside the others": func(_ *story, h, _ *machine) {
		h.stop()
		h.expect(3, "--ignore-peers", h.recovering()...)
		h.restart()
	},
	"moves without a new certificate": func(s *story, h, _ *machine) {
		h.moveTo(s.nextIP())
		h.restart()
		s.later(func() { h.must("cert", "renew", "--recovery", s.safe()) })
	},
	"gets the certificate and key of another": func(s *story, h, other *machine) {
		from := anyOf(s.random, []string{other.home + "/etc/", s.dir + "/other/" + h.name + "/"})
		for _, name := range []string{"api.key", "api.crt"} {
			s.keep(h.home + "/etc/" + name)
			check(s.t, os.WriteFile(h.home+"/etc/"+name, s.read(from+name), 0o600))
		}
		if s.random.IntN(2) == 0 {
			s.restart(h)
		}
	},
	"is cloned": func(s *story, h, _ *machine) { s.runCopyOf(h) },
	"is replaced by a node that is not started": func(s *story, h, other *machine) {
		next := s.newMachine("d", s.nextIP())
		other.add([]*machine{next}, "--replaces", h.name, "--recovery", s.safe())
		s.later(func() {
			next.launch()
			next.awaitWell()
			s.machines[0] = next
		})
	},
	"dies, and is replaced twice over": func(s *story, h, other *machine) {
		h.kill()
		other.pay()
		next := s.newMachine("d", anyOf(s.random, []string{h.ip, s.nextIP()}))
		for range 2 {
			other.add([]*machine{next}, "--replaces", h.name, "--recovery", s.safe())
		}
		next.launch()
		next.awaitWell()
		s.machines[0] = next
	},
	"loses the volume for backups": func(s *story, h, _ *machine) {
		volume := h.home + "/backups"
		if s.store != "" {
			volume = s.dir + "/store"
		}
		check(s.t, errors.Join(os.Rename(volume, volume+".away"), os.Mkdir(volume, 0o700)))
		s.undo = append(s.undo, func() { check(s.t, errors.Join(os.RemoveAll(volume), os.Rename(volume+".away", volume))) })
		s.restarted = append(s.restarted, h)
	},
	"empties the newest backup or segment": func(s *story, h, _ *machine) {
		pattern := h.home + "/backups/*.coffer"
		if s.store != "" {
			h.await("is 0.0 s behind")
			pattern = s.dir + "/store/log/1/0*"
			s.later(func() { h.disarm(fsm.OffsiteDamaged) })
		}
		files, err := filepath.Glob(pattern)
		check(s.t, err)
		s.keep(slices.Max(files))
		check(s.t, os.Truncate(slices.Max(files), 0))
		h.await("a problem:")
		s.restarted = append(s.restarted, h)
	},
	"has its state copied back while it runs": func(s *story, h, _ *machine) {
		path := h.data() + "/" + anyOf(s.random, []string{datadir.StateFile, datadir.LogFile})
		check(s.t, errors.Join(os.WriteFile(path+".copy", s.read(path), 0o600), os.Link(path, path+".open"), os.Rename(path+".copy", path)))
		h.await("is not the file that the node has open")
		check(s.t, os.Rename(path+".open", path))
	},
}

// runCopyOf lets a copy of a machine run at another address, until the cluster has refused it.
func (s *installation) runCopyOf(h *machine) {
	clone := s.newMachine("clone", "")
	clone.install(h.home + "/etc")
	clone.moveTo(s.nextIP())
	h.stop()
	check(s.t, exec.Command("cp", "-a", h.data(), clone.data()).Run())
	h.restart()
	h.pay()
	clone.launch()
	Eventually(s.t, "the copy is refused", func() bool {
		return bytes.Contains(s.read(clone.home+"/log"), []byte("the cluster keeps the old address"))
	})
	clone.kill()
	if strings.Contains(h.must("cluster", "members"), clone.address()) {
		s.t.Fatal("the copy has taken the node's place")
	}
}
