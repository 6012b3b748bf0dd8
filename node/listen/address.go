package listen

import (
	"context"
	"fmt"
	"net"
	"strings"
)

// CheckHostPort takes an address, or none.
func CheckHostPort(flag, address string) error {
	if address == "" {
		return nil
	}
	if _, _, err := net.SplitHostPort(address); err != nil {
		return fmt.Errorf("%s %q is not HOST:PORT; give a host and a port, separated by a colon", flag, address)
	}
	return nil
}

// IsLoopback reports whether only this machine can reach a listener on a HOST:PORT.
func IsLoopback(address string) bool {
	host, _, _ := net.SplitHostPort(address) // A malformed address has no host.
	return ipOf(host).IsLoopback()
}

// Clash reports whether two listeners would need the same port of the same interface. It
// resolves no names, and port 0 clashes with nothing.
func Clash(one, other string) bool {
	oneHost, onePort := splitAddress(one)
	otherHost, otherPort := splitAddress(other)
	if onePort == 0 || onePort != otherPort {
		return false
	}
	oneIP, otherIP := ipOf(oneHost), ipOf(otherHost)
	if oneIP.IsUnspecified() || otherIP.IsUnspecified() {
		return true
	}
	return oneHost == otherHost || oneIP != nil && oneIP.Equal(otherIP)
}

// splitAddress returns port 0 for an address that is empty or malformed.
func splitAddress(address string) (host string, port int) {
	host, service, _ := net.SplitHostPort(address)
	port, _ = net.LookupPort("tcp", service)
	return host, port
}

// ipOf returns the address on which a listener for a host would listen, or nil if that takes a lookup.
func ipOf(host string) net.IP {
	switch host {
	case "":
		return net.IPv4zero
	case "localhost":
		return net.IPv4(127, 0, 0, 1)
	}
	return net.ParseIP(host)
}

// Try reports why this machine cannot listen on an address now.
func Try(ctx context.Context, address string) error {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", address)
	if err != nil {
		return err
	}
	return listener.Close()
}

// TryHost is Try for any port of an address's host.
func TryHost(ctx context.Context, address string) error {
	host, _, _ := net.SplitHostPort(address) // CheckHostPort names a malformed address.
	return Try(ctx, net.JoinHostPort(host, "0"))
}

// TryInstead is Try for a process that would first give up the address on which it listens now. It takes an empty address.
func TryInstead(ctx context.Context, address, now string) error {
	if address == "" {
		return nil
	}
	_, port, _ := net.SplitHostPort(address)
	isOtherIP := net.ParseIP(ClientHost(address)) != nil && net.ParseIP(ClientHost(now)) != nil && address != now
	if strings.HasSuffix(now, ":"+port) && !isOtherIP {
		return TryHost(ctx, address)
	}
	return Try(ctx, address)
}

// ClientHost returns the host of the first address that has one, and is not "every address". It is empty if none is.
func ClientHost(addresses ...string) string {
	for _, address := range addresses {
		host, _, _ := net.SplitHostPort(address)
		if host != "" && !net.ParseIP(host).IsUnspecified() {
			return host
		}
	}
	return ""
}
