package risk

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"time"

	"coffer/fsm/money"
	"coffer/fsm/product/aevion/risk"
	"coffer/node/display"
	"coffer/node/exit"
)

// The least from which a model is trained.
const (
	MinReports = 200
	// MinGoods lets ten good charges stand for the share that is declined.
	MinGoods = 2000
)

// Training says what a model learns from.
type Training struct {
	From, Until string // dates, or empty; Until is exclusive
	Currency    string // empty for the file's, or else USD
	Progress    *display.ProgressLines
}

// Run trains a model on a file of charges, says how it does on days that it has not seen, and writes it.
// The model depends on no row from Until on. The same rows give the same model.
func (t *Training) Run(ctx context.Context, path string, out io.Writer) error {
	from, until, err := t.period()
	if err != nil {
		return exit.Usage{Err: err}
	}
	h, err := readFile(ctx, path, func(rows int) { t.Progress.Show("reading charges", uint64(rows), 0) })
	if err != nil {
		return err
	}
	currency, err := t.check(h)
	if err != nil {
		return exit.Usage{Err: fmt.Errorf("%s: %w", path, err)}
	}
	labelledUntil := h.charges[len(h.charges)-1].time - labelDelay
	charges := h.between(from, min(until, labelledUntil))
	err = checkEnough(charges)
	if err != nil {
		return exit.Usage{Err: fmt.Errorf("%s: %w", path, err)}
	}
	model, err := t.fit(ctx, "training trees", charges)
	if err != nil {
		return err
	}
	err = t.checkKept(model, charges)
	if err != nil {
		return exit.Usage{Err: fmt.Errorf("%s: %w", path, err)}
	}
	model.Currency = currency
	model.From = dateOf(charges[0].time)
	model.Until = dateOf(charges[len(charges)-1].time + day)
	model.ID = model.Checksum()
	t.Progress.Say("%s for %s has learned from %s.", model.ID, currency, describe(charges))
	err = t.test(ctx, model, charges, h.between(min(until, labelledUntil)+labelDelay, labelledUntil))
	if err != nil {
		return err
	}
	return writeModel(out, model)
}

func (t *Training) period() (from, until int64, err error) {
	from, err = startOf("--from", t.From, 0)
	if err != nil {
		return 0, 0, err
	}
	until, err = startOf("--until", t.Until, math.MaxInt64)
	if err == nil && until <= from {
		err = errors.New("--until must be after --from")
	}
	return from, until, err
}

func startOf(flag, date string, otherwise int64) (int64, error) {
	if date == "" {
		return otherwise, nil
	}
	start, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return 0, fmt.Errorf("%s must be a date such as 2026-11-30", flag)
	}
	return start.Unix(), nil
}

func dateOf(seconds int64) string { return time.Unix(seconds, 0).UTC().Format(time.DateOnly) }

// check returns the currency of the model.
func (t *Training) check(h *history) (currency string, err error) {
	currency = cmp.Or(t.Currency, h.currency, "USD")
	switch {
	case !h.hasLabels:
		return "", errors.New("the file has no column fraud, which training needs: use a file from coffer risk export")
	case len(h.charges) == 0:
		return "", fmt.Errorf("the file has no charges, and a model needs at least %d that are reported as fraud", MinReports)
	case h.currency != "" && h.currency != currency:
		return "", fmt.Errorf("its charges are in %.16q, and --currency says %.16q", h.currency, currency)
	case !money.Known(currency):
		return "", fmt.Errorf("%.16q is not an ISO 4217 currency code, such as USD", currency)
	}
	return currency, nil
}

func checkEnough(charges []*charge) error {
	const period = "in the chosen days (not counting unreported declined charges and the file's last seven days)"
	all := count(charges)
	if all.reports < MinReports {
		return fmt.Errorf("%d charges are reported as fraud %s, and a model needs at least %d", all.reports, period, MinReports)
	}
	if all.goods < MinGoods {
		return fmt.Errorf("%d charges are legitimate %s, and a model needs at least %d", all.goods, period, MinGoods)
	}
	return nil
}

func (t *Training) fit(ctx context.Context, step string, charges []*charge) (*risk.Model, error) {
	model, err := boost(ctx, charges, func(trees int) { t.Progress.Show(step, uint64(trees), treeCount) })
	if err != nil {
		return nil, err
	}
	calibrate(model, charges)
	return model, nil
}

func describe(charges []*charge) string {
	all := count(charges)
	text := fmt.Sprintf("%d charges, %d of them reported as fraud, from %s to %s",
		len(charges), all.reports, dateOf(charges[0].time), dateOf(charges[len(charges)-1].time))
	if all.suspects > 0 {
		text += fmt.Sprintf("; %d were declined and not reported", all.suspects)
	}
	return text
}
