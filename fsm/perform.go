package fsm

import (
	"fmt"

	"coffer/store"
)

// Perform runs another command within this one, as an actor. What it writes belongs
// to this command, and so does its refusal. While it runs, Approver is who acts
// here, if that is somebody else.
func (ctx *Context) Perform(as Actor, command string, payload []byte) (result []byte, err error) {
	h, err := ctx.machine.Handler(command)
	if err != nil {
		return nil, undecodable{unknownCommand{err}} // a newer program has asked for it
	}
	if !h.system && frozen(ctx) {
		return nil, freezeReason(ctx)
	}
	actor, approver := ctx.Actor, ctx.Approver
	defer func() { ctx.Actor, ctx.Approver = actor, approver }()
	switch {
	case as.Kind == Operator: // the id is what they call themselves
		ctx.Approver = store.ID(actor.From)
	case as.ID != actor.ID:
		ctx.Approver = store.ID(actor.ID)
	}
	ctx.Actor = as
	result, err = h.run(ctx, payload)
	return result, ctx.machine.checkRejection(h, err)
}

// Undo takes back all that the command has written so far, and it goes on.
func (ctx *Context) Undo() {
	ctx.Batch.Undo()
	ctx.postponed = nil
	ctx.Version = store.VersionOf(ctx)
}

// unknownCommand is one that only a newer program has.
type unknownCommand struct{ err error }

func (u unknownCommand) Error() string { return fmt.Sprint("perform: ", u.err) }
