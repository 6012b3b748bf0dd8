package exchange

import (
	"coffer/fsm"
	"coffer/fsm/money"
	"coffer/fsm/settings"
	"coffer/store"
)

// RateDecimals is how many decimals a reference rate has.
const RateDecimals = 4

// Bounds of a reference rate, and that of the sandbox.
const (
	lowestRate  = 1_0000
	highestRate = 999_999_9999
	sandboxRate = 4200_0000
)

// Day is a day in Bogotá, counted from 1970. Rates and limits hold for whole ones.
type Day int64

// DayOf is the day of a time. Colombia is five hours behind UTC all year.
func DayOf(at store.Time) Day { return Day((int64(at) - 5*store.Hour) / store.Day) }

// Rate is what one dollar is worth in pesos on some days, as the state has certified it.
type Rate struct {
	Value int64 `cbor:"1,keyasint"` // with RateDecimals
	First Day   `cbor:"2,keyasint"`
	Last  Day   `cbor:"3,keyasint"`
}

// Published is what a feed has said last.
type Published struct {
	Feed  string `cbor:"1,keyasint"` // its address
	Rates []Rate `cbor:"2,keyasint"`
}

const latest = "latest"

var published = store.NewTable("exchange.rates", func(*Published) store.ID { return latest })

// RatesOf returns what is on record of a feed.
func RatesOf(r store.Reader, feed string) []Rate {
	if p, _ := published.Get(r, latest); p.Feed == feed {
		return p.Rates
	}
	return nil
}

// RateOn returns the reference rate of a day. That of another day never stands in.
func RateOn(r store.Reader, day Day) (value int64, ok bool) {
	fixed, feed := settings.QashRate.Of(r)
	switch {
	case fixed != "":
		return money.ParseDecimal(fixed, RateDecimals)
	case feed == "":
		return sandboxRate, settings.Sandbox.Of(r)
	}
	for _, rate := range RatesOf(r, feed) {
		if rate.First <= day && day <= rate.Last {
			return rate.Value, true
		}
	}
	return 0, false
}

// longestRate is how many days one rate may stand: a weekend between holidays has five.
const longestRate = 10

// ErrBadRate answers a feed with a rate or with days that make no sense.
var ErrBadRate = fsm.Reject(fsm.Invalid, "invalid_rate")

// RecordRates replaces what a feed has said before. The leader submits it.
var RecordRates = fsm.Command[Published, fsm.Nothing]{Name: "exchange.record_rates/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrBadRate}}

func recordRates(ctx *fsm.Context, c Published) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	for _, rate := range c.Rates {
		if rate.Value < lowestRate || rate.Value > highestRate || rate.Last < rate.First || rate.Last-rate.First >= longestRate {
			return fsm.Nothing{}, ErrBadRate
		}
	}
	published.Put(ctx, c)
	return fsm.Nothing{}, nil
}
