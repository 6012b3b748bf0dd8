package task

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/money"
	"coffer/fsm/product/qash/exchange"
	"coffer/fsm/settings"
	"coffer/http/api/clock"
	"coffer/http/api/egress"
	"coffer/store"
)

// How a feed of rates is asked. Tomorrow's rate is published in the evening.
const (
	ratePause    = time.Hour
	missingPause = time.Minute // while today has no rate
	feedTimeout  = 10 * time.Second
	feedBytes    = 1 << 20
	mostRates    = 32
)

// Rates keeps the reference rates of exchanges as their feed has them.
func Rates(client *http.Client) Task {
	f := &rateFeed{client: client}
	return Task{Name: "rates", Next: f.next, Pass: f.refresh}
}

type rateFeed struct {
	client   *http.Client
	address  string // as settings had it last
	interval Interval
}

func (f *rateFeed) next(r store.Reader, now store.Time) (store.Time, bool) {
	_, address := settings.QashRate.Of(r)
	if address != f.address {
		f.address, f.interval = address, Interval{}
	}
	if address == "" {
		return 0, false
	}
	f.interval.Length = missingPause
	if _, known := exchange.RateOn(r, exchange.DayOf(now)); known {
		f.interval.Length = ratePause
	}
	return f.interval.Next(r, now)
}

func (f *rateFeed) refresh(ctx context.Context, lead Lead) error {
	f.interval.BeginOn(lead)
	rates, err := f.fetch(ctx, clock.Now(lead))
	if err != nil {
		return fmt.Errorf("read the feed of %s: %w", settings.QashRate.Name, err)
	}
	known := false
	err = lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		known = slices.Equal(rates, exchange.RatesOf(v, f.address))
		return nil
	})
	if err != nil || known {
		return err
	}
	_, err = exchange.RecordRates.Submit(lead.Caller(ctx), lead, exchange.Published{Feed: f.address, Rates: rates})
	return err
}

func (f *rateFeed) fetch(ctx context.Context, now time.Time) ([]exchange.Rate, error) {
	ctx, cancel := context.WithTimeout(ctx, feedTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, f.address, nil)
	if err != nil {
		return nil, err
	}
	response, err := f.client.Do(request)
	if err != nil {
		return nil, errors.New(egress.Reason(err)) // the address may hold a token
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the exchange rate feed responded with HTTP status %d", response.StatusCode)
	}
	return readRates(io.LimitReader(response.Body, feedBytes), exchange.DayOf(store.TimeOf(now)))
}

// readRates reads the rates that are not over, as datos.gov.co publishes them.
func readRates(feed io.Reader, today exchange.Day) (rates []exchange.Rate, err error) {
	var rows []struct {
		Value json.Number `json:"valor"`
		First string      `json:"vigenciadesde"`
		Last  string      `json:"vigenciahasta"`
	}
	if err := json.NewDecoder(feed).Decode(&rows); err != nil {
		return nil, err
	}
	for i, row := range rows {
		value, exact := money.ParseDecimal(row.Value.String(), exchange.RateDecimals)
		first, firstErr := readDay(row.First)
		last, lastErr := readDay(row.Last)
		if !exact || firstErr != nil || lastErr != nil {
			return nil, fmt.Errorf("row %d of the exchange rate feed lacks a valid rate or valid dates", i+1)
		}
		if last >= today && len(rates) < mostRates {
			rates = append(rates, exchange.Rate{Value: value, First: first, Last: last})
		}
	}
	if len(rates) == 0 {
		return nil, errors.New("the exchange rate feed has no rate for today or later")
	}
	return rates, nil
}

func readDay(text string) (exchange.Day, error) {
	day, err := time.Parse("2006-01-02T15:04:05", text)
	return exchange.Day(day.UnixMicro() / store.Day), err
}
