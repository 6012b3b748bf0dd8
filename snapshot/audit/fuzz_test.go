package audit

import (
	"bytes"
	"maps"
	"strings"
	"testing"
	"testing/fstest"

	"golang.org/x/mod/sumdb/note"

	"coffer/ledgerchain"
)

func FuzzPolicy(f *testing.F) {
	f.Add(policyText)
	f.Add(logLines + witnessLine("a") + witnessLine("b") + "group g 1 a b\nquorum g\n")
	f.Fuzz(func(t *testing.T, text string) {
		if p, err := ParsePolicy([]byte(text)); err == nil {
			if _, met := p.cosigners(new(note.Note)); met != (p.quorum == noQuorum) {
				t.Errorf("without any witness the quorum %s is met: %v", p.quorum, met)
			}
		}
	})
}

// FuzzSnapshot replaces one file and signs again, so that every parser is reached.
func FuzzSnapshot(f *testing.F) {
	sound := newHistory(3).files()
	for path, file := range sound {
		f.Add(path, file.Data)
		f.Add(path, file.Data[:len(file.Data)/2])
	}
	f.Fuzz(func(t *testing.T, path string, content []byte) {
		if sound[path] == nil || path == manifestFile {
			return
		}
		files := maps.Clone(sound)
		files[path], files[manifestFile] = &fstest.MapFile{Data: content}, new(*sound[manifestFile])
		resign(files, func(*manifest) {})
		if r := verify(t, Snapshot{Dir: files}); r.OK != bytes.Equal(content, sound[path].Data) && path != checkpointFile { // strangers may cosign
			t.Errorf("%+v", r)
		}
	})
}

func FuzzManifest(f *testing.F) {
	files := newHistory(3).files()
	text, _, _ := strings.Cut(string(files[manifestFile].Data), "\n\n")
	f.Add(text)
	f.Add(strings.Replace(text, "tree 3", "tree 03", 1))
	f.Fuzz(func(t *testing.T, other string) {
		files[manifestFile].Data = must(note.Sign(&note.Note{Text: other + "\n"}, signerOf(ledgerID+"/snapshot")))
		if verify(t, Snapshot{Dir: files}).OK && !strings.HasSuffix(other, text[strings.Index(text, "\ntree "):]) {
			t.Error("another tree, head, balance or file is accepted")
		}
	})
}

// FuzzPayload commits to any payload, and books nothing.
func FuzzPayload(f *testing.F) {
	for _, postings := range []string{`[["a",1],["b",-1]]`, `[[]]`, `[[1,1]]`, `[["a",0,"USD",1]]`, `[["a",0,7]]`, `"a"`, `[`} {
		f.Add(`{"currency":"KZT","postings":`+postings+`}`, false)
	}
	f.Add(`{"meta":{"balances":0,"root":"`+encodeHash(rootOf(nil))+`","size":999}}`, true)
	f.Fuzz(func(t *testing.T, payload string, seal bool) {
		if payload == "" || len(payload) > ledgerchain.MaxPayload {
			return
		}
		kind := map[bool]string{false: "transfer", true: ledgerchain.KindSeal}[seal]
		r := verify(t, Snapshot{Dir: newHistory(1).append(kind, payload).files()})
		if canonical := ledgerchain.CheckCanonical([]byte(payload)) == nil; canonical != (r.OK || r.ExitCode == ExitAccounts) {
			t.Errorf("canonical: %v, report %+v", canonical, r)
		}
	})
}
