package listen

import (
	"fmt"
	"net"
)

// CheckHostPort takes an address, or none.
func CheckHostPort(flag, address string) error {
	if address == "" {
		return nil
	}
	if _, _, err := net.SplitHostPort(address); err != nil {
		return fmt.Errorf("%s %q is not HOST:PORT", flag, address)
	}
	return nil
}
