// Package admin is what operators ask a running node for. It is served on a
// Unix socket in the data directory: whoever may open it is an operator.
package admin

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/banklink"
	"coffer/http/service/books"
	"coffer/http/service/books/changes"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// Deps is what the area needs from the node.
type Deps struct {
	Proposer fsm.Proposer
	Status   func() Status
	Cluster  Cluster
	Personal *personal.Keys
	Screener *screener.Screener
	Tokens   *secret.Tokens // hashes the keys of ledgers as the public API does
	// Canonical returns the value of a setting in the form that counts, or why it is
	// none. Hide makes a change to such a value fit for the log.
	Canonical func(s *settings.Setting, text string) (string, error)
	Hide      func(ctx context.Context, p *personal.Keys, c settings.Change) (settings.Change, error)
	// Configuration returns the settings that this node applies at its start.
	Configuration func(ctx context.Context) (settings.Configuration, error)
	// AuditKeys returns the public halves of this node's log key and snapshot key.
	AuditKeys func() (checkpoint.Keys, error)
	// NewestSalt is the id of the last salt that this node was given.
	NewestSalt string
	// ResetLink is where a user chooses a new password.
	ResetLink func(ctx context.Context, s identity.Subject) (string, error)
	// InvitationLink is where somebody who was invited chooses a password and a second factor.
	InvitationLink func(ctx context.Context, s identity.Subject) (string, error)
	// Overview tells what only the node knows for coffer status.
	Overview func(ctx context.Context) NodeOverview
	// Examine asks the members what speaks against "All is well", and what they add to the checklist.
	Examine func(ctx context.Context, members []Member) ([]Finding, []Todo)
	// KeyNeeds asks the members and the offsite store what still needs a retired data key.
	KeyNeeds func(ctx context.Context) (KeyNeeds, error)
	// User names the user behind a connection as the system knows them; may be nil.
	User func(ctx context.Context) string
	// Describe shows the input of a command as JSON.
	Describe func(command string, input []byte) ([]byte, error)
	Export   api.Exporter
	Archiver Archiver
	Link     banklink.Machine
	Logger   *slog.Logger
	// Services has Proposer, Reader, Watch and Stopping, for reports and for calls that wait.
	Services api.Services
}

// Status is a picture of the node and its part in the cluster.
type Status struct {
	NodeID    string   `json:"nodeId"`
	ClusterID string   `json:"clusterId"`
	LedgerID  string   `json:"ledgerId"`
	Version   string   `json:"version"`
	Release   string   `json:"release" doc:"Number of the release that this node runs, such as 0.5"`
	Mode      string   `json:"mode"`
	State     string   `json:"state" doc:"Follower, Candidate, Leader or Shutdown"`
	Leader    string   `json:"leader"`
	Term      uint64   `json:"term"`
	Commit    uint64   `json:"commitIndex"`
	Applied   uint64   `json:"appliedIndex"`
	Flushed   uint64   `json:"flushedIndex"`
	LogFirst  uint64   `json:"logFirst"`
	LogLast   uint64   `json:"logLast"`
	LogBytes  int64    `json:"logBytes"`
	Reasons   []string `json:"notReady" doc:"Why the node is not ready; empty when it is"`

	MachineVersion       uint32   `json:"machineVersion" doc:"State-machine version in force"`
	NewestMachineVersion uint32   `json:"newestMachineVersion" doc:"Newest version that the program of this node can run"`
	Filling              []string `json:"fillingIndexes,omitempty" doc:"New indexes that still lack older rows"`

	Rehearsal bool `json:"rehearsal,omitzero" doc:"The node was restored with --rehearsal, and calls nobody"`
}

// area answers /admin/v1.
type area struct{ Deps }

// Operator is the scheme of the socket.
const operator = "operatorSocket"

// Surface is the admin API as a surface of its own.
func Surface(deps Deps) api.Surface {
	a := &area{deps}
	return api.Surface{
		Name:    "admin",
		Schemes: []api.Scheme{{Name: operator, Identify: deps.Identify, Description: "Access to the admin socket."}},
		Areas: []api.Area{{
			Name: "admin", Prefix: "/admin/v1", Tag: "Admin", StrictFields: true, LaxQuery: true, NoKeys: true,
			Envelope: api.ProblemDetails{}, ProblemMedia: api.ProblemDetailsMedia,
			Codes: codes(), Rejections: fsm.Rejections{fsm.ErrNoVote, fsm.ErrSecondOperator, fsm.ErrUnknownOperator},
			Routes: append(slices.Concat(a.clusterRoutes(), a.tokenRoutes(), a.userRoutes(), a.keyRoutes(), a.importRoutes(), a.sealRoutes(), a.signerRoutes(), a.witnessRoutes(), a.exportRoutes(), a.payoutRoutes(), a.approvalRoutes(), a.reportRoutes(), a.ledgerRoutes(), a.bookRoutes(), a.archiveRoutes(), a.screeningRoutes(), a.linkRoutes(), a.riskRoutes()),
				a.overviewRoute(), ledgerChoiceRoute(), a.auditRoute(), a.auditLinesRoute(), a.snapshotRoute(),
				api.Get("/status", a.status, api.Spec{Summary: "This node and its part in the cluster", Auth: api.Require(operator), Read: fsm.Stale}),
				api.Get("/settings", a.list, api.Spec{Summary: "All settings with default and origin", Auth: api.Require(operator)}),
				api.Post("/settings", a.update, api.Spec{
					Summary: "Change settings, all or none", Auth: api.Require(operator), Rejections: settings.UpdateSettings.Rejects,
				}),
			),
		}},
	}
}

