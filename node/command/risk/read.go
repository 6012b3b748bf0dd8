package risk

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"coffer/fsm/product/aevion/risk"
	"coffer/http/admin"
	"coffer/http/service/bank/statement"
	"coffer/node/exit"
)

// MaxCharges is how many rows a file may have. Each takes about 200 bytes of memory.
const MaxCharges = 10_000_000

// columns are those of an export that come before the inputs.
var columns = []string{"time", "customer", "merchant", "cents", "fraud", "declined", "currency", "charge", "rules", "model", "sum"}

// inputColumns are the stored inputs after the amount, which has the column cents.
var inputColumns = risk.InputNames[risk.Amount+1:]

// declinedByColumn comes after the inputs, so that the columns of earlier releases keep their positions.
const declinedByColumn = "declined_by"

// key is the name by which a sheet knows a column.
func key(column string) string { return strings.ReplaceAll(column, "_", "") }

// readFile reads and replays a file of charges. It calls progress now and then with the rows so far.
func readFile(ctx context.Context, path string, progress func(rows int)) (*history, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, exit.Usage{Err: err}
	}
	defer func() { _ = file.Close() }() // It was only read.
	h, err := read(ctx, file, progress)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if errors.Is(err, io.ErrUnexpectedEOF) {
		err = errors.New("the file is cut short")
	}
	if err != nil {
		return nil, exit.Usage{Err: fmt.Errorf("%s: %w", path, err)}
	}
	return h, nil
}

func read(ctx context.Context, in io.Reader, progress func(rows int)) (*history, error) {
	text, err := unzipped(in)
	if err != nil {
		return nil, err
	}
	r, err := newReader(text)
	if err != nil {
		return nil, err
	}
	err = r.sheet.Each(func(row statement.SheetRow) error {
		if len(r.charges)%4096 == 0 {
			progress(len(r.charges))
			if ctx.Err() != nil {
				return ctx.Err()
			}
		}
		return r.add(row)
	})
	if err != nil {
		return nil, err
	}
	r.customers = len(r.customerNumbers)
	r.merchants = len(r.merchantNumbers)
	r.replay()
	return &r.history, nil
}

func unzipped(in io.Reader) (io.Reader, error) {
	buffered := bufio.NewReader(in)
	start, _ := buffered.Peek(2) // A shorter file is not gzipped.
	if !bytes.Equal(start, []byte{0x1f, 0x8b}) {
		return buffered, nil
	}
	return gzip.NewReader(buffered)
}

// reader turns the rows of a sheet into charges.
type reader struct {
	history
	sheet                            *statement.Sheet
	inputKeys                        []string // nil if the file has no stored inputs
	customerNumbers, merchantNumbers numbering
}

func newReader(text io.Reader) (*reader, error) {
	var inputKeys []string
	for _, column := range inputColumns {
		inputKeys = append(inputKeys, key(column))
	}
	known := slices.Concat(columns, inputKeys, []string{key(declinedByColumn)})
	sheet, err := statement.OpenSheet(text, known, []string{"time"}, []string{"customer"}, []string{"merchant"}, []string{"cents"})
	if err != nil {
		return nil, err
	}
	r := &reader{sheet: sheet, customerNumbers: numbering{}, merchantNumbers: numbering{}}
	r.hasLabels = sheet.Has("fraud")
	if !sheet.Has(key(risk.InputNames[risk.Ratio])) {
		return r, nil
	}
	for i, name := range inputKeys {
		if !sheet.Has(name) {
			return nil, fmt.Errorf("line %d: the column %s is missing: keep all input columns that coffer risk export writes, or none of them", sheet.Line(), inputColumns[i])
		}
	}
	r.inputKeys = inputKeys
	return r, nil
}

func (r *reader) add(row statement.SheetRow) error {
	if len(r.charges) == MaxCharges {
		return fmt.Errorf("the file has more than %d charges: export fewer days with --from", MaxCharges)
	}
	c, err := r.chargeOf(row)
	if err != nil {
		return fmt.Errorf("line %d: %w", row.Line(), err)
	}
	r.charges = append(r.charges, c)
	return nil
}

func (r *reader) chargeOf(row statement.SheetRow) (charge, error) {
	cells := cells{row: row}
	c := charge{
		row:        int32(len(r.charges)),
		time:       cells.time("time"),
		customer:   r.customerNumbers.of(cells.name("customer")),
		merchant:   r.merchantNumbers.of(cells.name("merchant")),
		amount:     cells.number("cents", risk.MaxAmount),
		isFraud:    cells.flag("fraud"),
		isDeclined: cells.declined(),
		hasRules:   row.Cell("rules") != "",
		hasInputs:  r.inputKeys != nil && row.Cell(r.inputKeys[0]) != "",
	}
	c.isDeclinedByModel = c.isDeclined && r.blamesModel(&cells)
	if c.hasRules {
		c.rules = int8(cells.number("rules", risk.MaxScore))
	}
	if c.hasInputs {
		c.inputs[risk.Amount] = c.amount
		for i, name := range r.inputKeys {
			c.inputs[i+1] = cells.number(name, risk.MaxAmount)
		}
	}
	if cells.err != nil {
		return c, cells.err
	}
	if c.customer == 0 {
		return c, errors.New("the customer is empty")
	}
	return c, r.noteCurrency(strings.ToUpper(row.Cell("currency")))
}

// blamesModel reports whether a decline was a model's. One without a cause was, unless the row shows that no model has scored it.
func (r *reader) blamesModel(c *cells) bool {
	switch strings.ToLower(c.row.Cell(key(declinedByColumn))) {
	case admin.DeclinedByModel:
		return true
	case admin.DeclinedByRules, admin.DeclinedByFunds, "other":
		return false
	case "":
		return !r.sheet.Has("model") || c.row.Cell("model") != ""
	}
	c.refuse(declinedByColumn, "model, rules, funds or other")
	return false
}

func (r *reader) noteCurrency(code string) error {
	if r.currency == "" {
		r.currency = code
	}
	if code != "" && code != r.currency {
		return fmt.Errorf("the currency is %.16q, and earlier rows have %.16q: a file holds one currency, so split it", code, r.currency)
	}
	return nil
}

// numbering gives each name a number from 1, in the order of their first use. The empty name has 0.
type numbering map[string]int32

func (n numbering) of(name string) int32 {
	if name != "" && n[name] == 0 {
		n[strings.Clone(name)] = int32(len(n) + 1)
	}
	return n[name]
}
