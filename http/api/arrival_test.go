package api

import (
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// smallBodies has one for each way in which a body is read.
var smallBodies = map[string]string{
	"json":  `{"text":"rent"}`,
	"form":  "text=rent",
	"parts": "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a\"\r\n\r\nrent\r\n--b--\r\n",
}

func TestTheWaitForASmallBodyTakesNoTimeFromItsHandler(t *testing.T) {
	for way, body := range smallBodies {
		t.Run(way, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				depot := newDepot(t, func(c *Call) error {
					time.Sleep(defaultDeadline - time.Second)
					return c.Err()
				})
				slow := begin(t, depot, way, 1, int64(len(body)), body[:3])
				time.Sleep(ReadTimeout - time.Second)
				_, err := strings.NewReader(body[3:]).WriteTo(slow.client)
				if err != nil {
					t.Fatal(err)
				}
				slow.client.CloseWithError(nil)
				time.Sleep(defaultDeadline)
				slow.is(t, 200, "")
			})
		})
	}
}

func TestABodyThatIsTooSlowIsToldItsLimit(t *testing.T) {
	for way, reason := range map[string]string{"json": "must arrive within 30 seconds", "parts": "must arrive within 180 seconds"} {
		t.Run(way, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				body := smallBodies[way]
				stalled := begin(t, newDepot(t, (*Call).Err), way, 1, int64(len(body)), body[:3])
				stalled.client.CloseWithError(os.ErrDeadlineExceeded)
				stalled.is(t, 400, reason)
			})
		})
	}
}
