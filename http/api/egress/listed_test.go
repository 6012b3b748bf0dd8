package egress_test

import (
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"

	"coffer/http/api/egress"
)

func networks(texts ...string) (listed egress.Listed) {
	for _, text := range texts {
		listed.Networks = append(listed.Networks, netip.MustParsePrefix(text))
	}
	return listed
}

func TestOnlyListedPrivateTargetsAreCalled(t *testing.T) {
	inner := httptest.NewServer(http.NotFoundHandler())
	defer inner.Close()
	_, port, _ := net.SplitHostPort(inner.Listener.Addr().String())
	names := rebinding(t, [4]byte{127, 0, 0, 1}, [4]byte{127, 0, 0, 1})
	const reached, refused = "404 Not Found", "address not allowed"
	byName := egress.Listed{Names: []string{"backend.example"}}
	for _, c := range []struct {
		listed     egress.Listed
		host, want string
	}{
		{byName, "Backend.example", reached},
		{byName, "other.example", refused},
		{byName, "127.0.0.1", refused},
		{networks("127.0.0.0/24"), "other.example", reached},
		{networks("127.0.1.0/24"), "127.0.0.1", refused},
	} {
		client := fenced(t, egress.Options{Private: always(false), Listed: c.listed, Resolver: names}, inner)
		if got := ask(t, client, "http://"+c.host+":"+port); got != c.want {
			t.Errorf("%s with the list %v: %s", c.host, c.listed, got)
		}
	}
}

func TestAListAdmitsPlainHTTPOnlyToWhatItNames(t *testing.T) {
	listed := networks("10.1.0.0/16", "0.0.0.0/0")
	listed.Names = []string{"backend"}
	for target, want := range map[string]bool{
		"http://backend:8080/events": true, "http://10.1.2.3/": true, "https://other/": true,
		"http://other/": false, "http://169.254.0.1/": false, "ftp://backend/": false, "http://user@backend/": false,
	} {
		if listed.Admits(target) != want {
			t.Errorf("%s is admitted: %t", target, !want)
		}
	}
}

func TestAHostThatLeavesTheListIsNotCalledOverItsOldConnection(t *testing.T) {
	inner := httptest.NewServer(http.NotFoundHandler())
	defer inner.Close()
	current := fenced(t, egress.Options{Private: always(false), Listed: networks("127.0.0.1/32")}, inner)
	client := egress.Following(func() *http.Client { return current })
	before := ask(t, client, inner.URL)
	current = fenced(t, egress.Options{Private: always(false)}, inner)
	if after := ask(t, client, inner.URL); before != "404 Not Found" || after != "address not allowed" {
		t.Errorf("the call gets %q, and then %q", before, after)
	}
}
