package bank

import (
	"context"
	"iter"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

const (
	// shortImport is how long a form waits for its import, so that the next page has the result of a small file.
	shortImport = 2 * time.Second
	stepTimeout = 10 * time.Second
	// maxRuns bounds the results that a node remembers.
	maxRuns = 16
)

func importPath(id clerk.FileID) string { return console.Path("bank-files", id.Tenant, id.SHA256) }

// run is one import on this node.
type run struct {
	done, all int // lines
	hasEnded  bool
	result    bankimport.Result
	err       error
}

// runs are the imports that this node runs or has run. The zero value is ready for use.
type runs struct {
	mu    sync.Mutex
	known map[clerk.FileID]run
}

func (r *runs) of(id clerk.FileID) (run, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	found, known := r.known[id]
	return found, known
}

// begin reports false if the import runs already.
func (r *runs) begin(id clerk.FileID) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if earlier, known := r.known[id]; known && !earlier.hasEnded {
		return false
	}
	for other, earlier := range r.known {
		if earlier.hasEnded && len(r.known) >= maxRuns {
			delete(r.known, other)
		}
	}
	if r.known == nil {
		r.known = map[clerk.FileID]run{}
	}
	r.known[id] = run{}
	return true
}

func (r *runs) update(id clerk.FileID, now run) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.known[id] = now
}

// importApproved starts the import of a file once its task has taken effect.
func (f *files) importApproved(c *console.Console, by fsm.Actor, t *clerk.Task) {
	if t.Command != payment.AllowFile.Name {
		return
	}
	file := clerk.InputOf(t, payment.AllowFile)
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()
	approved, isOpen, err := findImport(ctx, c, clerk.FileID{Tenant: file.Tenant, SHA256: file.SHA256})
	if err == nil && isOpen { // A form that is sent again finds none. After an error, the queue has the import.
		f.start(c, fsm.Actor{Kind: fsm.Operator, ID: by.ID, From: console.FromConsole}, approved)
	}
}

func findImport(ctx context.Context, c *console.Console, id clerk.FileID) (approved clerk.Import, isOpen bool, err error) {
	err = c.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		approved, isOpen = clerk.ImportOf(v, id)
		return nil
	})
	return approved, isOpen, err
}

// start imports a file beside the request, so that it goes on when the browser leaves.
func (f *files) start(c *console.Console, by fsm.Actor, approved clerk.Import) {
	id := approved.ID()
	if !f.runs.begin(id) {
		return
	}
	waiting, ended := context.WithTimeout(context.Background(), shortImport)
	c.Beside(func(ctx context.Context) {
		defer ended()
		result, err := f.importFile(ctx, c, by, &approved)
		f.runs.update(id, run{hasEnded: true, result: result, err: err})
	})
	<-waiting.Done()
}

func (f *files) importFile(ctx context.Context, c *console.Console, by fsm.Actor, approved *clerk.Import) (bankimport.Result, error) {
	request, err := openUpload(ctx, c, &approved.File, approved.Upload)
	if err != nil {
		return bankimport.Result{}, err
	}
	request.Origin = fsm.Origin{Actor: by}
	request.Agreed = true
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	request.Progress = func(done, all int) {
		f.runs.update(approved.ID(), run{done: done, all: all})
		_, isOpen, err := findImport(ctx, c, approved.ID())
		if err == nil && !isOpen { // Somebody has given it up, or another node has finished it.
			stop()
		}
	}
	result, err := importerOf(c).Import(ctx, request)
	if err != nil {
		return result, err
	}
	return result, endImport(ctx, c, by, approved.ID())
}

// operatorCall is the caller of a command that no request of an API stands behind.
type operatorCall struct {
	context.Context
	by fsm.Actor
}

func (o operatorCall) Origin() fsm.Origin {
	return fsm.Origin{Actor: o.by, RequestID: fsm.NewRequestID()}
}
func (operatorCall) Settled(fsm.Outcome) {}

func endImport(ctx context.Context, c *console.Console, by fsm.Actor, id clerk.FileID) error {
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	_, err := clerk.EndImport.Submit(operatorCall{ctx, by}, c.Proposer, id)
	return err
}

