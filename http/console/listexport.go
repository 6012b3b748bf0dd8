package console

import (
	"bytes"
	"encoding/csv"
	"io"
	"net/http"
	"strconv"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/store"
)

const exportPath = listPath + ".csv"

// An export ends after maxExported transactions, or after it has examined maxExportExamined rows.
const (
	maxExported       = 100_000
	maxExportExamined = 1_000_000
)

var exportColumns = []string{"time", "id", "api", "ledger", "type", "status", "amount", "currency", "reference", "description"}

// ExportPage returns the page that downloads a List as CSV. Pass the same roles as for the page that shows the list.
func ExportPage[T any](roles []string, list func(*Visit) List[T]) Page {
	return Page{Path: exportPath, Under: listPath, Roles: roles, Serve: func(v *Visit) (answer api.Responder, err error) {
		err = v.Read(func() error {
			answer = list(v).download(v)
			return nil
		})
		return answer, err
	}}
}

func (l List[T]) download(v *Visit) api.Responder {
	s, fields, home := l.filter(v)
	if home != v.console.root {
		return Redirect(home + exportPath + "?" + v.Request.URL.Query().Encode())
	}
	if wrong := wrongOf(fields); wrong != "" {
		return v.Answer(http.StatusBadRequest, Content{Headline: "The filter is not valid", Lead: Plain(wrong)})
	}
	return api.Flow{
		Media: "text/csv; charset=utf-8", Name: "transactions-" + v.Call.Time().In(v.zone).Format(time.DateOnly) + ".csv",
		Write: func(to io.Writer) error { return l.export(v, &s, to, exportLimit(v)) },
	}
}

// exportLimit is how many transactions the file may have. The parameter "limit" asks for fewer.
func exportLimit(v *Visit) int {
	if limit, err := strconv.Atoi(v.Param("limit")); err == nil && limit > 0 {
		return min(limit, maxExported)
	}
	return maxExported
}

// export writes the list as CSV, with at most room transactions. It reads each chunk in a view of its own and sends the chunk
// after closing that view, so a slow client keeps no view open. If the export reaches a limit, its last row says so and gives
// the address of the rest.
func (l List[T]) export(v *Visit, s *Selection, to io.Writer, room int) error {
	var text bytes.Buffer
	file, rows, after := csv.NewWriter(&text), [][]string{exportColumns}, v.Param(l.Cursor)
	readPart := func() error {
		if identity.AuthorizeAt(v.View, v.who, v.Now()) != nil || !v.Opens(listPath) {
			return identity.ErrForbidden
		}
		after = examineRows(l.Rows(s, after), room, func(row T) bool {
			fits := l.Fits(s, row)
			if fits {
				rows, room = append(rows, v.exportRows(l.Record(row))...), room-1
			}
			return fits
		})
		return nil
	}
	for examined := MaxExamined; ; examined += MaxExamined {
		// Read with the underlying context, because the deadline of the api.Call is too short for a download.
		if err := v.console.Reader.Read(v.Call.Context, fsm.Stale, func(view *store.View) error { return v.in(view, readPart) }); err != nil {
			return err
		}
		cut := after != "" && (room == 0 || examined >= maxExportExamined)
		if cut {
			rows = append(rows, append(make([]string, len(exportColumns)-1), "This export has reached its limit. The rest is at "+v.With(l.Cursor, after)))
		}
		if err := file.WriteAll(rows); err != nil {
			return err
		}
		if _, err := text.WriteTo(to); err != nil || after == "" || cut {
			return err
		}
		if err := v.Call.Context.Err(); err != nil {
			return err
		}
		rows = rows[:0]
	}
}

// exportRows returns the CSV rows of a transaction, one for each currency.
func (v *Visit) exportRows(r Record) (rows [][]string) {
	for _, value := range r.Values {
		rows = append(rows, []string{
			r.At.Std().In(v.zone).Format(time.RFC3339), r.ID, r.API, api.Cell(r.Ledger), r.Type, r.Status,
			value.Decimal, api.Cell(value.Currency), api.Cell(r.Reference), api.Cell(r.Description),
		})
	}
	return rows
}
