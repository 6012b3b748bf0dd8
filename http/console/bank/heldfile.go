package bank

import (
	"iter"

	"coffer/fsm/clerk"
	"coffer/fsm/payment/link"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

// waitingFiles lists the held and refused files of a bank account that a person can decide. One that was not read has no hash to name it by.
func waitingFiles(r store.Reader, tenant string) (waiting []link.File) {
	for _, file := range link.Waiting(r, tenant) {
		if file.SHA256 != "" && link.StatusOf(r, tenant, file.SHA256) != link.Accepted {
			file.Tenant = tenant
			waiting = append(waiting, file)
		}
	}
	return waiting
}

func subjectOf(file *link.File) string { return clerk.FileSubject(file.Tenant, string(file.SHA256)) }

func heldFileID(file *link.File) store.ID { return store.ID("file-" + string(file.SHA256)) }

// heldFileQueue is the files that a link has fetched, and does not import by itself.
func (f *files) heldFileQueue() console.Queue {
	return console.QueueOf[link.File]{
		Kind: "Bank files", Roles: treasurers, Rows: allWaitingFiles,
		Matter: func(v *console.Visit, file link.File) console.Matter {
			if !tasks.May(v, link.Accept) || tasks.IsAsked(v, subjectOf(&file)) {
				return console.Matter{}
			}
			l, _ := link.Of(v.View, file.Tenant) // A file has no time, and has waited at most since the start of its link.
			return console.Matter{ID: heldFileID(&file), Since: max(l.StartedAt, 1)}
		},
		Head: func(v *console.Visit, file link.File) console.Card {
			return console.Card{
				Title: console.Text("%v file %v of %v", console.Words(file.Status), v.People.Text(file.Name), file.Tenant), Asked: "The link has fetched it. Nothing in it is booked.",
			}
		},
		Fill: func(v *console.Visit, file link.File, c *console.Card) {
			c.Acts = f.heldFileActs(v, &file)
			fillHeldFile(v, &file, c)
		},
	}
}

func allWaitingFiles(v *console.Visit) iter.Seq2[store.Cursor, link.File] {
	return func(yield func(store.Cursor, link.File) bool) {
		for _, l := range link.All(v.View) {
			for _, file := range waitingFiles(v.View, l.Config.Tenant) {
				if !yield(nil, file) {
					return
				}
			}
		}
	}
}

func (f *files) heldFileActs(v *console.Visit, file *link.File) (acts []console.Ask) {
	named := link.Acceptance{Tenant: file.Tenant, Hash: file.SHA256}
	if file.Status == link.Held {
		acts = append(acts, f.desk.Ask(v, "Accept…", clerk.TaskOf("", link.Accept, named), tasks.NoteField("How it was checked", true)))
	}
	return append(acts, f.desk.Ask(v, "Dismiss…", clerk.TaskOf("", link.Dismiss, named), tasks.NoteField("Reason", false)))
}

func fillHeldFile(v *console.Visit, file *link.File, c *console.Card) {
	c.Facts = append(c.Facts, console.F("File", v.People.Text(file.Name)), console.F("SHA-256", console.Mono(file.SHA256)))
	if file.Status == link.Refused {
		c.Check(true, console.Plain(v.People.Text(file.Reason)), "")
		return
	}
	c.Facts = append(c.Facts, console.F("When it was fetched", v.People.Text(file.Preview)))
	c.Check(true, "Nothing proves that the bank has written it. Compare its sums with what the bank itself shows you", "")
}

func describeHeldFile(v *console.Visit, t *clerk.Task) tasks.Description {
	named := clerk.HeldFileOf(t)
	words := tasks.Description{
		Title: "Accepting a bank file for " + named.Tenant, Button: "Accept the file", Done: "Accepted the file",
		Effect: "The link imports it with its next fetch. Its credits become money that can be spent.",
	}
	if t.Command == link.Dismiss.Name {
		words = tasks.Description{
			Title: "Dismissing a bank file for " + named.Tenant, Button: "Dismiss the file", Done: "Dismissed the file", Grave: true,
			Effect: "Nothing in it is booked, and the link removes it from the bank’s folder.",
		}
	}
	words.Fill = func(c *console.Card) {
		for _, file := range waitingFiles(v.View, named.Tenant) {
			if file.SHA256 == named.Hash {
				fillHeldFile(v, &file, c)
			}
		}
	}
	return words
}

func describeStop(_ *console.Visit, t *clerk.Task) tasks.Description {
	return tasks.Description{
		Title: "Stopping the link of " + clerk.InputOf(t, link.Stop).Tenant, Button: "Stop the link", Done: "Stopped the link", Grave: true,
		Effect: "It sends and fetches nothing more, but a batch that is being sent may still leave. Only operators start it again.",
	}
}
