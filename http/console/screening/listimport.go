package screening

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/screener"
)

const (
	listsPath = "/sanctions-lists"
	// maxListFiles is how many files one list may have.
	maxListFiles = 8
)

// showLists answers: which lists count, and how does a new one come in?
func showLists(v *console.Visit) (console.Content, error) {
	page := console.Content{Headline: "Sanctions lists", Blocks: []console.Block{statusSection(v)}}
	for l := range screening.Lists(v.View) {
		page.Blocks = append(page.Blocks, tasks.Blocks(v, screening.ListSubject(l.Name))...)
	}
	var upload console.Block = console.Paragraph("A screening officer can upload a list here while the setting COFFER_STAFF_TASKS is on.")
	if tasks.May(v, screening.Switch) {
		upload = listForm()
	}
	page.Blocks = append(page.Blocks, console.Titled("Upload a list", upload))
	return page, nil
}

func listForm() console.Form {
	refuses := console.Choice{Value: "", Label: "Refuse the files"}
	return console.Form{Path: console.Prefix + listsPath, Button: "Preview", Fields: []console.Field{
		{Name: "list", Label: "Name of the list", Optional: true, Hint: "Without one, an authority’s list gets the name of its format."},
		{Name: "effect", Label: "A hit", Choices: []console.Choice{
			{Value: "", Label: "As before; a new list stops money"},
			{Value: string(screening.Stop), Label: effectWords[screening.Stop]}, {Value: string(screening.OnlyReview), Label: effectWords[screening.OnlyReview]},
		}},
		{Name: "shrink", Label: "If the list loses more than 5 %", Choices: []console.Choice{refuses, {Value: "true", Label: "Go on, because the files are whole"}}},
		{Name: "older", Label: "If the files are older than the list", Choices: []console.Choice{refuses, {Value: "true", Label: "Go back to them"}}},
		{Name: "file", Label: "Files", Type: "file", Multiple: true, Hint: fmt.Sprintf("All files of one list, up to %d MiB. The preview changes nothing.", list.MaxBytes>>20)},
	}}
}

