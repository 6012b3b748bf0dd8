package qpaynet

import (
	"bytes"
	"encoding/csv"
	"net/http"
	"strconv"
	"time"

	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// maxCSV is how many rows an export has.
const maxCSV = 50_000

type csvRequest struct {
	historyFilter
	Cursor api.Cursor `query:"cursor" doc:"Coffer-Next-Cursor of the part before"`
	Excel  string     `query:"excel" validate:"omitempty,oneof=0 1" doc:"1 writes a byte order mark and parts cells at ;"`
}

// csvFile is an export, or a part of one.
type csvFile struct {
	name string // of what it has
	day  string
	text *bytes.Buffer
	next api.Cursor // of the part behind it
}

func newCSV(c *api.Call, name string, excel bool) (csvFile, *csv.Writer) {
	file := csvFile{name: name, day: c.Time().UTC().Format(time.DateOnly), text: &bytes.Buffer{}}
	out := csv.NewWriter(file.text)
	if excel {
		file.text.WriteString("\uFEFF")
		out.Comma = ';'
	}
	return file, out
}

func (a *Area) transactionsCSV(c *api.Call, in csvRequest) (csvFile, error) {
	file, out := newCSV(c, "transactions", in.Excel == "1")
	file.add(out, "id", "wallet_id", "type", "amount", "fee", "currency", "description", "status", "created_at", "direction")
	err := c.Read(func(v *store.View) error {
		history, err := in.history(v, user(c))
		if err != nil {
			return err
		}
		next, people := in.Cursor.Store(), a.Personal.In(v)
		for range maxCSV / ledger.MaxExamined {
			var page []ledger.Movement
			if page, next, err = history.Page(next, ledger.MaxExamined, in.keep); err != nil {
				return err
			}
			for i := range page {
				file.addMovement(out, v, &page[i], people)
			}
			if len(next) == 0 {
				break
			}
		}
		file.next = api.Cursor(next)
		return nil
	})
	return file, err
}

func (f csvFile) addMovement(out *csv.Writer, v *store.View, m *ledger.Movement, people *personal.Reader) {
	f.add(out, m.ID, string(m.Account), typeOf(m), strconv.FormatInt(m.Amount, 10), strconv.FormatInt(feeOf(m), 10),
		m.Currency, api.Cell(people.Text(m.PrivateText("memo"))), statusOf(v, m), m.At.String(), directionOf(m))
}

// add writes a row that ends as RFC 4180 wants it. The library would change line
// breaks within cells as well.
func (f csvFile) add(out *csv.Writer, cells ...string) {
	_ = out.Write(cells) // into memory
	out.Flush()
	f.text.Truncate(f.text.Len() - len("\n"))
	f.text.WriteString("\r\n")
}

// Respond writes the file.
func (f csvFile) Respond(_ *api.Call, w http.ResponseWriter) error {
	name := "qpaynet-" + f.name + "-" + f.day
	if len(f.next) > 0 {
		next, _ := f.next.MarshalText()
		w.Header().Set("Coffer-Next-Cursor", string(next))
		name += "-part"
	}
	w.Header().Set("Content-Type", "text/csv; charset=utf-8")
	w.Header().Set("Content-Disposition", `attachment; filename="`+name+`.csv"`)
	_, err := f.text.WriteTo(w)
	return err
}
