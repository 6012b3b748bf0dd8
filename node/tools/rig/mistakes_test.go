//go:build linux

package rig

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// story is an installation at which an operator makes mistakes.
type story struct {
	*installation
	random    *rand.Rand
	undo      []func()
	restarted []*machine // while they had wrong files
	proofs    int
}

// Whenever coffer status says that all is well, the test proves it. Once the mistakes are undone, it has to say so.
func TestT29AllIsWellIsTrueAfterAnyMistake(t *testing.T) {
	t.Parallel()
	first, _ := newSeed(t)
	until := deadline()
	var told, harmless atomic.Int32
	t.Cleanup(func() {
		t.Logf("FAULTS T29: %d stories; all was well despite the mistakes of %d", told.Load(), harmless.Load())
	})
	for number := range rounds(1, 100) {
		seed := first + uint64(number)
		t.Run(fmt.Sprint("SEED=", seed), func(t *testing.T) {
			t.Parallel()
			if time.Now().After(until) {
				return
			}
			s := &story{random: randomOf(seed)}
			s.installation = newInstallation(t, "a b c", s.random.IntN(2) == 0)
			s.setUp("other")
			s.up()
			s.makeMistakes()
			status, isWell := s.anyMachine().says(allIsWell, 3*time.Second)
			t.Log(regexp.MustCompile(` Cluster name .*? VERSION| Waiting .*`).ReplaceAllString(status, ""))
			if isWell {
				harmless.Add(1)
				s.prove()
				s.restarted = s.machines
			}
			s.mend()
			s.anyMachine().awaitWell()
			s.prove()
			told.Add(1)
		})
	}
}

func (s *story) anyMachine() *machine { return anyOf(s.random, s.machines) }

func (s *story) makeMistakes() {
	files := 1 + s.random.IntN(4)/3
	if s.random.IntN(2) == 0 {
		name := anyOf(s.random, slices.Sorted(maps.Keys(wrongSteps)))
		s.random.Shuffle(len(s.machines), func(i, j int) { s.machines[i], s.machines[j] = s.machines[j], s.machines[i] })
		s.t.Logf("%s: %s", s.machines[0].name, name)
		wrongSteps[name](s, s.machines[0], s.machines[1])
		files--
	}
	for range files {
		h := s.anyMachine()
		anyOf(s.random, []func(*machine){s.spoilFile, s.spoilFile, s.spoilFile, s.spoilConfiguration, s.spoilConfiguration, s.installWrongFolder})(h)
		if h.runs() && s.random.IntN(3) == 0 {
			s.t.Log(h.name, "is restarted")
			s.restart(h)
		}
	}
}

func (s *story) restart(h *machine) {
	h.restart()
	s.restarted = append(s.restarted, h)
}

// mend puts the files back and restarts the nodes that have read wrong ones, and then completes the wrong step.
func (s *story) mend() {
	for _, undo := range slices.Backward(s.undo) {
		undo()
	}
	s.restartSpoiled()
}

func (s *story) restartSpoiled() {
	for _, h := range s.machines {
		if slices.Contains(s.restarted, h) {
			h.restart()
		}
	}
	s.restarted = nil
}

// later notes a step of the mending that needs sound nodes.
func (s *story) later(step func()) { s.undo = append(s.undo, step, s.restartSpoiled) }

// keep notes a file as it is, for the mending.
func (s *story) keep(path string) []byte {
	content, missing := os.ReadFile(path)
	s.undo = append(s.undo, func() {
		check(s.t, os.RemoveAll(path))
		if missing == nil {
			check(s.t, os.WriteFile(path, content, 0o600))
		}
	})
	return content
}

