package admin

import (
	"fmt"
	"strings"

	"coffer/fsm"
	"coffer/fsm/payment/link"
	"coffer/http/api"
	"coffer/http/service/bank/banklink"
	"coffer/store"
)

// startLink starts a tenant's bank link. It first checks this node's keys, and its copies of the files that were sent. The
// leader, which may be another node, checks its own before each step.
func (a *area) startLink(c *api.Call, in tenantOf) (LinkChanged, error) {
	var config link.Config
	var starting link.Starting
	var paused error
	err := in.readLink(c, func(v *store.View, l *link.Link) error {
		config = l.Config
		starting = link.Starting{Tenant: in.Tenant, Revision: l.Revision, Epoch: link.Epoch(v)}
		paused = checkPause(v, in.Tenant)
		return nil
	})
	if err != nil {
		return LinkChanged{}, err
	}
	starting.Lost, err = a.lostBatches(c, &config)
	if err != nil {
		return LinkChanged{}, err
	}
	if paused != nil {
		return LinkChanged{}, paused
	}
	l, err := link.Start.Submit(c, a.Proposer, starting)
	return LinkChanged{l.Revision}, err
}

// lostBatches checks that this node can operate the link, and returns the batches that the link must take over: those that a
// restore lost and coffer payment resume has entered again. It returns errUnknownBatch if the node has a copy of a sent file
// whose batch the state does not know.
func (a *area) lostBatches(c *api.Call, config *link.Config) ([]link.Lost, error) {
	if err := a.Link.Check(c, config); err != nil {
		return nil, errLinkNotReady.With(fsm.Text("reason", err.Error()))
	}
	return a.surveyCopies(c, config.Tenant)
}

// checkCopies rejects a manual export if the link's copies of sent files show a batch that the state lacks, because the export
// would pay that batch's payouts again. It skips the check while exports are paused, since the pause rejects the export with an
// error of its own.
func (a *area) checkCopies(c *api.Call, tenant string) error {
	var isLinked, isPaused bool
	err := c.Read(func(v *store.View) error {
		_, isLinked = link.Of(v, tenant)
		isPaused = checkPause(v, tenant) != nil
		return nil
	})
	if err != nil || isPaused || a.Link.DirOf(tenant) == "" {
		return err
	}
	if isLinked {
		_, err = a.surveyCopies(c, tenant)
		return err
	}
	unknown, err := a.Link.UnknownAtOtherBanks(c, a.Personal.Reader, tenant)
	if err != nil {
		return errLinkNotReady.With(fsm.Text("reason", err.Error()))
	}
	return refuseUnknown(unknown)
}

func (a *area) surveyCopies(c *api.Call, tenant string) ([]link.Lost, error) {
	survey, err := a.Link.Survey(c, a.Personal.Reader, tenant)
	if err != nil {
		return nil, errLinkNotReady.With(fsm.Text("reason", err.Error()))
	}
	return survey.Lost, refuseUnknown(survey.Unknown)
}

// refuseUnknown returns nil for an empty list.
func refuseUnknown(copies []banklink.Copy) error {
	const maxNamed = 20
	if len(copies) == 0 {
		return nil
	}
	var names []string
	for _, unknown := range copies[:min(len(copies), maxNamed)] {
		names = append(names, unknown.Name)
	}
	return errUnknownBatch.With(fsm.Text("reason", fmt.Sprintf("the bank connection's folder of sent files, sent/, has %q (%d in all)", names, len(copies))))
}

func (a *area) stopLink(c *api.Call, in tenantOf) (LinkChanged, error) {
	if err := c.Read(in.checkBank); err != nil {
		return LinkChanged{}, err
	}
	l, err := link.Stop.Submit(c, a.Proposer, link.Named{Tenant: in.Tenant})
	return LinkChanged{l.Revision}, err
}

// LinkRun holds the numbers of the attempts to send and to fetch that an operator has asked for. The client passes them to GET
// /link/run to follow their progress. Zero means that no attempt was asked for.
type LinkRun struct {
	Send  uint64 `json:"send"`
	Fetch uint64 `json:"fetch"`
}

func (a *area) runLink(c *api.Call, in tenantOf) (LinkRun, error) {
	if err := c.Read(in.checkBank); err != nil {
		return LinkRun{}, err
	}
	l, err := link.Run.Submit(c, a.Proposer, link.Named{Tenant: in.Tenant})
	return LinkRun{Send: l.Sending.Asked, Fetch: l.Fetching.Asked}, err
}

type linkRunRequest struct {
	tenantOf
	Send  int64 `query:"send" validate:"min=0"`
	Fetch int64 `query:"fetch" validate:"min=0"`
}

