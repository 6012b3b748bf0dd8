package variables

import (
	"math"
	"os"
	"runtime/debug"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var testNames = Known([]string{"COFFER_BACKUP_DIR"}, []string{"COFFER_HTTP_ADDR", "AEVION_LISTEN"})

func TestTheNearestNameIsSuggested(t *testing.T) {
	for name, want := range map[string]string{
		"COFFER_BACKUPDIR": "COFFER_BACKUP_DIR", "coffer_backup_dir": "COFFER_BACKUP_DIR", "--backup-dir": "COFFER_BACKUP_DIR",
		"QPAYNET_FEE_PMM": "QPAYNET_FEE_PPM", "SMTP_PASSWORD": "SMTP_PASS", "AUTH_JWT_SECERT_FILE": "AUTH_JWT_SECRET_FILE", "EDITOR": "",
	} {
		if got := testNames.Nearest(name); got != want {
			t.Errorf("the nearest to %s is %q, want %q", name, got, want)
		}
	}
}

func TestOnlyVariablesThatWereMeantForUsAreStrays(t *testing.T) {
	got := testNames.Strays([]string{
		"COFFER_BACKUPDIR=x", "COFER_BACKUP_DIR=x", "COFFER_PORT=4001", "COFFER_BACKUP_DIR=x", "SMTP_PASS_FILE=x",
		"PATH=x", "COFFER=x", "PUBLIC_URL=x", "STRIPE_PUBLISHABLE_KEY=x", "STATE_DIRECTORY=x", "COFFER_TEST_PROGRAM=x",
		"COFFER_SERVICE_HOST=x", "COFFER_API_SERVICE_PORT_HTTPS=1", "COFFER_API_PORT=tcp://10.0.0.1:1", "COFFER_PORT_443_TCP_ADDR=x",
	})
	want := []string{
		"COFER_BACKUP_DIR is unknown: did you mean COFFER_BACKUP_DIR?", "COFFER_BACKUPDIR is unknown: did you mean COFFER_BACKUP_DIR?",
		"COFFER_PORT is unknown: did you mean COFFER_MODE?",
	}
	if difference := cmp.Diff(want, got); difference != "" {
		t.Errorf("(-want +got):\n%s", difference)
	}
}

// unset removes variables until the test ends, whoever sets them meanwhile.
func unset(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		t.Setenv(name, "")
		if err := os.Unsetenv(name); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAVariableWinsUnderAnyOfItsNames(t *testing.T) {
	unset(t, "COFFER_HTTP_ADDR", "SMTP_PASS", "SMTP_USER", "SMTP_USER_FILE")
	t.Setenv("AEVION_LISTEN", "variable")
	t.Setenv("SMTP_PASS_FILE", "variable")
	t.Setenv("COFFER_BACKUP_DIR", "")
	f := Parse("f", []byte("COFFER_HTTP_ADDR=file\nSMTP_PASS=file\nCOFFER_BACKUP_DIR=file\nSMTP_USER=file\nq7Hush0Hush1Hush2Hush3="))
	unknown, overridden := f.Export(testNames)
	for name, want := range map[string]string{"COFFER_HTTP_ADDR": "", "SMTP_PASS": "", "COFFER_BACKUP_DIR": "", "SMTP_USER": "file"} {
		if got := os.Getenv(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
	if len(overridden) != 3 || !cmp.Equal(unknown, []string{"f:5: the text before = is unknown to Coffer: correct the name, or remove the variable"}) {
		t.Errorf("unknown are %q, and overridden %q", unknown, overridden)
	}
}

func TestTheFileReachesTheRuntime(t *testing.T) {
	unset(t, "GOMEMLIMIT", "GOGC")
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64))
	f := Parse("f", []byte("GOMEMLIMIT=3GiB\nGOGC=much"))
	f.Export(testNames)
	if got := debug.SetMemoryLimit(-1); got != 3<<30 || !cmp.Equal(f.Mistakes, []string{"f:2: GOGC is neither a number nor off"}) {
		t.Errorf("the limit is %d, with the mistakes %q", got, f.Mistakes)
	}
}
