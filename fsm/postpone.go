package fsm

import "errors"

// Finishing is fired after the handler of a command that has called Postpone, with all items in their order. It is not fired
// if the command's writes are discarded. A listener must not reject.
var Finishing = NewHook[[]any]("system.finishing")

// Postpone keeps an item for the listeners of Finishing. It lets a domain write one chain entry for a whole command, after all
// of the command's postings. Undo drops the items.
func (ctx *Context) Postpone(item any) { ctx.postponed = append(ctx.postponed, item) }

// finish fires Finishing after a handler that has returned err. It returns the error of the command.
func (ctx *Context) finish(err error) error {
	if len(ctx.postponed) == 0 || err != nil && !errors.As(err, new(declined)) {
		return err
	}
	if failure := Finishing.Fire(ctx, ctx.postponed); failure != nil {
		return failure
	}
	return err
}
