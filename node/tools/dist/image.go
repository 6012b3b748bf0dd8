package main

import (
	"archive/zip"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/partial"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

const (
	// imageUser runs the program, unless the container is given another. It is the id that images without a distribution use.
	imageUser = 65532
	// imageDataDir belongs to that user and to the group 0, which OpenShift gives every user.
	imageDataDir = "var/lib/coffer/"
)

// image returns an OCI archive with the programs of all architectures, under the tag "latest". Container engines load it under imageName.
func (r release) image(programs map[string][]byte, notices []byte) ([]byte, error) {
	common, err := r.imageFiles(notices)
	if err != nil {
		return nil, err
	}
	index := mutate.IndexMediaType(empty.Index, types.OCIImageIndex)
	for _, architecture := range r.architectures {
		files := maps.Clone(common)
		files["usr/bin/coffer"] = file{0o755, programs[architecture]}
		platform := v1.Platform{OS: "linux", Architecture: architecture}
		image, err := r.imageOf(files, platform)
		if err != nil {
			return nil, fmt.Errorf("make the image for %s: %w", architecture, err)
		}
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: image, Descriptor: v1.Descriptor{Platform: &platform}})
	}
	return r.archiveOf(index)
}

// imageFiles are all but the program. They come from Go and its modules, so that no machine adds its own.
func (r release) imageFiles(notices []byte) (tree, error) {
	files := tree{
		"tmp/":                              {mode: 0o1777},
		"etc/coffer/":                       {mode: 0o755},
		imageDataDir:                        {mode: 0o770},
		"var/backups/coffer/":               {mode: 0o770},
		"etc/passwd":                        {0o644, fmt.Appendf(nil, "root:x:0:0::/:/sbin/nologin\ncoffer:x:%d:%[1]d::/var/lib/coffer:/sbin/nologin\n", imageUser)},
		"etc/group":                         {0o644, fmt.Appendf(nil, "root:x:0:\ncoffer:x:%d:\n", imageUser)},
		"etc/ssl/certs/ca-certificates.crt": {0o644, rootCertificates()},
		"usr/share/doc/coffer/NOTICES":      {0o644, notices},
	}
	root, err := r.runGo(runtime.GOARCH, "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	zones, err := zip.OpenReader(filepath.Join(root, "lib", "time", "zoneinfo.zip"))
	if err != nil {
		return nil, fmt.Errorf("read Go's time zones: %w", err)
	}
	return files, errors.Join(files.addAll("usr/share/zoneinfo", zones), zones.Close())
}

// rootCertificates are Mozilla's. A file cannot say that a root is trusted only in part, so it leaves those out.
func rootCertificates() []byte {
	text := []byte("# Mozilla's root certificates, under the Mozilla Public License 2.0: https://mozilla.org/MPL/2.0/\n")
	for root := range bundle.Roots() {
		if root.Constraint == nil {
			text = append(text, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate})...)
		}
	}
	return text
}

// addAll copies all files into a directory of the tree.
func (t tree) addAll(dir string, from fs.FS) error {
	return fs.WalkDir(from, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(from, name)
		t[path.Join(dir, name)] = file{0o644, content}
		return err
	})
}

func (r release) imageOf(files tree, platform v1.Platform) (v1.Image, error) {
	plain, err := r.tar("", files, map[string]int{imageDataDir: imageUser, "var/backups/coffer/": imageUser})
	if err != nil {
		return nil, err
	}
	packed, err := compress(plain)
	if err != nil {
		return nil, err
	}
	layer, err := partial.CompressedToLayer(compressedOnly{static.NewLayer(packed, types.OCILayer)})
	if err != nil {
		return nil, err
	}
	base := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON)
	base, err = mutate.ConfigFile(base, r.imageConfig(platform))
	if err != nil {
		return nil, err
	}
	return mutate.Append(base, mutate.Addendum{Layer: layer, History: v1.History{Created: v1.Time{Time: r.time}}})
}

// compressedOnly hides what a static layer says of its plain content, so that the library computes that.
type compressedOnly struct{ partial.CompressedLayer }

func (r release) imageConfig(platform v1.Platform) *v1.ConfigFile {
	return &v1.ConfigFile{
		OS: platform.OS, Architecture: platform.Architecture, Created: v1.Time{Time: r.time}, RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{
			User:         fmt.Sprintf("%d:%[1]d", imageUser),
			Entrypoint:   []string{"/usr/bin/coffer"},
			Cmd:          []string{"serve", "--config", "/etc/coffer/environment"},
			Env:          []string{"PATH=/usr/bin", "COFFER_DATA_DIR=/" + strings.TrimSuffix(imageDataDir, "/")},
			WorkingDir:   "/",
			ExposedPorts: map[string]struct{}{"4001/tcp": {}, "7001/tcp": {}},
			Labels: map[string]string{
				"org.opencontainers.image.title": "Coffer", "org.opencontainers.image.version": r.version, "org.opencontainers.image.licenses": "Apache-2.0",
			},
		},
	}
}

func (r release) archiveOf(index v1.ImageIndex) (archive []byte, err error) {
	dir, err := os.MkdirTemp("", "coffer-image-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	folder, err := layout.Write(dir, empty.Index)
	if err != nil {
		return nil, err
	}
	err = folder.AppendIndex(index, layout.WithAnnotations(map[string]string{
		"org.opencontainers.image.ref.name": "latest", "org.opencontainers.image.version": r.version, "io.containerd.image.name": "docker.io/library/" + r.imageName(),
	}))
	if err != nil {
		return nil, err
	}
	manifest, err := r.dockerManifest(index)
	if err != nil {
		return nil, err
	}
	files := tree{"manifest.json": {0o644, manifest}}
	err = files.addAll("", os.DirFS(dir))
	if err != nil {
		return nil, err
	}
	return r.tar("", files, nil)
}

var notInTag = regexp.MustCompile(`[^\w.-]`)

func (r release) imageName() string { return "coffer:" + notInTag.ReplaceAllString(r.version, "_") }

// dockerManifest makes the archive one of Docker's too. That format knows no platforms, so it has the first architecture.
func (r release) dockerManifest(index v1.ImageIndex) ([]byte, error) {
	all, err := index.IndexManifest()
	if err != nil {
		return nil, err
	}
	image, err := index.Image(all.Manifests[0].Digest)
	if err != nil {
		return nil, err
	}
	manifest, err := image.Manifest()
	if err != nil {
		return nil, err
	}
	blob := func(d v1.Descriptor) string { return path.Join("blobs", d.Digest.Algorithm, d.Digest.Hex) }
	return json.Marshal(tarball.Manifest{{Config: blob(manifest.Config), RepoTags: []string{r.imageName()}, Layers: []string{blob(manifest.Layers[0])}}})
}