// previewList stores the files of a list, and offers to switch to them.
func previewList(v *console.Visit) (api.Responder, error) {
	err := v.Read(func() error {
		if !tasks.May(v, screening.Switch) {
			return identity.ErrForbidden
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	key, err := v.Console().Personal.Of(v.Call, "")
	if err != nil {
		return nil, err
	}
	return tasks.AnswerUpload(v, func(form *tasks.Upload) api.Responder {
		prepared, err := prepareList(v, form)
		return v.AnswerLate(func() (int, console.Content) {
			if err != nil {
				blocks := []console.Block{listRefusal(v, err), form.Refill(listForm())}
				return http.StatusUnprocessableEntity, console.Content{Headline: "The list is as it was", Blocks: blocks}
			}
			return http.StatusOK, listPreview(v, &prepared, key.Seal(strings.Join(slices.Concat(prepared.Removed, prepared.Weakened), "\n")))
		})
	})
}

func refuseFiles(format string, values ...any) error {
	return screener.ErrList.With(fsm.Text("reason", fmt.Sprintf(format, values...)))
}

func prepareList(v *console.Visit, form *tasks.Upload) (screener.Prepared, error) {
	files, err := readListFiles(form)
	if err != nil {
		return screener.Prepared{}, err
	}
	effect := screening.Effect(form.Fields.Get("effect"))
	if effect != "" && effectWords[effect] == "" {
		return screener.Prepared{}, api.Invalid("effect", "must be stop or review")
	}
	return v.Console().Screener.Prepare(v.Request.Context(), v.Console().Proposer, screener.Import{
		Origin: fsm.Origin{Actor: v.AsOperator()}, Files: files, List: strings.TrimSpace(form.Fields.Get("list")), Effect: effect,
		Shrink: form.Fields.Get("shrink") == "true", Older: form.Fields.Get("older") == "true", ChecksAge: true,
	})
}

func readListFiles(form *tasks.Upload) (files []list.File, err error) {
	for {
		part, err := form.NextFile()
		var content []byte
		if err == nil {
			content, err = io.ReadAll(part)
		}
		_, isTooLarge := errors.AsType[*http.MaxBytesError](err)
		switch {
		case errors.Is(err, io.EOF) && len(files) > 0:
			return files, nil
		case isTooLarge:
			return nil, refuseFiles("they have more than %d MiB", list.MaxBytes>>20)
		case err != nil || part.FileName() == "":
			return nil, refuseFiles("none has arrived whole")
		case len(files) == maxListFiles:
			return nil, refuseFiles("a list has up to %d files", maxListFiles)
		}
		name := path.Base(strings.ReplaceAll(part.FileName(), `\`, "/")) // It becomes a name in a ZIP.
		files = append(files, list.File{Name: strings.TrimSuffix(name, ".gz"), Content: content})
	}
}

var listRefusals = map[string]string{
	screener.ErrList.Code:     "The files were refused",
	screener.ErrOlder.Code:    "The files are older than those of the list",
	screening.ErrShrinks.Code: "The list would lose much. If the files are whole, say so below",
}

func listRefusal(v *console.Visit, err error) console.Notice {
	refusal, refused := fsm.AsRejection(err)
	if !refused || listRefusals[refusal.Code] == "" {
		return v.Explain(err)
	}
	why, _ := refusal.Detail("reason")
	return console.Notice{Tone: console.Failed, Title: listRefusals[refusal.Code], Text: console.Plain(why.Text)}
}

// listPreview takes the names of the removed and the weakened entries encrypted too, because the second officer's card shows them.
func listPreview(v *console.Visit, p *screener.Prepared, removed string) console.Content {
	next := &p.Switch.Version
	t := clerk.TaskOf("", screening.Switch, p.Switch)
	t.Seen = removed
	page := console.Content{
		Headline: fmt.Sprintf("%s would gain %s and lose %s", next.List, console.Count(next.Added, "entry", "entries"), console.Number(next.Removed)),
		Lead:     "Nothing has changed.",
	}
	if next.SHA256 == p.Before.SHA256 && next.Effect == p.Before.Effect {
		page.Headline = next.List + " has these files already"
		page.Lead = "Importing them notes that the list is current."
	}
	if len(p.Missing) > 0 {
		page.Blocks = append(page.Blocks, console.Notice{Tone: console.LookAt, Title: "Files of this list are missing", Text: console.Plain(strings.Join(p.Missing, ", "))})
	}
	facts := append(importFacts(next), console.F("Rows that were skipped", p.Skipped))
	ask := tasks.Ask(v, "", t, tasks.NoteField("Where the files are from", true))
	page.Blocks = slices.Concat(page.Blocks, []console.Block{facts}, nameTable("Added", p.Added), nameTable("Removed", p.Removed), nameTable("Weakened", p.Weakened))
	if len(p.Weakened) > 0 {
		page.Blocks = append(page.Blocks, console.Paragraph("A weakened entry stays listed, but its main name, an identifier, a date of birth or its type has been replaced or removed. What matched the old one may now pass."))
	}
	page.Blocks = append(page.Blocks, v.Confirm(ask, console.Prefix+listsPath))
	return page
}

func importFacts(v *screening.Version) console.Facts {
	return console.Facts{
		console.F("A hit", effectWords[v.Effect]), console.F("Entries afterwards", console.Number(v.Entries)),
		console.F("Added", console.Number(v.Added)), console.F("Changed", console.Number(v.Changed)), console.F("Removed", console.Number(v.Removed)),
		console.F("Weakened", console.Number(v.Weakened+v.Narrowed)), console.F("Aliases lost", console.Number(v.LostAliases)),
		console.F("Crypto addresses lost", console.Number(v.LostAddresses)), console.F("SHA-256", console.Mono(v.SHA256)),
	}
}

func nameTable(what string, names []string) []console.Block {
	if len(names) == 0 {
		return nil
	}
	table := console.Table{Columns: []console.Column{console.Main(what + ", from the top of the list")}}
	for _, name := range names {
		table.Add(name)
	}
	return []console.Block{table}
}

// checkImport adds what a list loses to the card of its import.
func checkImport(v *console.Visit, w *approval.Wish, _ *fsm.Effects, c *console.Card) {
	t := tasks.TaskIn(w)
	if t.Command != screening.Switch.Name {
		return
	}
	in := clerk.InputOf(&t, screening.Switch)
	next := &in.Version
	before, _ := screening.VersionOf(v.View, next.List, 0)
	c.Facts = append(c.Facts, importFacts(next)...)
	c.Blocks = append(c.Blocks, nameTable("Removed or weakened", strings.FieldsFunc(v.People.Text(t.Seen), func(r rune) bool { return r == '\n' }))...)
	c.Check(true, "It weakens the list. Compare it with what its authority has published", "")
	c.Check(cmp.Or(before.Effect, next.Effect) != next.Effect, "It changes what a hit does", "")
	c.Check(in.Older, "Its files are older than those of the list", "")
}