// LinkProgress reports whether the attempts of a LinkRun have succeeded yet.
type LinkProgress struct {
	Done bool `json:"done"`
}

func (a *area) linkRun(c *api.Call, in linkRunRequest) (out LinkProgress, err error) {
	err = in.readLink(c, func(v *store.View, l *link.Link) error {
		if !l.Running(v) {
			return l.Stopped(v)
		}
		out.Done = l.Sending.Answered >= uint64(in.Send) && l.Fetching.Answered >= uint64(in.Fetch)
		var faults []string
		if in.Send > 0 && l.Sending.AnswerFault != "" {
			faults = append(faults, "send: "+a.Personal.In(v).Text(l.Sending.AnswerFault))
		}
		if in.Fetch > 0 && l.Fetching.AnswerFault != "" {
			faults = append(faults, "fetch: "+a.Personal.In(v).Text(l.Fetching.AnswerFault))
		}
		if out.Done && len(faults) > 0 {
			return errLinkDown.With(fsm.Text("reason", strings.Join(faults, "; and to ")))
		}
		return nil
	})
	return out, err
}

type acceptRequest struct {
	tenantOf
	SHA256 string `json:"sha256" validate:"required,len=64,hexadecimal"`
}

func (a *area) acceptFile(c *api.Call, in acceptRequest) (LinkRun, error) {
	return a.decideOnFile(c, in, link.Accept)
}

func (a *area) dismissFile(c *api.Call, in acceptRequest) (LinkRun, error) {
	return a.decideOnFile(c, in, link.Dismiss)
}

func (a *area) decideOnFile(c *api.Call, in acceptRequest, decision fsm.Command[link.Acceptance, link.Link]) (LinkRun, error) {
	if err := c.Read(in.checkBank); err != nil {
		return LinkRun{}, err
	}
	l, err := decision.Submit(c, a.Proposer, link.Acceptance{Tenant: in.Tenant, Hash: link.Hash(strings.ToLower(in.SHA256))})
	return LinkRun{Fetch: l.Fetching.Asked}, err
}

type resendRequest struct {
	tenantOf
	Number int64 `json:"number" validate:"min=1"`
}

func (a *area) resendBatch(c *api.Call, in resendRequest) (Batch, error) {
	resending := link.Resending{Tenant: in.Tenant, Number: uint64(in.Number)}
	err := in.readLink(c, func(v *store.View, _ *link.Link) error {
		if banklink.IsRestoring(v) {
			return link.ErrChanged
		}
		b, _ := link.BatchOf(v, in.Tenant, resending.Number)
		resending.Resends = b.Resends
		resending.Epoch = link.Epoch(v)
		return nil
	})
	if err != nil {
		return Batch{}, err
	}
	b, err := link.Resend.Submit(c, a.Proposer, resending)
	return Batch{Number: b.Number, Count: b.Count}, err
}

// recheckMadeBatch runs banklink.Checker.Recheck on a batch that the link has made but not yet sent. An operator is about to
// download its file and send it by hand, so the batch must pass the same check as if the link sent it.
func (a *area) recheckMadeBatch(c *api.Call, tenant string, number uint64) error {
	var b link.Batch
	err := c.Read(func(v *store.View) error {
		b, _ = link.BatchOf(v, tenant, number)
		return nil
	})
	if err != nil || b.Status != link.Made {
		return err
	}
	_, err = banklink.Checker{Reader: a.Personal.Reader, Proposer: a.Proposer, Actor: c.Actor()}.Recheck(c, b)
	return err
}

// takeFromLink makes sure that the link does not send a batch whose file an operator is about to download. It returns a warning
// that tells the operator whether the bank may have the batch already. The warning is empty if the batch is not one of the
// link's.
func (a *area) takeFromLink(c *api.Call, b link.Batch, epoch uint32) (warning string, err error) {
	numbered := link.Numbered{Tenant: b.Tenant, Number: b.Number}
	switch {
	case b.Status == link.Made || b.Status == link.Sending:
		written := b.Count
		b, err = link.WriteOut.Submit(c.Aside(), a.Proposer, numbered)
		if err == nil && b.Count != written {
			err = link.ErrBatchState.With(fsm.Text("reason", "payouts were removed from it in the meantime; export the batch again with --batch"))
		}
	case b.Number != 0 && !b.WrittenOut:
		_, err = link.NoteCopy.Submit(c.Aside(), a.Proposer, numbered)
	}
	switch {
	case err != nil || b.Number == 0:
		return "", err
	case b.Status == link.Exported && b.Resends == 0 && b.Epoch == epoch:
		return "The bank connection made this batch, but will not send it now that you have exported it. Send the file to the bank yourself.", nil
	}
	return "The bank connection has sent this batch, or may have. Ask the bank before you send it again.", nil
}
