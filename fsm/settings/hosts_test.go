package settings_test

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm/settings"
)

func TestAListOfHostsHasNamesAddressesAndNetworks(t *testing.T) {
	for text, want := range map[string]string{
		"":                                      "{[] []}",
		"Backend.Internal., 10.1.2.3/16,::1 db": "{[backend.internal db] [10.1.0.0/16 ::1/128]}",
		"http://backend":                        "without a scheme or a port",
		"backend:8080":                          "without a scheme or a port",
		"10.1":                                  "no host name",
		"169.254.0.0/16":                        "link-local",
	} {
		hosts, err := settings.ParseHosts(text)
		if got := fmt.Sprint(hosts, err); !strings.Contains(got, want) {
			t.Errorf("%q gives %s", text, got)
		}
	}
}

func FuzzAListOfHostsIsReadAsItIsWrittenBack(f *testing.F) {
	f.Add("backend.internal,10.1.0.0/16,::ffff:10.0.0.1")
	f.Fuzz(func(t *testing.T, text string) {
		hosts, err := settings.ParseHosts(text)
		if err != nil {
			return
		}
		items := hosts.Names
		for _, network := range hosts.Networks {
			items = append(items, network.String())
		}
		if again, err := settings.ParseHosts(strings.Join(items, ",")); err != nil || fmt.Sprint(again) != fmt.Sprint(hosts) {
			t.Errorf("%q gives %v, and then %v: %v", text, hosts, again, err)
		}
	})
}
