package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/md5"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"strings"
)

//go:embed debian
var debian embed.FS

//go:embed debian/lintian-overrides
var lintianOverrides []byte

// described is what git describe says of a tag: release, pre-release, what came since.
var described = regexp.MustCompile(`^v?(\d+\.[\d.]+)(-(?:alpha|beta|rc)[\d.]*)?([-+].*)?$`)

// packageVersion sorts in dpkg as the commits do: by their time before the first tag.
func (r release) packageVersion() string {
	version := "0~" + r.time.Format("20060102150405") + "+" + r.version
	if parts := described.FindStringSubmatch(r.version); parts != nil {
		version = parts[1] + strings.Replace(parts[2], "-", "~", 1) + parts[3]
	}
	return strings.ReplaceAll(version, "-", "+")
}

// deb is a package as deb(5) describes it: three members in an archive of ar.
func (r release) deb(architecture string, program, unit, notices []byte) ([]byte, error) {
	changelog, err := r.changelog()
	if err != nil {
		return nil, err
	}
	data := tree{
		"usr/bin/coffer":                        {0o755, program},
		"usr/lib/systemd/system/coffer.service": {0o644, unit},
		"usr/share/doc/coffer/NOTICES":          {0o644, notices},
		"usr/share/doc/coffer/changelog.gz":     {0o644, changelog},
		"usr/share/lintian/overrides/coffer":    {0o644, lintianOverrides},
	}
	control := tree{"conffiles": {0o644, []byte("/etc/coffer/environment\n")}}
	if err := errors.Join(
		data.add("etc/coffer", 0o600, debian, "debian/environment"),
		data.add("usr/share/doc/coffer", 0o644, debian, "debian/copyright"),
		r.addHelp(data),
		data.addManual("usr/share/doc/coffer", os.DirFS("docs")),
		control.add("", 0o755, debian, "debian/postinst", "debian/prerm", "debian/postrm"),
		control.add("", 0o644, debian, "debian/control"),
	); err != nil {
		return nil, err
	}
	sizeKiB, sums := 0, []byte{}
	for _, name := range data.paths() {
		sizeKiB += (len(data[name].content) + 1023) / 1024
		sums = fmt.Appendf(sums, "%x  %s\n", md5.Sum(data[name].content), name) // for dpkg --verify
	}
	control["md5sums"] = file{0o644, sums}
	control["control"] = file{0o644, fmt.Appendf(control["control"].content, "Version: %s\nArchitecture: %s\nInstalled-Size: %d\n", r.packageVersion(), architecture, sizeKiB)}
	head, headErr := r.tarball(control)
	body, bodyErr := r.tarball(data)
	archive := r.appendMember([]byte("!<arch>\n"), "debian-binary", []byte("2.0\n"))
	archive = r.appendMember(archive, "control.tar.gz", head)
	return r.appendMember(archive, "data.tar.gz", body), errors.Join(headErr, bodyErr)
}

// add copies the files that match into a directory of the tree.
func (t tree) add(dir string, mode os.FileMode, from fs.FS, patterns ...string) error {
	for _, pattern := range patterns {
		names, err := fs.Glob(from, pattern)
		if err != nil {
			return err
		}
		for _, name := range names {
			content, err := fs.ReadFile(from, name)
			if err != nil {
				return err
			}
			t[path.Join(dir, path.Base(name))] = file{mode, content}
		}
	}
	return nil
}

func (r release) appendMember(archive []byte, name string, content []byte) []byte {
	const header = "%-16s%-12d0     0     100644  %-10d`\n"
	return fmt.Appendf(archive, header+"%s%s", name, r.time.Unix(), len(content), content, strings.Repeat("\n", len(content)%2))
}

// tarball holds files and their directories, sorted, all of root and of one time.
func (r release) tarball(files tree) ([]byte, error) { return r.tarballBelow("./", files) }

// tarballBelow puts a prefix before each name.
func (r release) tarballBelow(prefix string, files tree) ([]byte, error) {
	archive, err := r.tar(prefix, files, nil)
	if err != nil {
		return nil, err
	}
	return compress(archive)
}

func compress(content []byte) ([]byte, error) {
	var out bytes.Buffer
	packed := gzip.NewWriter(&out)
	_, err := packed.Write(content)
	err = errors.Join(err, packed.Close())
	return out.Bytes(), err
}

// tar takes a name that ends with a slash for a directory. Owners has the user of each name that is not root's.
func (r release) tar(prefix string, files tree, owners map[string]int) ([]byte, error) {
	all := tree{}
	for name := range files {
		for dir := path.Dir(name); dir != "."; dir = path.Dir(dir) {
			all[dir+"/"] = file{mode: 0o755}
		}
	}
	maps.Copy(all, files)
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, name := range all.paths() {
		f := all[name]
		header := &tar.Header{Name: prefix + name, Mode: int64(f.mode), Size: int64(len(f.content)), ModTime: r.time, Uname: "root", Gname: "root", Format: tar.FormatGNU}
		if owners[name] != 0 {
			header.Uid, header.Uname = owners[name], ""
		}
		if err := w.WriteHeader(header); err != nil {
			return nil, err
		}
		if _, err := w.Write(f.content); err != nil {
			return nil, err
		}
	}
	err := w.Close()
	return out.Bytes(), err
}
