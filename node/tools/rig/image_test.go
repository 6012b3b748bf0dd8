//go:build linux && image

package rig

import (
	"os"
	"testing"
)

// make test-image runs this, after make dist.
func TestThreeNodesRunFromTheImage(t *testing.T) {
	runMachines(t, `skopeo --insecure-policy copy --quiet "oci-archive:$IMAGE:latest" oci:image:latest
		umoci unpack --rootless --image image:latest bundle
		mv bundle/rootfs rootfs
		cp rootfs/usr/bin/coffer coffer`, "IMAGE="+os.Getenv("IMAGE"))
}
