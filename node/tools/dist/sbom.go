package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// sbomTool is the CycloneDX project's own generator for Go.
const sbomTool = "github.com/CycloneDX/cyclonedx-gomod/cmd/cyclonedx-gomod@v1.10.0"

// sbom lists the modules that Go has recorded in a program, so it has exactly what is shipped.
// It has no serial number and no time, which would differ from one build to the next.
func (r release) sbom(program []byte) ([]byte, error) {
	dir, err := os.MkdirTemp("", "coffer-sbom-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	path := filepath.Join(dir, "coffer")
	if err := os.WriteFile(path, program, 0o755); err != nil {
		return nil, err
	}
	command := exec.Command("go", "run", sbomTool, "bin", "-json", "-std", "-noserial", "-notimestamp", "-version", r.version, path)
	command.Env = append(os.Environ(), "GOOS=", "GOARCH=", "CGO_ENABLED=0", "GOFLAGS=-trimpath") // The result names the tool's own hash.
	command.Stderr = os.Stderr
	sbom, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("write the SBOM: %w", err)
	}
	return sbom, nil
}
