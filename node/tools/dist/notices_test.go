package main

import (
	"bytes"
	"flag"
	"os"
	"testing"
)

var update = flag.Bool("update", false, "write the notices that the program prints")

func TestTheProgramCarriesTheNoticesOfWhatItLinks(t *testing.T) {
	const path = "node/command/notices.txt"
	needsLicenceOfGo(t)
	t.Chdir("../../..")
	want, err := release{tags: "hashicorpmetrics", architectures: architectures}.notices()
	if err == nil && *update {
		err = os.WriteFile(path, want, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Errorf("%s differs from the licences of the linked modules; run make golden", path)
	}
}
