package approval

import "coffer/fsm"

// Void ends the waiting wishes of a tenant that fit, because what they were about has changed. They count as expired.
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

// Expire ends a waiting wish without a decision.
func (w *Wish) Expire(ctx *fsm.Context) {
	w.Status = Expired
	w.DecidedAt = ctx.Now
	w.end(ctx)
}
