package admin

import (
	"encoding/base64"
	"fmt"
	"net/http"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/payment/link"
	"coffer/http/api"
	"coffer/http/service/bank/banklink"
	"coffer/store"
)

var (
	errLinkDown     = fsm.Reject(fsm.Conflict, "link_down")
	errLinkNotReady = fsm.Reject(fsm.Conflict, "link_not_ready")
	errUnknownBatch = fsm.Reject(fsm.Conflict, "unknown_batch")
)

var linkCodes = api.Codes{
	link.ErrNoLink.Code:     {Message: "This ledger has no bank connection. Choose another ledger with --ledger NAME, or see coffer payment link set --help."},
	link.ErrInvalid.Code:    {Status: http.StatusUnprocessableEntity, Message: "The bank connection was not changed:"},
	link.ErrStopped.Code:    {Message: "The bank connection is stopped. To start it, run coffer payment link start."},
	link.ErrChanged.Code:    {Message: "The bank connection has changed since this request was made. Run coffer payment link status, and then repeat the original command."},
	link.ErrBatchState.Code: {Message: "The payout batch was not changed:"},
	link.ErrNotHeld.Code:    {Message: "The bank connection holds no file with this SHA-256. To see the held files, run coffer payment link status."},
	link.ErrNotWaiting.Code: {Message: "The bank connection has no held or refused file with this SHA-256. To see its files, run coffer payment link status."},
	errLinkDown.Code:        {Message: "The bank connection has failed to"},
	errLinkNotReady.Code:    {Message: "This node cannot use the bank connection:"},
	errUnreadableCopy.Code:  {Status: http.StatusUnprocessableEntity, Message: "The file cannot be read:"},
	errUnknownBatch.Code:    {Message: "The bank may have received payout batches that the ledger has no record of. Make sure that no other cluster is sending payouts. Then, to record each of these payout files as sent, run coffer payment resume FILE."},
}

func (a *area) linkRoutes() []api.Route {
	spec := func(summary string, rejections fsm.Rejections) api.Spec {
		return api.Spec{Summary: summary, Auth: api.Require(operator), Rejections: rejections.And(holderRejections...).And(link.ErrNoLink)}
	}
	set := spec("Replace all values of the link to a bank", link.Set.Rejects.And(errLinkNotReady))
	set.BodyLimit = 4 * link.MaxBankKey
	return []api.Route{
		api.Get("/link", a.linkStatus, spec("The state of the link to a bank, its batches and its files", nil)),
		api.Post("/link/set", a.setLink, set),
		api.Post("/link/start", a.startLink, spec("Let the leader send and fetch", link.Start.Rejects.And(errLinkNotReady, errUnknownBatch))),
		api.Post("/link/stop", a.stopLink, spec("Send and fetch no more", link.Stop.Rejects)),
		api.Post("/link/run", a.runLink, spec("Ask the leader to send and fetch now", link.Run.Rejects)),
		api.Get("/link/run", a.linkRun, spec("Whether the leader has done that", fsm.Rejections{link.ErrStopped, errLinkDown})),
		api.Post("/link/accept", a.acceptFile, spec("Allow the import of a file that is held", link.Accept.Rejects)),
		api.Post("/link/dismiss", a.dismissFile, spec("End the wait of a file that is held or refused", link.Dismiss.Rejects)),
		a.openCopyRoute(),
		api.Post("/link/resend", a.resendBatch, spec("Send a batch once more", link.Resend.Rejects)),
	}
}

// readLink calls read with a view of the state and the tenant's bank link. It returns link.ErrNoLink if the tenant has no link.
func (t *tenantOf) readLink(c *api.Call, read func(*store.View, *link.Link) error) error {
	return c.Read(func(v *store.View) error {
		if err := t.checkBank(v); err != nil {
			return err
		}
		l, known := link.Of(v, t.Tenant)
		if !known {
			return link.ErrNoLink
		}
		return read(v, &l)
	})
}

// LinkStatus is the status of a bank link, in the form in which people read it.
type LinkStatus = banklink.Status

