// Command dist builds what an operator installs, from the module in the working directory.
// The same source, version, time and release of Go give the same bytes.
package main

import (
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"log"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// release is one version for some architectures of Linux.
type release struct {
	version       string
	tags          string
	time          time.Time
	architectures []string
	extras        tree // further files, which the sums cover too
	hasSBOMs      bool // false in most tests, because the tool takes a minute to compile
}

var architectures = []string{"amd64", "arm64"}

func main() {
	r := release{architectures: architectures, hasSBOMs: true}
	flag.StringVar(&r.version, "version", "dev", "version of the program")
	flag.StringVar(&r.tags, "tags", "", "build tags")
	seconds := flag.Int64("time", 0, "time of the packaged files, in Unix seconds")
	out := flag.String("out", "bin/dist", "directory of the results")
	flag.Parse()
	r.time = time.Unix(*seconds, 0).UTC()
	files, err := r.clients()
	if err == nil {
		r.extras = files
		files, err = r.build()
	}
	if err == nil {
		err = write(*out, files)
	}
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%s", files["SHA256SUMS"].content)
}

type file struct {
	mode    os.FileMode
	content []byte
}

// tree is files by their paths.
type tree map[string]file

func (t tree) paths() []string { return slices.Sorted(maps.Keys(t)) }

var versionForm = regexp.MustCompile(`^[0-9A-Za-z][0-9A-Za-z.+-]*$`)

func (r release) build() (tree, error) {
	if !versionForm.MatchString(r.version) {
		return nil, fmt.Errorf("the version %q does not match %s", r.version, versionForm)
	}
	notices, err := r.notices()
	unit, missing := os.ReadFile("docs/coffer.service")
	if err := errors.Join(err, missing); err != nil {
		return nil, err
	}
	files := tree{"NOTICES": {0o644, notices}, "coffer.service": {0o644, unit}}
	maps.Copy(files, r.extras)
	name := "coffer_" + r.packageVersion()
	programs := map[string][]byte{}
	for _, architecture := range r.architectures {
		program, err := r.compile(architecture)
		if err != nil {
			return nil, err
		}
		deb, err := r.deb(architecture, program, unit, notices)
		if err != nil {
			return nil, err
		}
		programs[architecture] = program
		files[name+"_linux_"+architecture] = file{0o755, program}
		files[name+"_"+architecture+".deb"] = file{0o644, deb}
		if r.hasSBOMs {
			sbom, err := r.sbom(program)
			if err != nil {
				return nil, err
			}
			files[name+"_linux_"+architecture+".cdx.json"] = file{0o644, sbom}
		}
	}
	image, err := r.image(programs, notices)
	if err != nil {
		return nil, err
	}
	files[name+".oci.tar"] = file{0o644, image}
	var sums []byte
	for _, name := range files.paths() {
		sums = fmt.Appendf(sums, "%x  %s\n", sha256.Sum256(files[name].content), name)
	}
	files["SHA256SUMS"] = file{0o644, sums}
	return files, nil
}

func (r release) compile(architecture string) ([]byte, error) {
	dir, err := os.MkdirTemp("", "coffer-dist-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	log.Printf("building for linux/%s", architecture)
	program := filepath.Join(dir, "coffer")
	if _, err := r.runGo(architecture, "build", "-ldflags", "-s -w -X main.version="+r.version, "-o", program, "."); err != nil {
		return nil, err
	}
	return os.ReadFile(program)
}

// runGo overrides the settings of the machine that would change the program.
func (r release) runGo(architecture string, arguments ...string) (string, error) {
	command := exec.Command("go", arguments...)
	command.Env = append(os.Environ(), "GOOS=linux", "GOARCH="+architecture, "GOAMD64=v1", "GOARM64=v8.0", "CGO_ENABLED=0",
		"GOWORK=off", "GOEXPERIMENT=", "GOFIPS140=off", "GOFLAGS=-trimpath -buildvcs=false -mod=readonly -tags="+r.tags)
	command.Stderr = os.Stderr
	out, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w", arguments[0], err)
	}
	return strings.TrimSpace(string(out)), nil
}

func write(dir string, files tree) (err error) {
	for name, f := range files {
		path := filepath.Join(dir, name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, f.content, f.mode))
	}
	return err
}
