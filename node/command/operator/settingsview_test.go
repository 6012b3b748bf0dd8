package operator

import (
	"strings"
	"testing"

	"coffer/http/admin"
)

func TestSettingsFitATerminalAndLoseNothing(t *testing.T) {
	var out strings.Builder
	err := wrapSettings([]admin.Setting{
		{Name: "RATES", Value: "EUR:1,USD:2,KZT:3,0123456789012345678901234", Origin: "ann", Doc: "what each currency is worth", Danger: "it moves money"},
		{Name: "URL", Origin: "default", Doc: "où est la façade là"},
	}, 24, &out)
	want := `RATES = EUR:1,USD:2,
        KZT:3,
        0123456789012345
        678901234
    what each currency
    is worth
    Set by ann. Default:
    (empty)
    Dangerous: it moves
    money
URL = (empty)
    où est la façade là
`
	if err != nil || out.String() != want {
		t.Errorf("got %v and\n%s", err, out.String())
	}
}
