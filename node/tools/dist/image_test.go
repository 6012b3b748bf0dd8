package main

import (
	"os/exec"
	"runtime"
	"testing"
)

func needs(t *testing.T, programs ...string) {
	t.Helper()
	for _, program := range programs {
		_, err := exec.LookPath(program)
		if err != nil {
			t.Skipf("there is no %s", program)
		}
	}
}

func TestSkopeoAndUmociUnpackTheImageOfEachArchitecture(t *testing.T) {
	needs(t, "skopeo", "umoci", "jq")
	enterModule(t)
	both := example
	both.architectures = []string{"amd64", "arm64"}
	image, err := both.image(map[string][]byte{"amd64": []byte("for amd64\n"), "arm64": []byte("for arm64\n")}, []byte("licences"))
	if err == nil {
		err = write(".", tree{"image.tar": {0o644, image}})
	}
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.CommandContext(t.Context(), "sh", "-ec", `
		for arch in amd64 arm64; do
			skopeo --insecure-policy --override-arch $arch copy --quiet oci-archive:image.tar:latest oci:$arch:latest
			umoci unpack --rootless --image $arch:latest $arch.bundle
			cat $arch.bundle/rootfs/usr/bin/coffer
		done
		skopeo inspect --config oci:amd64:latest | jq -c '.config | [.User, .Entrypoint + .Cmd]'
		skopeo --insecure-policy copy --quiet docker-archive:image.tar:`+both.imageName()+` oci:docker:latest
		umoci unpack --rootless --image docker:latest docker.bundle
		cat docker.bundle/rootfs/usr/bin/coffer
		cd amd64.bundle/rootfs
		stat -c %a tmp var/lib/coffer usr/bin/coffer
		head -c 4 usr/share/zoneinfo/Europe/Berlin; echo
		test $(grep -c 'BEGIN CERTIFICATE' etc/ssl/certs/ca-certificates.crt) -gt 80`).CombinedOutput()
	const want = `for amd64
for arm64
["65532:65532",["/usr/bin/coffer","serve","--config","/etc/coffer/environment"]]
for amd64
1777
770
755
TZif
`
	if err != nil || string(out) != want {
		t.Errorf("on %s: %v: %s", runtime.GOARCH, err, out)
	}
}
