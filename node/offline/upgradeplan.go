package offline

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/http/admin"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/keystore"
	"coffer/store"
	"coffer/store/visible"
)

// ExplainUpgrade tells the operator who has restored or recovered a directory what its first start does about an upgrade,
// and what then needs attention. It prints nothing for data of the newest version. Without the cluster's data keys, which
// may be nil, it leaves the lists to the node's log.
func ExplainUpgrade(out io.Writer, dir string, keys *secret.DataKeys) error {
	id, err := datadir.ReadIdentity(dir)
	if err != nil {
		return err
	}
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return err
	}
	d := datadir.DataDir{Path: dir}
	db, err := store.Inspect(store.Options{Path: d.File(datadir.StateFile), Schema: schema, Stamp: id.Stamp()})
	if err != nil {
		return err
	}
	e := explanation{width: cmp.Or(display.Width(out), 100)}
	err = e.explain(db, id.Epoch != nil && id.Epoch.Complete, keys)
	if err := errors.Join(err, db.Close()); err != nil {
		return err
	}
	_, err = visible.WriteLines(out, e.text.String())
	return err
}

// explanation is the text of ExplainUpgrade.
type explanation struct {
	text  strings.Builder
	width int
}

func (e *explanation) explain(db *store.DB, isCompleteMove bool, keys *secret.DataKeys) (err error) {
	defer store.CatchArchiveError(&err)
	v := db.Latest()
	defer v.Close()
	version := store.VersionOf(v)
	if version == fsm.NewestVersion {
		return nil
	}
	age := "The data is that of release " + fsm.ReleaseOf(version) + ". "
	if isCompleteMove {
		e.sayAfterMove(age, version)
		return nil
	}
	e.say(age + "At its first start, the node finalizes the upgrade to release " + fsm.ReleaseOf(fsm.NewestVersion) +
		" by itself, so that it takes every precaution of a restore. From then on, the older release cannot start on this directory.")
	if keys == nil || keystore.MissingDataKey(v, keys) != "" {
		e.say("The node's log then lists the safety checks that are switched on, and what needs attention.")
		return nil
	}
	people, err := personal.New(personal.Options{Given: keys, Reader: latestReader{db}})
	if err != nil {
		return err
	}
	plan := admin.PlanUpgrade(v, people)
	var checks, notices []string
	for _, check := range plan.Checks {
		checks = append(checks, check.Text)
	}
	for _, notice := range slices.Concat(plan.Obstacles, plan.Attention) {
		notices = append(notices, notice.Text)
	}
	e.list("These safety checks are then switched on:", checks)
	e.list("This then needs attention:", notices)
	return nil
}

func (e *explanation) sayAfterMove(age string, version uint32) {
	next := "Nothing was lost, so the upgrade is left to you: start the node, and then run coffer cluster finalize-upgrade."
	if version < fsm.OldestServed {
		next += " The node serves nothing until then."
	}
	e.say(age + next)
}

func (e *explanation) say(text string) { e.text.WriteString(display.Wrap(text, e.width, 0, 0)) }

func (e *explanation) list(heading string, items []string) {
	if len(items) > 0 {
		e.say(heading)
	}
	for _, item := range items {
		e.text.WriteString(display.Wrap("- "+item, e.width, 2, 4))
	}
}
