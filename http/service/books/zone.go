package books

import (
	"errors"
	"sync"
	"time"
	_ "time/tzdata" // An appliance may have no zones of its own.

	"coffer/fsm/ledger/book"
)

// zones holds each *time.Location that was loaded, by name.
var zones sync.Map

// LoadZone returns a zone that every machine knows by this name. So it refuses such names as Local and localtime.
func LoadZone(name string) (*time.Location, error) {
	if zone, known := zones.Load(name); known {
		return zone.(*time.Location), nil
	}
	zone, err := time.LoadLocation(name)
	if err != nil || name == "" || name == "Local" || name[0] < 'A' || name[0] > 'Z' {
		return nil, errors.New("must be a time zone such as Europe/Berlin")
	}
	zones.Store(name, zone)
	return zone, nil
}

// OffsetAt is how far a zone is ahead of UTC at a time.
func OffsetAt(name string, at time.Time) (book.Offset, error) {
	zone, err := LoadZone(name)
	if err != nil {
		return 0, err
	}
	_, seconds := at.In(zone).Zone()
	return book.Offset(seconds), nil
}
