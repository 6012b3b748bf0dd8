package approval

import (
	"bytes"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// Operators sleep less than offices: what they want is soon approved, or stale.
const (
	OperatorLifetime = store.Day  // how long a wish of an operator waits
	AlonePause       = store.Hour // see PrepareAlone
)

// secondOperator keeps a dangerous act as a wish and refuses it, unless another operator
// has asked for the very same: then two want it. A stale wish is replaced by the new one.
func secondOperator(ctx *fsm.Context, act fsm.Danger) error {
	strict := act.Strict && settings.Mode.Of(ctx) != settings.Development
	if !settings.DualControl.Of(ctx) && !strict {
		return nil
	}
	if act.OfMembers && legacyChangesMembersAlone(ctx) {
		return nil
	}
	ctx.Announce(act.Command, act.Payload)
	who := fsm.Actor{Kind: fsm.Operator, From: ctx.Actor.From}
	w := WishOf(who, Act{Kind: "operator", Request: ctx.Reason, Command: act.Command, Payload: act.Payload}, ctx.Now)
	var effects fsm.Effects
	if act.Unchecked || !LegacyLacksCards(ctx) {
		var err error
		effects, err = w.try(ctx)
		if err != nil {
			return err
		}
	}
	if w.AskedBy == "" {
		return fsm.ErrUnknownOperator
	}
	earlier, asked := Wanted(ctx, act, ctx.Now)
	switch {
	case asked && earlier.Binds(ctx) && earlier.isStale(ctx, effects):
		earlier.Ending = Stale
		earlier.Expire(ctx)
	case asked && earlier.apart(ctx) == nil:
		earlier.attribute(ctx)
		decided(ctx, earlier, Approved, "")
		return nil
	case asked:
		return earlier.Refusal()
	}
	w.ID = ctx.NewID("apr")
	w.begin(ctx, effects)
	return fsm.Declined(w.Refusal())
}

// Wanted finds the wish of an operator for an act, if one waits at a time.
func Wanted(r store.Reader, act fsm.Danger, now store.Time) (Wish, bool) {
	for _, w := range In(r, "", Waiting, nil) {
		if w.Act.Command == act.Command && bytes.Equal(w.Act.Payload, act.Payload) && w.ExpiresAt > now {
			return w, true
		}
	}
	return Wish{}, false
}

// Refusal names the wish to whoever has asked for its act.
func (w *Wish) Refusal() *fsm.Rejection {
	return fsm.ErrSecondOperator.With(fsm.Text("approvalId", string(w.ID)))
}

// apart refuses the operator who has asked, until an emergency lets them decide.
func (w *Wish) apart(ctx *fsm.Context) error {
	switch person := ctx.Actor.Person(); {
	case person == "":
		return fsm.ErrUnknownOperator
	case w.Tenant != "" && settings.Mode.Of(ctx) == settings.Development && !settings.FourEyes.Of(ctx):
		return nil // a developer plays both
	case w.IsOfEmployee() && w.MayBeAuthor(ctx, store.ID(person)):
		return identity.ErrSecondPerson
	case identity.SamePerson(ctx, store.ID(person), w.AskedBy) && (w.AloneFrom == 0 || ctx.Now < w.AloneFrom):
		return identity.ErrSecondPerson
	}
	return nil
}

// decidedByOperator keeps what became of a wish, and puts it on the record under both names.
func decidedByOperator(ctx *fsm.Context, w Wish) Wish {
	w.DecidedBy = store.ID(ctx.Actor.Person())
	w.end(ctx)
	row := fsm.AuditRecord{Actor: w.recordedAsker(), Reason: w.Act.Request, Command: w.Act.Command, Input: w.Act.Payload, Second: ctx.Actor.From}
	if w.Status == Rejected {
		row.Refused = "approval_rejected"
	}
	fsm.Record(ctx, row)
	return w
}

// ApproveDanger and RejectDanger are ApproveWish and RejectWish for operators. They work
// while writes are frozen, since they mend that; acts that do not work then go on waiting.
var (
	ApproveDanger = fsm.Command[Decide, Wish]{
		Name: "approval.approve_danger/1", Rejects: ApproveWish.Rejects, Performs: true, Configures: true, System: true,
		Words: fsm.Words{Title: "Approval", Act: "approve request {ID}", Group: "other"},
	}
	RejectDanger = fsm.Command[Decide, Wish]{
		Name: "approval.reject_danger/1", Rejects: RejectWish.Rejects, System: true,
		Words: fsm.Words{Title: "Rejection", Act: "reject request {ID}", Group: "other"},
	}
)

// ErrNeverAlone refuses what would end dual control, or its alarm, in silence.
var ErrNeverAlone = fsm.Reject(fsm.Forbidden, "never_alone")

// PrepareAlone is for emergencies in which there is no second operator. It raises an alarm
// at once; an hour later, unless somebody has rejected the wish, who has asked may approve it.
var PrepareAlone = fsm.Command[Decide, Wish]{
	Name: "approval.prepare_alone/1", System: true, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNotFound, ErrDecided, ErrNeverAlone},
	Words: fsm.Words{
		Title: "Announcement of an approval without a second operator",
		Act:   "announce that they will approve their own request {ID}",
		Group: "other",
	},
}

func prepareAlone(ctx *fsm.Context, c Decide) (Wish, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Wish{}, fsm.ErrNotPermitted
	}
	w, err := open(ctx, c.ID)
	switch {
	case err != nil:
		return Wish{}, err
	case w.Act.endsControl(), w.IsOfEmployee():
		return Wish{}, ErrNeverAlone
	case w.AloneFrom != 0:
		return w, nil
	}
	w.AloneFrom = ctx.Now.Add(AlonePause)
	wishes.Put(ctx, w)
	fsm.Raise(ctx, fsm.Alarm{
		Kind: fsm.ActsAlone, Node: string(w.ID),
		Reason: w.From + " wants to do alone what needs two operators, from " + w.AloneFrom.String() + " on: see coffer approval list",
	})
	return w, nil
}

// endsControl tells that an act switches dual control, or ends the alarm about who acts alone.
func (a *Act) endsControl() bool {
	for _, change := range InputOf(*a, settings.UpdateSettings).Changes {
		if change.Name == settings.DualControl.Name {
			return true
		}
	}
	return a.Command == fsm.DisarmAlarm.Name
}
