package bank

import (
	"iter"

	"coffer/fsm/clerk"
	"coffer/fsm/payment"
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

func subjectOf(file *link.File) string { return payment.FileSubject(file.Tenant, string(file.SHA256)) }

func heldFileID(file *link.File) store.ID {
	return fileMatterID("file", file.Tenant, string(file.SHA256))
}

// fileMatterID identifies a file in the queue. One file may wait for several bank accounts of a ledger.
func fileMatterID(kind, tenant, sha256 string) store.ID {
	id := kind + "-" + sha256
	if name := payment.BankAccountOf(tenant); name != payment.MainAccount {
		id += "-" + name
	}
	return store.ID(id)
}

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
				Title: console.Text("%v file %v of %v", console.Words(file.Status), v.People.Text(file.Name), console.BankAccountTitle(v.View, file.Tenant)), Asked: "The bank connection downloaded this file, but did not import it. Nothing in it is booked.",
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
		acts = append(acts, tasks.Ask(v, "Accept…", clerk.TaskOf("", link.Accept, named), tasks.NoteField("How it was checked", true)))
	}
	return append(acts, tasks.Ask(v, "Dismiss…", clerk.TaskOf("", link.Dismiss, named), tasks.NoteField("Reason", false)))
}

func fillHeldFile(v *console.Visit, file *link.File, c *console.Card) {
	c.Facts = append(c.Facts, console.F("File", v.People.Text(file.Name)), console.F("SHA-256", console.Mono(file.SHA256)))
	if file.Status == link.Refused {
		c.Check(true, console.Plain(v.People.Text(file.Reason)), "")
		return
	}
	c.Facts = append(c.Facts, console.F("Preview at download", v.People.Text(file.Preview)))
	c.Blocks = append(c.Blocks, planBlocks(v, file.Tenant, string(file.SHA256), file.Plan, 0, cardRows)...)
	c.Check(true, "Coffer cannot verify that this file comes from the bank. Before you accept it, compare its lines with your online banking", "")
}
