package banklink

import (
	"strings"
	"testing"
	"time"

	"coffer/fsm/payment/link"
	"coffer/store"
)

func configOf(v Values) (link.Config, error) {
	v.Send = "file:///in"
	v.Fetch = "file:///out"
	return v.Config(tenant, nil)
}

func TestCutoffsFollowTheBanksClockAndDays(t *testing.T) {
	for name, c := range map[string]struct {
		values Values
		times  string // a start, and the cut-offs after it, in UTC
	}{
		"summer time skips one":   {Values{Cutoff: "02:30,09:00", Zone: "Europe/Berlin", Days: "mon-sun"}, "03-27T07:00 03-27T08:00 03-28T01:30 03-28T07:00 03-29T00:30"},
		"summer time repeats one": {Values{Cutoff: "02:30", Zone: "Europe/Berlin", Days: "mon-sun"}, "10-30T00:00 10-30T00:30 10-31T01:30 11-01T01:30"},
		"a gap west of Greenwich": {Values{Cutoff: "02:30", Zone: "America/New_York", Days: "sun"}, "03-13T00:00 03-14T07:30 03-21T06:30"},
		"a repeat there":          {Values{Cutoff: "01:30", Zone: "America/New_York", Days: "sun-mon"}, "11-06T00:00 11-07T05:30 11-08T06:30"},
		"Easter and a holiday":    {Values{Cutoff: "15:30:00", Closed: "target,2027-03-30"}, "03-25T15:29 03-25T15:30 03-31T15:30"},
		"Monday begins on Sunday": {Values{Cutoff: "08:00", Zone: "Asia/Tokyo"}, "01-08T00:00 01-10T23:00"},
	} {
		config, err := configOf(c.values)
		if err != nil {
			t.Fatal(err)
		}
		times := strings.Fields(c.times)
		at, _ := time.Parse("2006-01-02T15:04", "2027-"+times[0])
		for _, want := range times[1:] {
			at = NextCutoff(&link.Link{Config: config, Served: store.TimeOf(at)})
			if at.UTC().Format("01-02T15:04") != want {
				t.Errorf("%s: got %v, want %s", name, at.UTC(), want)
			}
		}
	}
}

func TestAValueThatCannotBeReadIsNamed(t *testing.T) {
	for flag, values := range map[string]Values{
		"--cutoff": {Cutoff: "24:00"}, "--zone": {Zone: "Local"}, "--days": {Days: "mon-"}, "--closed": {Closed: "2027-02-30"}, "--every": {Every: "often"},
	} {
		_, err := configOf(values)
		if !link.ErrInvalid.Is(err) || !strings.HasPrefix(causeOf(err), flag) {
			t.Errorf("%s: got %v", flag, err)
		}
	}
}
