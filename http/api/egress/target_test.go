package egress_test

import (
	"testing"

	"coffer/http/api/egress"
)

func TestTargetsThatCustomersMayName(t *testing.T) {
	for want, targets := range map[[2]bool][]string{
		{true, true}:   {"https://shop.example/hook", "https://8.8.8.8:8443", "https://[2606:4700::1111]"},
		{false, true}:  {"http://shop.example", "https://LOCALHOST.", "https://a.localhost", "https://127.0.0.1", "https://[::1]", "https://[::ffff:10.0.0.1]"},
		{false, false}: {"ftp://shop.example", "https://", "https://ann:secret@shop.example", "https://169.254.169.254", "https://[fe80::1]", "%"},
	} {
		for _, target := range targets {
			if got := [2]bool{egress.Admits(target, false), egress.Admits(target, true)}; got != want {
				t.Errorf("%s is admitted without and with private networks: %v, want %v", target, got, want)
			}
		}
	}
}
