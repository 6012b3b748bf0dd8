package mypayverse_test

import (
	"bytes"
	"encoding/json"
	"net"
	"net/http"
	"strings"
	"testing"

	"coffer/http/service/page/pagetest"
)

// elsewhere asks from another IP address than the rest of a test, and wants a status.
func (f *firm) elsewhere(path string, with body, want int) {
	f.T.Helper()
	from := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 2)}
	probe, err := net.ListenTCP("tcp", from)
	if err != nil {
		f.T.Skip("this system has only one loopback address")
	}
	defer probe.Close()
	client := http.Client{Transport: &http.Transport{DialContext: (&net.Dialer{LocalAddr: from}).DialContext, DisableKeepAlives: true}}
	text, _ := json.Marshal(with)
	answer, err := client.Post(f.URL+"/api/auth/"+path, "application/json", bytes.NewReader(text))
	if err != nil {
		f.T.Fatal(err)
	}
	defer answer.Body.Close()
	if answer.StatusCode != want {
		f.T.Errorf("%s %s: status %d, want %d", path, text, answer.StatusCode, want)
	}
}

func TestWhoRegistersAnothersAddressKeepsNoPassword(t *testing.T) {
	f := open(t, builtIn, "AEVION_REQUIRE_VERIFIED_EMAIL", "1")
	for email, chosen := range map[string]string{"olga@example.org": "", "otto@example.org": "his own"} {
		stranger := body{"email": email, "password": "of a stranger", "country": "India", "mobile": "+911234567"}
		f.elsewhere("register", stranger, http.StatusCreated)
		var owner pagetest.Person
		owner.Token = pagetest.Call[struct{ Token string }](f.Bank, owner, "/api/auth/verify-otp", body{"email": email, "otp": f.mailedCode(), "password": chosen}).Token
		f.Send(http.MethodGet, owner, "/api/v1/customers", nil)
		f.elsewhere("login", stranger, http.StatusUnauthorized)
	}
	f.elsewhere("login", body{"email": "otto@example.org", "password": "his own"}, http.StatusOK)
	f.elsewhere("login", body{"email": f.admin.Email, "password": pagetest.Password}, http.StatusOK)
}

func TestOnlyOwnersSeeTheCredentialsInURLs(t *testing.T) {
	const rpc = "https://me:SECRET@rpc.example.org/v3/SECRET0123456789?key=SECRET"
	f := open(t, rpc)
	if got := f.call(http.MethodPatch, "/customers/"+f.id, body{"webhookUrl": away + "/?key=SECRET"}, "rpcUrl"); got != rpc {
		t.Errorf("an owner sees %s", got)
	}
	payer := f.joins("pat", "payer")
	for _, path := range []string{"/api/v1/customers", "/api/v1/customers/" + f.id} {
		if got := string(f.Send(http.MethodGet, payer, path, nil)); strings.Contains(got, "SECRET") || !strings.Contains(got, `"https://rpc.example.org/v3/hidden"`) {
			t.Errorf("a payer sees %s", got)
		}
	}
}
