package main

import (
	"bytes"
	"debug/elf"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"time"
)

var example = release{version: "v1.2.3", time: time.Unix(1_790_000_000, 0).UTC(), architectures: []string{runtime.GOARCH}}

// enterModule goes to a new copy of a small program with one library.
func enterModule(t *testing.T) {
	t.Chdir(t.TempDir())
	files := tree{}
	for name, text := range map[string]string{
		"go.mod":              "module small\ngo 1.26\nrequire example.org/lib v1.0.0\nreplace example.org/lib => ./lib\n",
		"main.go":             `package main; import _ "example.org/lib/part"; var version string; func main() { print(version) }`,
		"LICENSE":             "ours",
		"docs/coffer.service": "[Unit]",
		"lib/go.mod":          "module example.org/lib\n",
		"lib/COPYING.LESSER":  "theirs",
		"lib/part/notice.go":  "package part",
	} {
		files[name] = file{0o644, []byte(text)}
	}
	if err := write(".", files); err != nil {
		t.Fatal(err)
	}
}

func needsLicenceOfGo(t *testing.T) {
	t.Helper()
	if root, _ := example.runGo(runtime.GOARCH, "env", "GOROOT"); !exists(filepath.Join(root, "LICENSE")) {
		t.Skip("this Go was installed without its licence")
	}
}

func built(t *testing.T) tree {
	t.Helper()
	needsLicenceOfGo(t)
	enterModule(t)
	files, err := example.build()
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func TestAReleaseIsStaticReproducibleAndLicensed(t *testing.T) {
	files := built(t)
	t.Setenv("GOFLAGS", "-buildmode=pie")
	if !reflect.DeepEqual(files, built(t)) {
		t.Error("another directory and environment give other bytes")
	}
	program, err := elf.NewFile(bytes.NewReader(files["coffer_1.2.3_linux_"+runtime.GOARCH].content))
	if err != nil || program.Section(".interp") != nil {
		t.Errorf("the program is not static: %v", err)
	}
	for _, want := range []string{"small/LICENSE\n\nours", "example.org/lib@v1.0.0/COPYING.LESSER\n\ntheirs", "The Go Authors"} {
		if !bytes.Contains(files["NOTICES"].content, []byte(want)) {
			t.Errorf("the notices lack %q", want)
		}
	}
	if err := os.Remove("lib/COPYING.LESSER"); err != nil {
		t.Fatal(err)
	}
	if _, err := example.build(); err == nil || !strings.Contains(err.Error(), "lib@v1.0.0 has no licence") {
		t.Errorf("a library without a licence: %v", err)
	}
}

func TestDebianReadsThePackage(t *testing.T) {
	if _, err := exec.LookPath("dpkg-deb"); err != nil {
		t.Skip("there is no dpkg-deb")
	}
	if err := write(".", built(t)); err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command("sh", "-ec", `sha256sum --quiet -c SHA256SUMS; dpkg-deb -f *.deb Version; dpkg-deb -R *.deb root; cd root
		md5sum --quiet -c DEBIAN/md5sums; for script in DEBIAN/p*; do test -x $script; sh -n $script; done
		stat -c %a .$(cat DEBIAN/conffiles); cat usr/lib/systemd/system/coffer.service; usr/bin/coffer`).CombinedOutput()
	if err != nil || string(out) != "1.2.3\n600\n[Unit]v1.2.3" {
		t.Errorf("%v: %s", err, out)
	}
}

func TestThePackageHasWhatDebianPolicyAsksFor(t *testing.T) {
	if _, err := exec.LookPath("dpkg-deb"); err != nil {
		t.Skip("there is no dpkg-deb")
	}
	t.Chdir(t.TempDir())
	deb, err := example.deb("amd64", []byte("program"), []byte("unit"), []byte("all licences\n"))
	if err != nil {
		t.Fatal(err)
	}
	if err := write(".", tree{"coffer.deb": {0o644, deb}}); err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command("sh", "-ec", `dpkg-deb -f coffer.deb Depends; dpkg-deb -x coffer.deb root; cd root/usr/share/doc/coffer
		gzip -dc changelog.gz; cat copyright NOTICES`).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for _, want := range []string{
		"tzdata", "\ncoffer (1.2.3) unstable; urgency=medium\n", ">  Mon, 21 Sep 2026 14:13:20 +0000\n", "/usr/share/common-licenses/Apache-2.0", "all licences",
	} {
		if !strings.Contains(string(out), want) {
			t.Errorf("%q is not in: %s", want, out)
		}
	}
}

func TestVersionsBecomeThoseOfDebian(t *testing.T) {
	for version, want := range map[string]string{
		"93c2d7d-dirty": "0~20260921141320+93c2d7d+dirty", "v1.2.0-rc.1": "1.2.0~rc.1", "v1.2.0-4-g93c2d7d": "1.2.0+4+g93c2d7d",
	} {
		if got := (release{version: version, time: example.time}).packageVersion(); got != want {
			t.Errorf("%s becomes %s, want %s", version, got, want)
		}
	}
}

func TestTheClientsArePackedUnderTheirReleasedNames(t *testing.T) {
	enterModule(t)
	packs, err := example.clients()
	if err == nil {
		err = write("packs", packs)
	}
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command("sh", "-ec", `cd packs; test -s coffer_ledger-1.2.3-py3-none-any.whl
		tar -xzOf coffer-ledger-go_1.2.3.tar.gz coffer-ledger/LICENSE
		tar -xzOf coffer-ledger-1.2.3.tgz package/package.json | grep -o '"version.*'
		tar -tzf coffer-ledger-1.2.3.tgz package/cjs/index.js`).CombinedOutput()
	if err != nil || string(out) != "ours\"version\": \"1.2.3\",\npackage/cjs/index.js\n" {
		t.Errorf("%v: %s", err, out)
	}
}