func codes() api.Codes {
	all := api.Codes{
		"unknown_setting":      {Status: http.StatusNotFound, Message: "There is no such setting. To see all names, run coffer settings list."},
		"invalid_setting":      {Status: http.StatusUnprocessableEntity, Message: "The value is not valid for this setting."},
		"invalid_operator":     {Status: http.StatusBadRequest, Message: "The operator's name or the reason (COFFER_REASON) cannot be recorded in the audit log."},
		fsm.ErrNoVote.Code:     {Status: http.StatusForbidden, Message: "This node is not a voting node, so it cannot change the cluster. Run the command on a voting node."},
		api.ErrUnsigned.Code:   {Status: http.StatusConflict, Message: "The audit export cannot be signed at the moment:"},
		api.CodeOutcomeUnknown: {Message: "The outcome is unknown: the command may have been carried out. Check its effect before you run it again."},
		"not_permitted":        {Status: http.StatusForbidden, Message: "Only operators may do this."},
	}
	maps.Copy(all, clusterCodes)
	maps.Copy(all, finalizeCodes)
	maps.Copy(all, sealCodes)
	maps.Copy(all, userCodes)
	maps.Copy(all, signerCodes)
	maps.Copy(all, witnessCodes)
	maps.Copy(all, exportCodes)
	maps.Copy(all, payoutCodes)
	maps.Copy(all, bankAccountCodes)
	maps.Copy(all, importCodes)
	maps.Copy(all, approvalCodes)
	maps.Copy(all, ledgerCodes)
	maps.Copy(all, books.OperatorCodes())
	maps.Copy(all, changes.Codes)
	maps.Copy(all, archiveCodes)
	maps.Copy(all, screeningCodes)
	maps.Copy(all, linkCodes)
	maps.Copy(all, riskCodes)
	return all
}

func (a *area) status(*api.Call, api.Empty) (Status, error) { return a.Deps.Status(), nil }

// Setting is a setting as it stands.
type Setting struct {
	Name    string   `json:"name"`
	Value   string   `json:"value"`
	Default string   `json:"default"`
	Origin  string   `json:"origin" doc:"default, or who set it"`
	SetAt   api.Time `json:"setAt"`
	Doc     string   `json:"doc"`
	Danger  string   `json:"danger,omitempty" doc:"Why dual control guards it"`
	Alias   string   `json:"alias,omitempty" doc:"A neutral name that is accepted too"`
	Unused  bool     `json:"unused,omitempty" doc:"Only an API that is switched off reads it and nobody has set it"`
}

// Settings is the answer of the list.
type Settings struct {
	Settings []Setting `json:"settings"`
}

func (a *area) list(c *api.Call, _ api.Empty) (out Settings, err error) {
	err = c.Read(func(v *store.View) error {
		mode, people := settings.Mode.Of(v), a.Personal.In(v)
		for _, s := range settings.List(v) {
			value := s.Text // may look encrypted, and is not
			if s.Shown != "" {
				value = people.Text(s.Shown)
			}
			out.Settings = append(out.Settings, Setting{
				Name: s.Setting.Name, Value: value, Default: s.Setting.DefaultIn(v, mode), Origin: s.Origin,
				SetAt: api.Time(s.At), Doc: s.Setting.Doc, Danger: s.Setting.DangerIn(v),
				Alias: s.Setting.Alias(), Unused: !s.Setting.IsRelevant(v),
			})
		}
		return nil
	})
	return out, err
}

// Update is a change of settings.
type Update struct {
	Changes []Change `json:"changes" validate:"required,min=1,max=100"`
}

// Change is one value, or null for the default.
type Change struct {
	Name  string  `json:"name" validate:"required,max=100"`
	Value *string `json:"value" doc:"null goes back to the default"`
}

// Updated is the answer to a change.
type Updated struct {
	Changed  int64    `json:"changed" doc:"Values that differ from before"`
	Warnings []string `json:"warnings,omitempty" doc:"The changes that the next start of a node undoes"`
}

// hidden is one change as it may enter the log.
func (a *area) hidden(ctx context.Context, wanted Change) (settings.Change, error) {
	given := wanted.Name
	wanted.Name = settings.PresentName(given)
	s, known := settings.Find(wanted.Name)
	if !known { // The command knows more names than these while it must apply the log as the release before did.
		return settings.Change{}, settings.ErrUnknown.With(fsm.Text("name", wanted.Name))
	}
	if wanted.Value == nil {
		return settings.Change{Name: wanted.Name, Reset: true}, nil
	}
	text, err := a.Canonical(s, *wanted.Value)
	if err = cmp.Or(err, s.CheckNew(text)); err != nil {
		return settings.Change{}, settings.ErrInvalid.With(fsm.Text("name", given), fsm.Text("reason", err.Error()))
	}
	return a.Hide(ctx, a.Personal, settings.Change{Name: s.Name, Text: text})
}

func (a *area) update(c *api.Call, in Update) (Updated, error) {
	command := settings.Update{By: c.Actor().ID}
	for _, wanted := range in.Changes {
		change, err := a.hidden(c, wanted)
		if err != nil {
			return Updated{}, err
		}
		command.Changes = append(command.Changes, change)
	}
	if err := c.Read(func(v *store.View) error {
		return cmp.Or(settings.CheckProduction(v, command.Changes...), modules.CheckRates(v, command.Changes), payment.CheckSettings(v, command.Changes))
	}); err != nil {
		return Updated{}, err
	}
	done, err := settings.UpdateSettings.Submit(c, a.Proposer, command)
	if err != nil {
		return Updated{}, err
	}
	return Updated{Changed: done.Count, Warnings: append(a.undoneLater(c, command.Changes), unusableAlertURL(in.Changes)...)}, nil
}
