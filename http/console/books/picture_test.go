package books_test

import (
	"testing"

	"coffer/http/service/page/pagetest"
)

// "make picture" copies the picture of this test into the manual.
func TestThePictureOfTheOverviewShowsTheSampleCompany(t *testing.T) {
	_, links := pagetest.OpenSample(t, "COFFER_SURFACES", "ledger")
	r := pagetest.NewReader(t)
	r.Open(links[0])
	r.Reads("Maya Example", "Held for customers", "sample, EUR", "Covered", "Customers\n202", dateAgo(0), "sellers:", "Live")
	bars := pagetest.Ask[int](r, `document.querySelector(".chart").querySelectorAll("rect").length`)
	if bars != 30 {
		t.Errorf("the chart has %d bars, want one for each of 30 days", bars)
	}
	r.Looks("overview-month")
	r.Poses("overview", 1152)
}