func (s *story) spoilFile(h *machine) {
	name := anyOf(s.random, strings.Fields(`etc/jwt etc/salt etc/data etc/log.key etc/snapshot.key etc/aevion-service-key etc/api.crt etc/api.key
		etc/issuer.key etc/setup.json etc/environment data/node.json data/secrets/ca.crt data/secrets/node.crt data/secrets/node.key`))
	path := h.home + "/" + name
	neighbour := s.machines[(slices.Index(s.machines, h)+1)%3]
	content := s.keep(path)
	way := anyOf(s.random, []string{"is deleted", "is empty", "is cut off", "has CRLF", "is another node's", "is of another setup"})
	switch {
	case way == "is deleted":
		content = nil
	case way == "is cut off":
		content = content[:s.random.IntN(max(len(content)-2, 1))]
	case way == "has CRLF" && name != "data/node.json": // A start writes that file, so it could not be put back.
		content = bytes.ReplaceAll(content, []byte("\n"), []byte("\r\n"))
	case way == "is another node's":
		content, _ = os.ReadFile(neighbour.home + "/" + name) // A file that is not there is missing here too.
	case way == "is of another setup":
		content, _ = os.ReadFile(s.dir + "/other/" + h.name + "/" + filepath.Base(name))
	default:
		content = []byte{}
	}
	s.t.Logf("%s: %s %s", h.name, name, way)
	check(s.t, os.RemoveAll(path))
	if content != nil {
		check(s.t, os.WriteFile(path, content, 0o600))
	}
}

func (s *story) spoilConfiguration(h *machine) {
	text := string(s.keep(h.config()))
	// The node cannot know at which address its clients look for it.
	lines := slices.DeleteFunc(regexp.MustCompile(`(?m)^\w+=.*\n`).FindAllString(text, -1), func(line string) bool { return strings.HasPrefix(line, "COFFER_HTTP_ADDR") })
	line := anyOf(s.random, append(lines, "\n"))
	edited := anyOf(s.random, []string{
		"", line[1:], line + line, strings.Replace(line, "=", " ", 1), strings.Replace(line, "\n", "x\n", 1),
		line + "COFFER_FLUSH_INTERVAL=soon\n", line + "COFFER_OFFSITE_WAIT=1\n", line + "COFFER_LEDGER_ID=another\n",
	})
	s.t.Logf("%s: the line %q becomes %q", h.name, line, edited)
	check(s.t, os.WriteFile(h.config(), []byte(strings.Replace(text, line, edited, 1)), 0o600))
}

func (s *story) installWrongFolder(h *machine) {
	folder := anyOf(s.random, []string{"site/a", "site/b", "site/c", "site/recovery", "other/a", "other/b", "other/c"})
	s.t.Logf("%s gets the folder %s", h.name, folder)
	files, err := os.ReadDir(s.dir + "/" + folder)
	check(s.t, err)
	for _, file := range files {
		s.keep(h.home + "/etc/" + file.Name())
	}
	h.install(s.dir + "/" + folder)
}

// prove does all that "All is well" promises.
func (s *story) prove() {
	s.proofs++
	var session struct{ Token string }
	customer := fmt.Sprintf(`{"email":"customer-%d@example.org","password":"Plum-Orchard-in-May-7"}`, s.proofs)
	check(s.t, json.Unmarshal([]byte(s.anyMachine().call("/api/auth/register", "", customer)), &session))
	for _, h := range s.machines {
		h.checkBalance()
		h.call("/api/auth/me", session.Token, "")
	}
	s.proveRestore()
	for _, h := range s.machines {
		h.restart()
		h.pay()
		h.call("/api/auth/me", session.Token, "")
	}
	victim := s.anyMachine()
	victim.kill()
	for _, h := range s.machines {
		if h != victim {
			h.pay()
		}
	}
	victim.restart()
}

// proveRestore comes before the restarts, which would make a missing backup anew.
func (s *story) proveRestore() {
	h := s.newMachine(fmt.Sprint("restored-", s.proofs), "127.0.0.1")
	h.install(s.safe())
	if s.store == "" {
		backups, _ := filepath.Glob(s.anyMachine().home + "/backups/*.coffer") // The pattern is well-formed.
		h.must("backup", "restore", slices.Max(append(backups, "")), "--rehearsal")
		return
	}
	s.machines[0].await("is 0.0 s behind")
	h.must("backup", "restore", s.store, "--rehearsal")
	h.launch()
	h.checkBalance()
	h.kill()
}
