package list

import (
	"strings"
	"testing"
	"time"
)

func TestAListHasTheDateThatItsFileStates(t *testing.T) {
	const none = "0001-01-01T00:00:00Z"
	for name, c := range map[string]struct{ content, want string }{
		"the UN's":             {strings.Replace(unFile, "2026-01-01", "2026-02-27T00:00:09.554Z", 1), "2026-02-27T00:00:09Z"},
		"a day alone":          {unFile, "2026-01-01T00:00:00Z"},
		"the EU's with a zone": {strings.Replace(euFile, "<export ", `<export generationDate="2026-05-03T17:35:12.123+02:00" `, 1), "2026-05-03T15:35:12Z"},
		"the UK's, day first":  {strings.Replace(ukFile, "01/01/2026", " 03/04/2026\n", 1), "2026-04-03T00:00:00Z"},
		"an empty one":         {strings.Replace(ukFile, "01/01/2026", "", 1), none},
		"one that is no date":  {strings.Replace(unFile, "2026-01-01", "2026-13-01", 1), none},
		"XML without one":      {euFile, none},
		"OFAC's":               {sdnFile, none},
	} {
		t.Run(name, func(t *testing.T) { equal(t, mustRead(t, c.content).Published.Format(time.RFC3339), c.want) })
	}
}
