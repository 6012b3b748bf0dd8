package console

import (
	"bytes"
	"encoding/csv"
	"io"
	"net/http"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/service/auditlog"
	"coffer/store"
)

// maxRecordParts is the maximum number of chunks in an export of the audit log, which also ends after maxExported lines.
// Reading one chunk may cost as much as one page.
const maxRecordParts = 1000

func serveRecordExport(v *Visit) (answer api.Responder, err error) {
	err = v.Read(func() error {
		filter, fields, err := recordFilter(v)
		if err != nil {
			return err
		}
		if wrong := wrongOf(fields); wrong != "" {
			answer = v.Answer(http.StatusBadRequest, Content{Headline: "The filter is not valid", Lead: Plain(wrong)})
			return nil
		}
		answer = api.Flow{
			Media: "text/csv; charset=utf-8", Name: "audit-log-" + v.Call.Time().In(v.zone).Format(time.DateOnly) + ".csv",
			Write: func(to io.Writer) error { return exportRecord(v, filter, to) },
		}
		return nil
	})
	return answer, err
}

// exportRecord writes the audit log as CSV. Like List.export, it sends each chunk only after closing the view in which it was
// read. If lines are missing because of a limit or an unreadable archive, an extra row says so.
func exportRecord(v *Visit, filter auditlog.Filter, to io.Writer) error {
	var text bytes.Buffer
	file, rows := csv.NewWriter(&text), [][]string{auditlog.Columns()}
	room, below := exportLimit(v), v.Param("below")
	for parts := 1; ; parts++ {
		page, err := readRecordPart(v, filter, below, room)
		if err != nil {
			return err
		}
		for _, line := range page.Lines {
			row := line.Row()
			rows = append(rows, row.Cells(v.zone))
		}
		room -= len(page.Lines)
		below = page.Next
		if page.Unreadable != nil {
			rows = append(rows, recordRemark("Older acts of staff are missing. They are in the archive, which this node cannot read now."))
		}
		cut := below != "" && (room == 0 || parts == maxRecordParts)
		if cut {
			rows = append(rows, recordRemark("This export has reached its limit. The rest is at "+v.With("below", below)))
		}
		if err := file.WriteAll(rows); err != nil {
			return err
		}
		if _, err := text.WriteTo(to); err != nil || below == "" || cut {
			return err
		}
		if err := v.Call.Context.Err(); err != nil {
			return err
		}
		rows = rows[:0]
	}
}

// readRecordPart reads one chunk of the export in a new view. It checks the session and the role again, because a download may
// outlast them.
func readRecordPart(v *Visit, filter auditlog.Filter, below string, limit int) (page auditlog.Page, err error) {
	read := func() error {
		if !readsRecord(v) {
			return identity.ErrForbidden
		}
		page = recordReader(v).Read(filter, below, limit)
		return nil
	}
	// Read with the underlying context, because the deadline of the api.Call is too short for a download.
	err = v.console.Reader.Read(v.Call.Context, fsm.Stale, func(view *store.View) error { return v.in(view, read) })
	return page, err
}

func recordRemark(text string) []string {
	return append(make([]string, len(auditlog.Columns())-1), text)
}
