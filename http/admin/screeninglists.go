package admin

import (
	"encoding/base64"
	"fmt"
	"path"
	"strings"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// ListImport is the request that imports a sanctions list: its files, and the options of the import.
type ListImport struct {
	Files  []ListFile       `json:"files" validate:"required,min=1,max=8"`
	List   string           `json:"list,omitempty" validate:"max=100" doc:"Default: the name of the format"`
	Effect screening.Effect `json:"effect,omitempty" validate:"omitempty,oneof=stop review" doc:"Default: the one that the list has, or stop"`
	Shrink bool             `json:"shrink,omitzero" doc:"The list is expected to lose more than 5 % of its entries or aliases"`
	Older  bool             `json:"older,omitzero" doc:"The files are wanted even if they are older than those of the list"`
}

// ListFile is one file of a list.
type ListFile struct {
	Name    string `json:"name" validate:"required,max=255"`
	Content string `json:"content" doc:"In base64, gzipped or not"`
}

func (a *area) importList(c *api.Call, in ListImport) (screener.Imported, error) {
	request := screener.Import{Origin: c.Origin(), List: in.List, Effect: in.Effect, Shrink: in.Shrink, Older: in.Older}
	for _, f := range in.Files {
		content, err := base64.StdEncoding.DecodeString(f.Content)
		if err != nil {
			return screener.Imported{}, api.Invalid("files", "must have their content in base64")
		}
		// Keep only the base name, because it becomes the name of a file in a ZIP archive.
		name := path.Base(strings.ReplaceAll(f.Name, `\`, "/"))
		request.Files = append(request.Files, list.File{Name: strings.TrimSuffix(name, ".gz"), Content: content})
	}
	// Pass the context without the call's deadline, because each step of the import has a deadline of its own.
	return a.Screener.Import(c.Context, a.Proposer, request)
}

func describeSwitch(r store.Reader, in screening.Import) string {
	v := &in.Version
	words := fmt.Sprintf("switch to version %d of the sanctions list %s, with %[4]d entries and the effect %[3]s on a match; "+
		"this removes %[5]d entries and %d aliases, %d entries lose their main name or an identifier, and the files have the SHA-256 %s",
		v.Number, v.List, v.Effect, v.Entries, v.Removed, v.LostAliases, v.Weakened, v.SHA256)
	if v.Narrowed > 0 {
		words += fmt.Sprintf("; %d entries will match fewer people, because their birth details or type change", v.Narrowed)
	}
	if in.Older {
		words += "; the files are older than those of the list"
	}
	for l := range screening.Lists(r) {
		if l.Name == v.List && l.Agreed.Entries > 0 {
			words += fmt.Sprintf("; earlier imports that no second operator approved have already removed or weakened %[2]d of the list's %[1]d entries", l.Agreed.Entries, l.Lost.Entries)
		}
	}
	return words
}

const zipMedia = "application/zip"

var errNoVersion = fsm.Reject(fsm.NotFound, "list_not_found")

type listFilesRequest struct {
	Name    string `path:"name" validate:"required,max=100"`
	Version int64  `query:"version" validate:"min=0" doc:"Default: the newest"`
}

func (a *area) listFiles(c *api.Call, in listFilesRequest) (api.Content, error) {
	var version screening.Version
	err := c.Read(func(v *store.View) error {
		var found bool
		version, found = screening.VersionOf(v, in.Name, uint64(in.Version))
		if !found {
			return errNoVersion
		}
		return nil
	})
	if err != nil {
		return api.Content{}, err
	}
	packed, err := a.Screener.Bundle(c, &version)
	return api.Content{Media: zipMedia, Body: packed}, err
}

// ScreeningStatus is the current status of sanctions screening and transaction monitoring.
type ScreeningStatus struct {
	Set         uint64       `json:"set" doc:"Stands for the versions of all lists; 0 while screening is off"`
	Threshold   int64        `json:"threshold"`
	Lists       []ListStatus `json:"lists"`
	Rescreening *Round       `json:"rescreening,omitempty" doc:"The round that is under way"`
	Rescreened  *Round       `json:"rescreened,omitempty" doc:"The last round that has ended"`
	Monitoring  *Monitoring  `json:"monitoring,omitempty"`
}

// ListStatus describes the newest version of a sanctions list.
type ListStatus struct {
	List       string           `json:"list"`
	Version    uint64           `json:"version"`
	Effect     screening.Effect `json:"effect"`
	Entries    int64            `json:"entries"`
	Aliases    int64            `json:"aliases"`
	SHA256     string           `json:"sha256"`
	ImportedAt api.Time         `json:"importedAt"`
	ChangedAt  api.Time         `json:"changedAt"`
}

// Round is one pass in which all customers are screened again.
type Round struct {
	Set     uint64   `json:"set"`
	Checked int64    `json:"checked"`
	Hits    int64    `json:"hits" doc:"Customers and payments with a new hit"`
	BeganAt api.Time `json:"beganAt"`
	EndedAt api.Time `json:"endedAt,omitzero"`
}

func roundOf(r *screening.Round) *Round {
	if r.Basis.Set == 0 {
		return nil
	}
	return &Round{Set: r.Basis.Set, Checked: r.Checked, Hits: r.Hits, BeganAt: api.Time(r.BeganAt), EndedAt: api.Time(r.EndedAt)}
}

func screeningStatus(c *api.Call, _ api.Empty) (out ScreeningStatus, err error) {
	err = c.Read(func(v *store.View) error {
		state := screening.StateOf(v)
		out = ScreeningStatus{
			Set: state.Set, Threshold: settings.ScreeningThreshold.Of(v), Lists: []ListStatus{},
			Rescreening: roundOf(&state.Running), Rescreened: roundOf(&state.Finished), Monitoring: monitoringOf(v),
		}
		for l, version := range screening.Lists(v) {
			out.Lists = append(out.Lists, ListStatus{
				List: l.Name, Version: version.Number, Effect: version.Effect, Entries: version.Entries, Aliases: version.Aliases,
				SHA256: version.SHA256, ImportedAt: api.Time(l.ImportedAt), ChangedAt: api.Time(l.ChangedAt),
			})
		}
		return nil
	})
	return out, err
}

// Limits of one request that checks names.
const (
	MaxNames     = 200
	MaxNameChars = 2000
)

// NameCheck is the request that matches names against the sanctions lists, without storing anything.
type NameCheck struct {
	Names     []Name `json:"names" validate:"max=200"`
	Threshold int64  `json:"threshold,omitzero" validate:"omitempty,min=50,max=100" doc:"Default: COFFER_SCREENING_THRESHOLD"`
}

// Name is one of the names in a NameCheck.
type Name struct {
	Name  string    `json:"name" validate:"required,max=2000"`
	Type  list.Type `json:"type,omitempty" validate:"omitempty,oneof=person company vessel any"`
	Birth string    `json:"birth,omitempty" validate:"max=100" doc:"One that cannot be read lowers no score"`
}

// NamesChecked is the response to a NameCheck. It has the hits of each name, in the order of the request.
type NamesChecked struct {
	Set            uint64           `json:"set"`
	Hits           [][]screener.Hit `json:"hits"`
	ClearedByBirth [][]screener.Hit `json:"clearedByBirth" doc:"The further hits that each name would get without its date of birth"`
}

func (a *area) checkNames(c *api.Call, in NameCheck) (out NamesChecked, err error) {
	var names []screener.Name
	for _, n := range in.Names {
		identifier := list.Identifier{Kind: list.KindOf(n.Name), Text: n.Name}
		names = append(names, screener.Name{Name: n.Name, Type: n.Type, Birth: n.Birth, Identifiers: []list.Identifier{identifier}})
	}
	set, results, err := a.Screener.Try(c.Context, names, in.Threshold)
	out = NamesChecked{Set: set, Hits: [][]screener.Hit{}, ClearedByBirth: [][]screener.Hit{}}
	for _, result := range results {
		out.Hits = append(out.Hits, result.Hits)
		out.ClearedByBirth = append(out.ClearedByBirth, result.ClearedByBirth)
	}
	return out, err
}