func fileOfPath(v *console.Visit) clerk.FileID {
	return clerk.FileID{Tenant: v.Param("tenant"), SHA256: v.Param("sha256")}
}

// showImport answers: how far has the import of this file come?
func (f *files) showImport(v *console.Visit) (console.Content, error) {
	id := fileOfPath(v)
	_, isOpen := clerk.ImportOf(v.View, id)
	here, ranHere := f.runs.of(id)
	next := console.Dotted([]console.HTML{console.Link(console.Path("waiting"), "Waiting for you"), console.Link(bankFilesPath, "Bank files")})
	switch {
	case ranHere && !here.hasEnded:
		progress := console.Progress{Text: console.Number(here.done) + " of " + console.Number(here.all) + " lines", Done: uint64(here.done), Total: uint64(max(here.all, 1))}
		if here.all == 0 {
			progress.Text = "The file is being read."
		}
		return console.Content{Headline: "The file is being imported", Lead: "You can leave this page.", Live: time.Second, Blocks: []console.Block{progress}}, nil
	case ranHere && here.err == nil:
		headline := console.Count(int(here.result.New), "line was", "lines were") + " booked"
		return console.Content{Headline: headline, Lead: next, Blocks: resultBlocks(&here.result, didWords)}, nil
	case !isOpen:
		return console.Content{Headline: "No import of this file is under way", Lead: next}, nil
	}
	page := console.Content{Headline: "The import has not finished", Lead: unfinishedWords, Live: 5 * time.Second}
	if ranHere {
		page.Blocks = append(page.Blocks, refusalNotice(v, here.err))
	}
	page.Blocks = append(page.Blocks, console.Acts(importActs(v, id)))
	return page, nil
}

const unfinishedWords = "The import was interrupted, or is still running on another node. It is safe to continue it, because no statement line is booked twice."

func importActs(v *console.Visit, id clerk.FileID) []console.Ask {
	if !tasks.May(v, payment.AllowFile) {
		return nil
	}
	return []console.Ask{{Button: "Continue import", To: importPath(id)}, {
		Open: "Abandon…", Question: "Lines that the import has already booked stay booked. To book the rest later, upload the file again.", Button: "Abandon the import", To: importPath(id) + "?end=1",
	}}
}

// continueImport goes on with an import that two people have agreed on, or gives it up.
func (f *files) continueImport(v *console.Visit) (api.Responder, error) {
	id := fileOfPath(v)
	var approved clerk.Import
	var isOpen bool
	err := v.Read(func() error {
		approved, isOpen = clerk.ImportOf(v.View, id)
		if !v.Holds(identity.Treasurer) {
			return identity.ErrForbidden
		}
		return nil
	})
	switch {
	case err != nil:
		return nil, err
	case isOpen && v.Param("end") != "":
		return v.Done(bankFilesPath, "<b>Abandoned the import.</b>"), endImport(v.Request.Context(), v.Console(), v.AsOperator(), id)
	case isOpen:
		f.start(v.Console(), v.AsOperator(), approved)
	}
	return console.Redirect(importPath(id)), nil
}

// importQueue is the imports that have not ended.
func importQueue() console.Queue {
	return console.QueueOf[clerk.Import]{
		Kind: "Bank files", Roles: treasurers,
		Rows: func(v *console.Visit) iter.Seq2[store.Cursor, clerk.Import] { return clerk.Imports(v.View) },
		Matter: func(_ *console.Visit, i clerk.Import) console.Matter {
			return console.Matter{ID: fileMatterID("import", i.File.Tenant, i.File.SHA256), Since: i.At}
		},
		Head: func(v *console.Visit, i clerk.Import) console.Card {
			return console.Card{Title: console.Text("Unfinished import for %v", console.BankAccountTitle(v.View, i.File.Tenant)), Asked: console.Text("Approved %v.", v.When(i.At))}
		},
		Fill: func(v *console.Visit, i clerk.Import, c *console.Card) {
			c.Acts = importActs(v, i.ID())
			c.Facts = console.Facts{console.F("File", console.Link(importPath(i.ID()), console.Mono(i.File.SHA256)))}
			c.Note = unfinishedWords
		},
	}
}
