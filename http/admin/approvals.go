package admin

import (
	"errors"
	"net/http"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/audit/archive"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/audit/seal"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/product/aevion/risk"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

var approvalCodes = api.Codes{
	fsm.ErrSecondOperator.Code: {Status: http.StatusConflict, Message: "Nothing has changed yet, because a second person must approve this: within a day another operator has to run coffer approval approve"},
	fsm.ErrUnknownOperator.Code: {Status: http.StatusForbidden, Message: "Dual control needs to know which operator you are, but the operating system does not identify you. " +
		"Log in to this machine under your own account, then use sudo; a direct login as root, a container or a borrowed account identifies no person. " +
		"If the node's systemd unit has ProtectProc, or /proc is mounted with hidepid, use sudo -u with the node's user."},
	identity.ErrSecondPerson.Code: {Status: http.StatusForbidden, Message: "You made this request, so another operator must approve or reject it. " +
		"In an emergency without a second operator, run coffer approval alone ID. That command raises an alarm, and lets you approve the request an hour later."},
	approval.ErrNotFound.Code:   {Message: "There is no approval request with this id. To see the pending requests, run coffer approval list."},
	approval.ErrDecided.Code:    {Message: "The request is no longer pending approval: it was decided, it expired after a day, or its screening case has changed. If you still need it, run the original command again."},
	approval.ErrNeverAlone.Code: {Status: http.StatusForbidden, Message: "You cannot approve this request alone, because it would switch off dual control, or clear the alarm that an operator is acting alone. Ask another operator to approve it."},
	approval.ErrStale.Code:      {Message: "Nothing was done, because the data that the request affects has changed since it was made. To see the changes, run coffer approval show ID. To request approval again, run coffer approval renew ID."},
	approval.ErrNotStale.Code:   {Message: "The request needs no renewal, because nothing has changed since it was made. Approve, reject or withdraw it."},
	approval.ErrNotAuthor.Code:  {Message: "Only the operator who made a request can withdraw it. To reject it instead, run coffer approval reject ID."},
	errNoReason.Code:            {Status: http.StatusUnprocessableEntity, Message: "Acting alone needs a reason for the audit log. Set COFFER_REASON='your reason', and run the command again."},
}

// errNoReason wants words from whoever acts alone.
var errNoReason = fsm.Reject(fsm.Invalid, "reason_required")

func (a *area) approvalRoutes() []api.Route {
	auth := api.Require(operator)
	decisions := approval.RejectDanger.Rejects
	acts := changeRejections.And(errSaltMissing).And(modules.GuardedRejections()...)
	return []api.Route{
		api.Get("/approvals", a.approvals, api.Spec{Summary: "Dangerous acts that wait for a second operator", Auth: auth}),
		api.Post("/approvals/approve", a.approve, api.Spec{
			Summary: "Let an act of another operator happen", Auth: auth, Rejections: decisions.And(approval.ErrStale),
			Acts: acts, Words: wordsFor(acts),
		}),
		api.Post("/approvals/reject", a.decider(approval.RejectDanger), api.Spec{Summary: "End the wish of another operator", Auth: auth, Rejections: decisions}),
		api.Get("/approvals/{id}", a.showApproval, api.Spec{Summary: "One request, with each line of its bank file", Auth: auth, Rejections: fsm.Rejections{approval.ErrNotFound}}),
		api.Post("/approvals/withdraw", a.decider(approval.WithdrawWish), api.Spec{
			Summary: "End one's own request", Auth: auth, Rejections: approval.WithdrawWish.Rejects,
		}),
		api.Post("/approvals/renew", a.decider(approval.RenewWish), api.Spec{
			Summary: "Ask anew for a stale request", Auth: auth, Rejections: approval.RenewWish.Rejects, Acts: acts, Words: wordsFor(acts),
		}),
		api.Post("/approvals/alone", a.alone, api.Spec{
			Summary: "Raise an alarm, and decide alone an hour later", Auth: auth, Rejections: approval.PrepareAlone.Rejects.And(errNoReason),
		}),
	}
}

// Approval is a dangerous act that somebody has asked for.
type Approval struct {
	ID        store.ID        `json:"id"`
	Status    approval.Status `json:"status"`
	Act       string          `json:"act"`
	AskedBy   string          `json:"askedBy" doc:"Account and machine"`
	Reason    string          `json:"reason,omitempty"`
	ExpiresAt api.Time        `json:"expiresAt"`
	AloneFrom api.Time        `json:"aloneFrom,omitzero" doc:"When who has asked may decide as well"`
	Link      string          `json:"link,omitempty" doc:"What was asked for, if it is a link"`

	Ending  approval.Ending `json:"ending,omitempty" doc:"Why it has expired early: withdrawn or stale"`
	Effects []string        `json:"effects,omitempty" doc:"What its approval does, in words that may change between releases"`
	Changed []string        `json:"changed,omitempty" doc:"What has changed since the request"`
}

// Approvals lists what waits, newest first.
type Approvals struct {
	Approvals []Approval `json:"approvals"`
}

func (a *area) approvals(c *api.Call, _ api.Empty) (Approvals, error) {
	out := Approvals{Approvals: []Approval{}}
	err := c.Read(func(v *store.View) error {
		for _, w := range approval.In(v, "", approval.Waiting, nil) {
			shown, err := a.approvalOf(v, w)
			if err != nil {
				return err
			}
			a.addCard(c, v, &w, &shown, listedFileRows)
			out.Approvals = append(out.Approvals, shown)
		}
		return nil
	})
	return out, err
}

func (a *area) approvalOf(v *store.View, w approval.Wish) (Approval, error) {
	people := a.Personal.In(v)
	act, err := a.describeAct(v, people, w.Act)
	return Approval{
		ID: w.ID, Status: w.Status, Act: act, AskedBy: w.From, Reason: people.Text(w.Act.Request),
		ExpiresAt: api.Time(w.ExpiresAt), AloneFrom: api.Time(w.AloneFrom), Ending: w.Ending,
	}, err
}

// describeAct says in words what an approval would let happen: who decides has to know. Its cases keep
// the words that releases have answered. Any other command has those of its guard.
func (a *area) describeAct(v *store.View, people *personal.Reader, act approval.Act) (string, error) {
	switch act.Command {
	case settings.UpdateSettings.Name:
		var update settings.Update
		if err := store.Decode(act.Payload, &update); err != nil {
			return "", err
		}
		var words []string
		for _, change := range update.Changes {
			words = append(words, changeOf(v, people, change))
		}
		return strings.Join(words, ", "), nil
	case fsm.AddMembers.Name:
		return describeAddition(approval.InputOf(act, fsm.AddMembers)), nil
	case fsm.CreateToken.Name:
		return describeToken(approval.InputOf(act, fsm.CreateToken)), nil
	case fsm.RemoveMember.Name, fsm.LetVote.Name, fsm.LetDemote.Name:
		verb, nodes, err := memberChange(act)
		return verb + " " + strings.Join(nodes, " "), err
	case identity.GrantRole.Name:
		var change identity.RoleChange
		err := store.Decode(act.Payload, &change)
		return "give the role " + change.Role + " to " + subjectOf(v, people, change.Subject), err
	case identity.Invite.Name:
		change := approval.InputOf(act, identity.Invite)
		return "invite " + subjectOf(v, people, change.Subject) + " as " + change.Role, nil
	case seal.EraseOpenings.Name:
		return describeErasure(approval.InputOf(act, seal.EraseOpenings)), nil
	case payment.ResumeExports.Name:
		return describeResume(approval.InputOf(act, payment.ResumeExports)), nil
	case payment.AllowFile.Name:
		return describeFile(approval.InputOf(act, payment.AllowFile)), nil
	case payment.EndUnmatched.Name:
		return describeDismissal(v, people, approval.InputOf(act, payment.EndUnmatched)), nil
	case book.BeginImport.Name:
		return describeImport(approval.InputOf(act, book.BeginImport)), nil
	case book.Bind.Name:
		return describeBinding(approval.InputOf(act, book.Bind)), nil
	case book.ApprovePayout.Name:
		return describeApproval(v, people, approval.InputOf(act, book.ApprovePayout)), nil
	case payment.DecideRevived.Name:
		return describeRevival(v, approval.InputOf(act, payment.DecideRevived)), nil
	case payment.EnterReference.Name:
		return describeReference(v, approval.InputOf(act, payment.EnterReference)), nil
	case book.AllowKey.Name:
		return describeKey(approval.InputOf(act, book.AllowKey)), nil
	case archive.Permit.Name:
		return describeArchiving(approval.InputOf(act, archive.Permit)), nil
	case screening.Switch.Name:
		return describeSwitch(v, approval.InputOf(act, screening.Switch)), nil
	case screening.Decide.Name:
		return describeDecision(approval.InputOf(act, screening.Decide)), nil
	case screening.SetRules.Name:
		return describeRules(approval.InputOf(act, screening.SetRules)), nil
	case risk.Install.Name:
		return describeInstallation(approval.InputOf(act, risk.Install)), nil
	case risk.Remove.Name:
		return describeRemoval(approval.InputOf(act, risk.Remove)), nil
	case link.Set.Name, link.Start.Name, link.Accept.Name, link.Dismiss.Name, link.Resend.Name:
		return describeLinkAct(v, act), nil
	case seal.RotateSalt.Name:
		return "switch the hash chain to the new HMAC key with the id " + approval.InputOf(act, seal.RotateSalt).ID, nil
	case identity.ResetFactor.Name, identity.VerifyEmail.Name, identity.OfferReset.Name, identity.ResumeUser.Name:
		var subject identity.Subject
		err := store.Decode(act.Payload, &subject)
		verb := map[string]string{
			identity.ResetFactor.Name: "remove the second sign-in factor of ", identity.VerifyEmail.Name: "mark as verified the e-mail address of ",
			identity.OfferReset.Name: "create a password reset link for ", identity.ResumeUser.Name: "end the suspension of ",
		}[act.Command]
		return verb + subjectOf(v, people, subject), err
	case fsm.DisarmAlarm.Name, checkpoint.BeginOrigin.Name, checkpoint.RotateKeys.Name:
		input, err := a.Describe(act.Command, act.Payload)
		return act.Command + " " + string(input), err
	}
	words, _ := auditReader(v, people).Request(&approval.Wish{Act: act})
	return words, nil
}

func changeOf(v *store.View, people *personal.Reader, c settings.Change) string {
	after := "its default"
	if shown := c.Shown; !c.Reset && shown != "" {
		after = people.Text(shown)
	} else if !c.Reset {
		after = `"` + c.Text + `"`
	}
	why := ""
	if s, known := settings.Find(c.Name); known && s.DangerIn(v) != "" {
		why = " (" + s.DangerIn(v) + ")"
	}
	return "set " + c.Name + " to " + after + why
}

func subjectOf(v *store.View, people *personal.Reader, s identity.Subject) string {
	u, _ := identity.Get(v, s.Tenant, s.User)
	return people.Text(u.Address) + " (" + string(s.User) + " of " + s.Tenant + ")"
}

// decision names an approval.
type decision struct {
	ID store.ID `json:"id" validate:"required,max=100"`
}

func (a *area) approve(c *api.Call, in decision) (out Approval, err error) {
	var w approval.Wish
	var waits bool
	err = c.Read(func(v *store.View) (err error) {
		known := false
		if w, known = approval.Get(v, "", in.ID); !known {
			return approval.ErrNotFound
		}
		waits = w.Status == approval.Waiting && w.ExpiresAt > v.Applied().Time
		if verb, _, _ := memberChange(w.Act); verb != "" && waits && w.Binds(v) { // Repeating a stale act would ask anew.
			if review := w.Review(v, store.TimeOf(c.Time()), a.Services.Preview); review.IsStale() {
				return approval.ErrStale
			}
		}
		out, err = a.approvalOf(v, w)
		return err
	})
	if err != nil {
		return out, err
	}
	out.Status = approval.Approved
	if verb, nodes, err := memberChange(w.Act); verb != "" && waits {
		if err == nil {
			_, err = a.change(verb)(c, MemberChange{Nodes: nodes})
		}
		if errors.Is(err, fsm.ErrSecondOperator) {
			err = identity.ErrSecondPerson
		}
		return out, err
	}
	if w.Act.Command == seal.RotateSalt.Name && waits { // members may have changed since it was asked for
		if err := a.allHaveSalt(c, approval.InputOf(w.Act, seal.RotateSalt).ID); err != nil {
			return out, err
		}
	}
	if _, err = approval.ApproveDanger.Submit(c, a.Proposer, approval.Decide{ID: in.ID}); err != nil {
		return out, err
	}
	out.Link, err = a.linkFor(c, w.Act)
	return out, err
}

// memberChange is the change of the membership that an act is for, if it is. Whoever
// approves it asks for the same: the leader looks after the quorum, and the log finds that
// two operators want it.
func memberChange(act approval.Act) (verb string, nodes []string, err error) {
	switch act.Command {
	case fsm.RemoveMember.Name:
		var removal fsm.Removal
		err = store.Decode(act.Payload, &removal)
		return "remove", []string{removal.Node}, err
	case fsm.LetVote.Name:
		var voters fsm.Voters
		err = store.Decode(act.Payload, &voters)
		return "promote", voters.Nodes, err
	case fsm.LetDemote.Name:
		return "demote", approval.InputOf(act, fsm.LetDemote).Nodes, nil
	}
	return "", nil, nil
}

// decider is the handler that submits a command about a wish, and shows the wish that results.
func (a *area) decider(command fsm.Command[approval.Decide, approval.Wish]) func(*api.Call, decision) (Approval, error) {
	return func(c *api.Call, in decision) (Approval, error) {
		w, err := command.Submit(c, a.Proposer, approval.Decide{ID: in.ID})
		if err != nil {
			return Approval{}, err
		}
		return a.approval(c, w)
	}
}

func (a *area) alone(c *api.Call, in decision) (Approval, error) {
	if c.Header(headerReason) == "" {
		return Approval{}, errNoReason
	}
	w, err := approval.PrepareAlone.Submit(c, a.Proposer, approval.Decide{ID: in.ID})
	if err != nil {
		return Approval{}, err
	}
	return a.approval(c, w)
}

// approval shows a wish as its command has left it.
func (a *area) approval(c *api.Call, w approval.Wish) (out Approval, err error) {
	err = c.Read(func(v *store.View) (err error) {
		out, err = a.approvalOf(v, w)
		return err
	})
	return out, err
}
