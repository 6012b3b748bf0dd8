package manual

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/dustin/go-humanize"

	"coffer/cluster"
	coffer "coffer/http"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/budget"
	"coffer/http/console"
	"coffer/http/service/bank/statement"
	"coffer/http/virtuoz/cms"
)

// requestLimits writes the rows about requests. Each route with a limit of its own gets one.
func requestLimits(p *page) {
	count := func(what string, most int64) { p.row(what, humanize.Comma(most)) }
	size := func(what string, most int64) { p.row(what, humanize.IBytes(uint64(most))) }
	span := func(what string, most time.Duration) { p.row(what, fmt.Sprintf("%.0f s", most.Seconds())) }

	size("Request line and headers", api.MaxHeaderBytes)
	size("URL", api.MaxURL)
	count("Characters of an `Idempotency-Key`", api.MaxKey)
	size("Body, on all routes but the following", api.BodyLimit)
	for _, surface := range coffer.Surfaces(api.Services{Secret: func(string) string { return strings.Repeat("0123456789abcdef", 4) }}) {
		for _, area := range surface.Areas {
			for _, r := range area.Routes {
				if most := r.Spec.MaxBody(); most != api.BodyLimit {
					size("Body of "+code(r.Method+" "+area.Prefix+r.Pattern), most)
				}
			}
		}
	}
	size("Form of the console", console.MaxForm)
	size("Form of the console with a text in the editor", cms.DraftLimit)
	size("Form of the console with a bank file", statement.MaxBytes)
	size("A write as a command of the log, without its files", api.MaxCommand)
	count("Nesting of JSON", binding.MaxDepth)
	count("Members of all objects in a body of JSON", binding.MaxMembers)
	span("Time to send the headers", api.ReadHeaderTimeout)
	span("Time to send a body", api.ReadTimeout)
	span("Time to send a multipart upload", api.PartsTimeout)
	span("Time to read a response, from the end of the request's headers", api.WriteTimeout)
	span("Time to send a large body while others wait", api.BodyPace)
	size("Body that needs no turn", api.SmallBody)
	span("Wait for a turn", api.MaxTurnWait)
	count("Bodies of one caller that wait", budget.MaxWaitingOfOwner)
	count("Bodies that wait; a caller's first one may wait beyond that", budget.MaxWaiting)
}

func TestTheLimitOfACommandIsThatOfTheLog(t *testing.T) {
	if api.MaxCommand != cluster.MaxRequest {
		t.Errorf("refusals name %d bytes, and the log takes %d", api.MaxCommand, cluster.MaxRequest)
	}
}
