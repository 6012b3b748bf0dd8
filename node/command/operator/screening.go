package operator

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strconv"

	"coffer/http/admin"
	"coffer/http/api"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/screener"
	"coffer/ledgerchain"
	"coffer/node/exit"
	"coffer/store/visible"
)

const screeningPath = "/admin/v1/screening"

// callWithLongTimeout is Call for a request that may take minutes.
func (o *Operator) callWithLongTimeout(ctx context.Context, path string, in, out any) error {
	caller := o.caller()
	caller.Client = o.streaming
	return caller.Call(ctx, http.MethodPost, path, in, out)
}

// ImportList sends the files of one list. The request needs no Files.
func (o *Operator) ImportList(ctx context.Context, request admin.ListImport, paths ...string) (done screener.Imported, err error) {
	const envelope = 4096 // bytes for the names and the other members
	size := envelope
	for _, path := range paths {
		packed, err := readPacked(path)
		if err != nil {
			return done, exit.Usage{Err: err}
		}
		content := base64.StdEncoding.EncodeToString(packed)
		request.Files = append(request.Files, admin.ListFile{Name: filepath.Base(path), Content: content})
		size += len(content)
	}
	if size > api.MaxBodyLimit {
		return done, exit.Usage{Err: fmt.Errorf("the files are too large: the files of a list may have %d MiB in total, after compression with gzip", api.MaxBodyLimit/4*3>>20)}
	}
	err = o.callWithLongTimeout(ctx, screeningPath+"/import", request, &done)
	return done, err
}

// readPacked returns a file with gzip, whether it has that already or not.
func readPacked(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(io.LimitReader(file, list.MaxBytes+1))
	err = errors.Join(err, file.Close())
	if len(content) > list.MaxBytes {
		err = fmt.Errorf("%s is too large: a list may have %d MiB at most", path, list.MaxBytes>>20)
	}
	if err != nil || bytes.HasPrefix(content, []byte{0x1f, 0x8b}) {
		return content, err
	}
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, err = w.Write(content)
	err = errors.Join(err, w.Close())
	return packed.Bytes(), err
}

// ListFiles returns the files of a version of a list as a ZIP. The version 0 is the newest.
func (o *Operator) ListFiles(ctx context.Context, name string, version uint64) ([]byte, error) {
	path := fmt.Sprintf("%s/lists/%s/files?version=%d", screeningPath, url.PathEscape(name), version)
	response, err := o.stream(ctx, http.MethodGet, path, nil)
	if err != nil {
		return nil, err
	}
	packed, err := io.ReadAll(response.Body)
	return packed, errors.Join(err, response.Body.Close())
}

// ScreeningStatus returns where screening and monitoring stand.
func (o *Operator) ScreeningStatus(ctx context.Context) (s admin.ScreeningStatus, err error) {
	err = o.Call(ctx, http.MethodGet, screeningPath, nil, &s)
	return s, err
}

// PrintScreeningStatus writes the status for people.
func PrintScreeningStatus(out io.Writer, s *admin.ScreeningStatus) error {
	table := visible.NewTable(out)
	if s.Set == 0 {
		table.Row("Screening is off until a list is imported.")
	} else {
		table.Printf("Set %d of the lists is in force (each change of a list makes a new set). A match score of %d or more is a hit.\n", s.Set, s.Threshold)
		table.Row("LIST", "VERSION", "EFFECT", "ENTRIES", "ALIASES", "IMPORTED", "CHANGED")
	}
	for _, l := range s.Lists {
		table.Printf("%s\t%d\t%s\t%d\t%d\t%s\t%s\n", l.List, l.Version, l.Effect, l.Entries, l.Aliases, l.ImportedAt.Store(), l.ChangedAt.Store())
	}
	if r := s.Rescreened; r != nil {
		table.Printf("All customers were screened against set %d of the lists at %s: %d checked, %d with new hits.\n", r.Set, r.EndedAt.Store(), r.Checked, r.Hits)
	}
	if r := s.Rescreening; r != nil {
		table.Printf("Customers are being screened again against set %d of the lists: %d checked so far, %d with new hits.\n", r.Set, r.Checked, r.Hits)
	}
	if m := s.Monitoring; m != nil {
		table.Printf("Transaction monitoring uses version %d of its rules, and has %d ledger entries left to check.\n", m.Version, m.Behind)
		for _, rule := range m.Rules {
			table.Printf("  %s\n", ruleText(&rule))
		}
	}
	return table.Flush()
}

// ScreeningProof returns the proof of how a payment was screened.
func (o *Operator) ScreeningProof(ctx context.Context, payment string, witnesses int) (proof ledgerchain.ScreeningProof, err error) {
	query := url.Values{"payment": {payment}, "witnesses": {strconv.Itoa(witnesses)}}
	err = o.Call(ctx, http.MethodGet, screeningPath+"/proof?"+query.Encode(), nil, &proof)
	return proof, err
}

// PrintLine writes a value as one line of JSON.
func PrintLine(out io.Writer, value any) error {
	lines := json.NewEncoder(visible.JSON(out))
	lines.SetEscapeHTML(false)
	return lines.Encode(value)
}
