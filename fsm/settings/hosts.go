package settings

import (
	"fmt"
	"net/netip"
	"regexp"
	"strings"
)

// Hosts is a list of host names and networks. A single address counts as a network of one.
type Hosts struct {
	Names    []string // in lower case
	Networks []netip.Prefix
}

var hostName = regexp.MustCompile(`^([a-z0-9_-]+\.)*[a-z][a-z0-9_-]*$`)

// hostList declares a list of hosts and networks, which is empty by default.
func hostList(name, doc string) Parsed[Hosts] { return parsed(name, "", "", doc, ParseHosts) }

// ParseHosts reads a list whose items are separated by commas or spaces.
func ParseHosts(text string) (hosts Hosts, err error) {
	for _, item := range strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return r == ',' || r == ' ' }) {
		network, errNetwork := netip.ParsePrefix(item)
		if address, errAddress := netip.ParseAddr(item); errAddress == nil {
			address = address.Unmap()
			network, errNetwork = address.Prefix(address.BitLen())
		}
		name := strings.TrimSuffix(item, ".")
		switch {
		case errNetwork == nil && network.Addr().IsLinkLocalUnicast():
			return Hosts{}, fmt.Errorf("lists %s, which is link-local; Coffer never calls such an address, because clouds keep credentials there", item)
		case errNetwork == nil:
			hosts.Networks = append(hosts.Networks, network.Masked())
		case hostName.MatchString(name):
			hosts.Names = append(hosts.Names, name)
		default:
			return Hosts{}, fmt.Errorf("lists %q, which is no host name, address or network; write it like backend.internal or 10.1.0.0/16, without a scheme or a port", item)
		}
	}
	return hosts, nil
}
