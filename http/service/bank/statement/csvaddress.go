package statement

import "slices"

// addressColumn is what a column has held so far that seems to be a part of an address, although its header may also mean a status.
type addressColumn struct {
	firstUnknown *statusCell // in a row that counts; nil if there is none
	saysUnbooked bool        // of some row
}

// addressAt returns nil for a column that does not seem to be a part of an address.
func (c *csvEntries) addressAt(column int) *addressColumn {
	if !slices.Contains(c.statuses.address, column) {
		return nil
	}
	if c.addresses == nil {
		c.addresses = map[int]*addressColumn{}
	}
	if c.addresses[column] == nil {
		c.addresses[column] = new(addressColumn)
	}
	return c.addresses[column]
}

// noteUnbooked remembers which of those columns have said that a row is not booked.
func (c *csvEntries) noteUnbooked(row csvRow) {
	for _, at := range c.statuses.address {
		if c.statusAt(row, at) >= statusPending {
			c.addressAt(at).saysUnbooked = true
		}
	}
}

// checkAddresses refuses an unknown word in such a column, if the column has proved to hold statuses after all.
func (c *csvEntries) checkAddresses() error {
	for _, at := range c.statuses.address {
		if seen := c.addressAt(at); seen.saysUnbooked && seen.firstUnknown != nil {
			return c.unknownStatus(*seen.firstUnknown)
		}
	}
	return nil
}