// LinkListed is how many of the latest batches and imports a LinkStatus lists.
const LinkListed = store.MaxLimit

func (a *area) linkStatus(c *api.Call, in tenantOf) (out LinkStatus, err error) {
	err = in.readLink(c, func(v *store.View, l *link.Link) error {
		out = banklink.StatusOf(v, a.Personal.In(v), l, LinkListed)
		return nil
	})
	return out, err
}

// LinkValues is the configuration of a bank link, as an operator enters it.
type LinkValues = banklink.Values

// NewLink is the complete configuration of a bank link, including the bank's key. It replaces any earlier configuration.
type NewLink struct {
	LinkValues
	BankKey string `json:"bankKey,omitempty" doc:"The bank's public OpenPGP key in base64"`
	Replace bool   `json:"replace,omitzero" doc:"Values that the connection has now may return to their defaults"`
}

type setLinkRequest struct {
	tenantOf
	NewLink
}

// LinkChanged is the response to a request that changes, starts or stops a bank link.
type LinkChanged struct {
	Revision uint64 `json:"revision"`
}

func (a *area) setLink(c *api.Call, in setLinkRequest) (LinkChanged, error) {
	if err := c.Read(in.checkBank); err != nil {
		return LinkChanged{}, err
	}
	bankKey, err := base64.StdEncoding.DecodeString(in.BankKey)
	if err != nil {
		return LinkChanged{}, api.Invalid("bankKey", "must be base64")
	}
	config, err := in.Config(in.Tenant, bankKey)
	if err != nil {
		return LinkChanged{}, err
	}
	if a.Link.DirOf(in.Tenant) == "" {
		return LinkChanged{}, errLinkNotReady.With(fsm.Text("reason", banklink.DirVariable+" is not set"))
	}
	err = c.Read(func(v *store.View) error {
		if l, exists := link.Of(v, in.Tenant); exists && !in.Replace {
			if dropped := banklink.DroppedFlags(&l.Config, &config); len(dropped) > 0 {
				return link.Invalid("%s", droppedFlagsReason(dropped, "coffer payment link status"))
			}
		}
		return banklink.CheckFormat(v, &config)
	})
	if err != nil {
		return LinkChanged{}, err
	}
	if err := a.Link.CheckApart(&config); err != nil {
		return LinkChanged{}, err
	}
	l, err := link.Set.Submit(c, a.Proposer, config)
	return LinkChanged{l.Revision}, err
}

// droppedFlagsReason is the refusal of a command that replaces all values and lacks some of the present ones.
func droppedFlagsReason(flags []string, showing string) string {
	return "the command would reset " + english.WordSeries(flags, "and") + ". Repeat the present values, which " + showing +
		" shows, or add --replace if you mean to reset them"
}

// describeLinkAct says in words what a second operator is asked to approve.
func describeLinkAct(v *store.View, act approval.Act) string {
	switch act.Command {
	case link.Set.Name:
		config := approval.InputOf(act, link.Set)
		return fmt.Sprintf("configure the bank connection of %s with %s", config.Tenant, banklink.Flags(&config))
	case link.Start.Name:
		l, _ := link.Of(v, approval.InputOf(act, link.Start).Tenant)
		return fmt.Sprintf("start the bank connection of %s, which then sends payouts and fetches statements, with %s", l.Config.Tenant, banklink.Flags(&l.Config))
	case link.Accept.Name:
		file := approval.InputOf(act, link.Accept)
		return fmt.Sprintf("let the bank connection of %s import the held file with the SHA-256 %s", file.Tenant, file.Hash)
	case link.Dismiss.Name:
		file := approval.InputOf(act, link.Dismiss)
		return fmt.Sprintf("dismiss the bank file of %s with the SHA-256 %s, so that nothing in it is booked", file.Tenant, file.Hash)
	}
	batch := approval.InputOf(act, link.Resend)
	return fmt.Sprintf("send payout batch %d of %s to the bank again; if the bank already has it, it may be paid twice", batch.Number, batch.Tenant)
}
