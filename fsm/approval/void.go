package approval

import "coffer/fsm"

// Void ends those pending requests of a tenant for which fits returns true. A domain calls it when the object of those
// requests has changed. They get the status Expired.
func Void(ctx *fsm.Context, tenant string, fits func(*Wish) bool) {
	var void []Wish
	for _, w := range In(ctx, tenant, Waiting, nil) {
		if fits(&w) {
			void = append(void, w)
		}
	}
	for _, w := range void {
		w.Expire(ctx)
	}
}

// Expire ends a pending request without a decision.
func (w *Wish) Expire(ctx *fsm.Context) {
	w.Status = Expired
	w.DecidedAt = ctx.Now
	w.end(ctx)
}
