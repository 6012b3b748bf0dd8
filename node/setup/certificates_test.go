package setup

import (
	"strings"
	"testing"
	"time"

	"coffer/cluster"
)

func TestAGivenCertificateThatIsNotValidYetGetsAWarning(t *testing.T) {
	issued := time.Date(2030, time.March, 1, 13, 0, 0, 0, time.UTC)
	given, err := newSigner(serverTemplate(localHosts, issued), nil)
	if err != nil {
		t.Fatal(err)
	}
	key, err := cluster.EncodeKey(given.key)
	if err != nil {
		t.Fatal(err)
	}
	warningsAt := func(now time.Time) string {
		s := &site{now: now}
		err := s.addGivenCertificate(encodeChain(given.certificate), key, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		return strings.Join(s.warnings, "\n")
	}
	if got := warningsAt(issued.AddDate(0, 0, -1)); !strings.Contains(got, "not valid before 2030-03-01T12:00:00Z") {
		t.Errorf("a day before it begins, the warning is %q", got)
	}
	if got := warningsAt(issued); got != "" {
		t.Errorf("a valid certificate gets the warning %q", got)
	}
}
