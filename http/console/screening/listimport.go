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
	var upload console.Block = console.Paragraph("Only a screening officer can upload a sanctions list here, and only after an operator has set COFFER_STAFF_TASKS to 1.")
	if tasks.May(v, screening.Switch) {
		upload = listForm()
	}
	page.Blocks = append(page.Blocks, console.Titled("Upload a list", upload))
	return page, nil
}

func listForm() console.Form {
	refuses := console.Choice{Value: "", Label: "Refuse the files"}
	return console.Form{Path: console.Prefix + listsPath, Button: "Preview", Fields: []console.Field{
		{Name: "list", Label: "Name of the list", Optional: true, Hint: "If you leave this empty, an official list is named after its file format."},
		{Name: "effect", Label: "Effect of a hit", Choices: []console.Choice{
			{Value: "", Label: "Unchanged (a new list holds payments)"},
			{Value: string(screening.Stop), Label: effectWords[screening.Stop]}, {Value: string(screening.OnlyReview), Label: effectWords[screening.OnlyReview]},
		}},
		{Name: "shrink", Label: "If the list shrinks by more than 5 %", Choices: []console.Choice{refuses, {Value: "true", Label: "Import anyway: the files are complete"}}},
		{Name: "older", Label: "If the files are older than the current list", Choices: []console.Choice{refuses, {Value: "true", Label: "Import the older files anyway"}}},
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
				return http.StatusUnprocessableEntity, console.Content{Headline: "The sanctions list was not changed", Blocks: blocks}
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
		return screener.Prepared{}, api.Invalid("effect", "must be stop (a hit holds payments) or review (a hit only opens a case)")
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
			return nil, refuseFiles("the files are larger than %d MiB in total, which is the limit for one list", list.MaxBytes>>20)
		case err != nil || part.FileName() == "":
			return nil, refuseFiles("no file was chosen, or the upload was interrupted: choose the files and upload them again")
		case len(files) == maxListFiles:
			return nil, refuseFiles("too many files were chosen: one list can have at most %d files", maxListFiles)
		}
		name := path.Base(strings.ReplaceAll(part.FileName(), `\`, "/")) // It becomes a name in a ZIP.
		files = append(files, list.File{Name: strings.TrimSuffix(name, ".gz"), Content: content})
	}
}

var listRefusals = map[string]string{
	screener.ErrList.Code:     "The files were refused",
	screener.ErrOlder.Code:    "The uploaded files are older than the current list",
	screening.ErrShrinks.Code: "The list would shrink by more than 5 %. Check that the files are complete, and if so choose “Import anyway” below",
}

func listRefusal(v *console.Visit, err error) console.Notice {
	refusal, refused := fsm.AsRejection(err)
	if !refused || listRefusals[refusal.Code] == "" {
		return v.Explain(err)
	}
	return console.Notice{Tone: console.Failed, Title: listRefusals[refusal.Code], Text: console.Plain(api.Reason(refusal))}
}

// listPreview takes the names of the removed and the weakened entries encrypted too, because the second officer's card shows them.
func listPreview(v *console.Visit, p *screener.Prepared, removed string) console.Content {
	next := &p.Switch.Version
	t := clerk.TaskOf("", screening.Switch, p.Switch)
	t.Seen = removed
	page := console.Content{
		Headline: fmt.Sprintf("%s would gain %s and lose %s", next.List, console.Count(next.Added, "entry", "entries"), console.Number(next.Removed)),
		Lead:     "This is a preview, and the list has not been changed.",
	}
	if next.SHA256 == p.Before.SHA256 && next.Effect == p.Before.Effect {
		page.Headline = next.List + " is already up to date with these files"
		page.Lead = "Importing the same files again changes no entry. It only records that the list is up to date."
	}
	facts := append(importFacts(next), console.F("Rows that were skipped", p.Skipped))
	ask := tasks.Ask(v, "", t, tasks.NoteField("Where the files are from", true))
	page.Blocks = slices.Concat(page.Blocks, []console.Block{facts}, nameTable("Added", p.Added), nameTable("Removed", p.Removed), nameTable("Weakened", p.Weakened))
	if len(p.Weakened) > 0 {
		page.Blocks = append(page.Blocks, console.Paragraph("A weakened entry stays listed, but its main name, an identifier, a date of birth or its type has been replaced or removed. A customer or payment that matched the old entry may no longer produce a hit."))
	}
	page.Blocks = append(page.Blocks, v.Confirm(ask, console.Prefix+listsPath))
	return page
}

func importFacts(v *screening.Version) console.Facts {
	return console.Facts{
		console.F("Effect of a hit", effectWords[v.Effect]), console.F("Entries afterwards", console.Number(v.Entries)),
		console.F("Added", console.Number(v.Added)), console.F("Changed", console.Number(v.Changed)), console.F("Removed", console.Number(v.Removed)),
		console.F("Weakened", console.Number(v.Weakened+v.Narrowed)), console.F("Aliases lost", console.Number(v.LostAliases)),
		console.F("Crypto addresses lost", console.Number(v.LostAddresses)), console.F("SHA-256", console.Mono(v.SHA256)),
	}
}

func nameTable(what string, names []string) []console.Block {
	if len(names) == 0 {
		return nil
	}
	table := console.Table{Columns: []console.Column{console.Main(what + " (first entries only)")}}
	for _, name := range names {
		table.Add(name)
	}
	return []console.Block{table}
}

// checkImport adds what a list loses to the card of its import.
func checkImport(v *console.Visit, w *approval.Wish, _ *fsm.Effects, c *console.Card) {
	t := clerk.TaskIn(w)
	if t.Command != screening.Switch.Name {
		return
	}
	in := clerk.InputOf(&t, screening.Switch)
	next := &in.Version
	before, _ := screening.VersionOf(v.View, next.List, 0)
	c.Facts = append(c.Facts, importFacts(next)...)
	c.Blocks = append(c.Blocks, nameTable("Removed or weakened", strings.FieldsFunc(v.People.Text(t.Seen), func(r rune) bool { return r == '\n' }))...)
	c.Check(true, "This import weakens the sanctions list, so screening may catch less. Before you approve, compare the files with the list that the authority has published", "")
	c.Check(cmp.Or(before.Effect, next.Effect) != next.Effect, "This import changes whether a hit on this list holds payments or only opens a case", "")
	c.Check(in.Older, "The uploaded files are older than the current list", "")
}
