package command

import (
	"context"
	"os"
	"strings"
	"time"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/store/visible"
)

type paymentLinkCommand struct {
	Set     linkSetCommand     `cmd:"" help:"Configure the bank connection, replacing all of its settings. A new connection stays stopped until you start it."`
	Start   linkStartCommand   `cmd:"" help:"Start sending payout files at each cut-off time, and fetching statements."`
	Stop    linkStopCommand    `cmd:"" help:"Stop sending payout files and fetching statements."`
	Now     linkRunCommand     `cmd:"" name:"run" help:"Send payouts and fetch the bank's files now, and wait until that is done. This fails if the connection is stopped (link_stopped), or could not send or fetch (link_down)."`
	Status  linkStatusCommand  `cmd:"" help:"Show the state of the bank connection, its payout batches, and the files fetched from the bank with the notes of each import."`
	Show    linkShowCommand    `cmd:"" aliases:"print,cat" help:"Print a file that the bank connection has sent, fetched or held. Its copies are encrypted."`
	Accept  linkAcceptCommand  `cmd:"" help:"Import a file from the bank that is held for your review."`
	Dismiss linkDismissCommand `cmd:"" help:"Dismiss a held or refused file from the bank without importing it."`
	Resend  linkResendCommand  `cmd:"" help:"Send a payout batch to the bank again, with the same content. First ask the bank whether it has the batch, or it may pay twice. This is refused if one of the batch's payouts has ended or is stopped."`
}

type linkSetCommand struct {
	Send        string         `name:"send" required:"" placeholder:"URL" help:"Folder to which payout files are uploaded: sftp://USER@HOST[:PORT]/PATH or file:///PATH."`
	Fetch       string         `name:"fetch" required:"" placeholder:"URL" help:"Folder from which statements and status reports are fetched."`
	HostKey     string         `name:"host-key" placeholder:"KEY" help:"The SFTP server's public key, as in 'ssh-ed25519 AAAA…'."`
	PGP         string         `name:"pgp" placeholder:"FILE" help:"The bank's public OpenPGP key. Payouts are then signed and encrypted."`
	Trust       string         `name:"trust" placeholder:"WHAT" help:"Which fetched files are imported automatically: signature (those that the bank has signed) or channel (all files, trusting the connection). By default every file is held until you accept it."`
	Every       time.Duration  `name:"every" default:"5m" help:"Time between two fetches."`
	Silence     *time.Duration `name:"silence" placeholder:"DURATION" help:"Raise an alarm if the bank has not confirmed a batch within this time. Default: 4h, or 132h for nacha, where the only confirmation is the debit on the statement."`
	Cutoff      []string       `name:"cutoff" placeholder:"HH:MM[:SS]" help:"Times of day at which payouts are sent. Without any, payouts are sent only by coffer payment link run."`
	Zone        string         `name:"zone" default:"UTC" help:"Time zone of the cut-off times and banking days."`
	Days        []string       `name:"days" default:"mon-fri" help:"Banking days of the week."`
	Closed      []string       `name:"closed" placeholder:"DAY" help:"Bank holidays, on which nothing is sent: dates as YYYY-MM-DD, target for the TARGET calendar, or fed for that of the Federal Reserve."`
	FetchOnly   []string       `name:"fetch-only" placeholder:"GLOB" help:"Fetch only files whose names fit one of these patterns, such as 'camt*.xml'. Case does not matter."`
	Format      string         `name:"format" placeholder:"NAME" help:"Format of the payout files, as for coffer payment export. By default pain.001."`
	InitiatorID string         `name:"initiator-id" placeholder:"ID" help:"The id by which the bank knows you as the sender of a pain.001, such as your customer number. It becomes InitgPty/Id/OrgId/Othr/Id."`
	FileName    string         `name:"file-name" placeholder:"NAME" help:"Name of a payout file at the bank, such as 'PAY_{id}.dat', where {id} is its MsgId. Nothing is added to it, so include .pgp if the bank wants that. By default the MsgId with .xml, .csv or .ach, and with .pgp if the file is encrypted."`
	Upload      string         `name:"upload" placeholder:"HOW" help:"How files are uploaded: rename (default) uses a hidden name and then renames the file; direct uses the final name at once. A direct upload that breaks off is not repeated, and raises an alarm."`
	Replace     bool           `name:"replace" help:"Let the values that you leave out return to their defaults. Without this flag, the command is refused if it would drop one, such as --pgp."`
}

func (linkSetCommand) Help() string {
	return `Both folders must exist, and each ledger needs a folder of its own for --fetch. A batch keeps the format and the initiator id with which
it was made. The format nacha needs coffer payment ach first.

Each bank account of a ledger has a connection of its own. A connection also imports what its files say about the ledger's other
accounts at the same bank, which are those with the same BIC or routing number. Without --bank-account, the commands start, stop, run and
status work on all of the ledger's connections.

The command refuses an OpenPGP key of the bank that has expired or is too weak: DSA, ElGamal, or RSA below 2048 bits. The alarm expiring
rises 30 days before the bank's key or your own expires. A key without usage flags serves for both signing and encryption. The RSA key
of an SFTP server must sign with SHA-2.

A payout's day of execution is the next day that --days and --closed allow, and for euros one on which TARGET is open. Cut-off times that
pass during an outage cause one sending afterwards, but those that pass while the connection is stopped cause none. When the clocks
change, a cut-off time in the skipped hour comes an hour later, and one in the repeated hour counts once.`
}

// Run configures the link and prints the result, so that the operator can check the fingerprint of the bank's key.
func (s *linkSetCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	tenant, err := bank.one()
	if err != nil {
		return err
	}
	values := admin.LinkValues{
		Send: s.Send, Fetch: s.Fetch, HostKey: s.HostKey, Trust: s.Trust, Every: s.Every.String(),
		Cutoff: strings.Join(s.Cutoff, ","), Zone: s.Zone, Days: strings.Join(s.Days, ","), Closed: strings.Join(s.Closed, ","),
		FetchOnly: strings.Join(s.FetchOnly, ","), Format: s.Format, InitiatorID: s.InitiatorID, FileName: s.FileName, Upload: s.Upload,
	}
	if s.Silence != nil {
		values.Silence = s.Silence.String()
	}
	if err := p.operator().SetLink(ctx, string(tenant), admin.NewLink{LinkValues: values, Replace: s.Replace}, s.PGP); err != nil {
		return err
	}
	status, err := p.operator().LinkStatus(ctx, string(tenant))
	return sayUnless(err, "state: %s\nset: %s\n", status.State, status.Flags)
}

// sayUnless prints a result if there is no error.
func sayUnless(err error, format string, values ...any) error {
	if err == nil {
		visible.Printf(format, values...)
	}
	return err
}

type linkStartCommand struct{}

func (linkStartCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	return bank.each(isLinked, func(tenant ledgerName) error {
		return sayUnless(p.operator().StartLink(ctx, string(tenant)), "state: running\n")
	})
}

type linkStopCommand struct{}

func (linkStopCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	return bank.each(isLinked, func(tenant ledgerName) error {
		_, err := operator.Post[admin.LinkChanged](ctx, p.operator(), tenant.in("/admin/v1/link/stop"), struct{}{})
		return sayUnless(err, "state: stopped\n")
	})
}

type linkRunCommand struct{}

func (linkRunCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	return bank.each(isLinked, func(tenant ledgerName) error { return runLink(ctx, p, tenant) })
}

func runLink(ctx context.Context, p *paymentCommand, tenant ledgerName) error {
	if err := p.operator().RunLink(ctx, string(tenant)); err != nil {
		return err
	}
	visible.Println("sent and fetched")
	status, _ := p.operator().LinkStatus(ctx, string(tenant)) // The run has succeeded, and an alarm also reports waiting files, so an error is ignored.
	waiting := status.WaitingFiles()
	if waiting > 0 {
		visible.Printf("files held or refused: %d (see coffer payment link status)\n", waiting)
	}
	return nil
}

type linkStatusCommand struct {
	JSON bool `name:"json" help:"Print JSON."`
}

func (s *linkStatusCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	show := func(tenant ledgerName) error { return p.operator().ShowLink(ctx, string(tenant), s.JSON, os.Stdout) }
	if !s.JSON {
		return bank.each(isLinked, show)
	}
	tenant, err := bank.one()
	if err != nil {
		return err
	}
	return show(tenant)
}

type linkAcceptCommand struct {
	SHA256 string `arg:"" name:"sha256" help:"The file's SHA-256, as coffer payment link status shows it."`
}

// Run accepts a held file and waits for its import. The file stays accepted even if the link is stopped or down, so a
// failed wait only prints a notice.
func (a *linkAcceptCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	tenant, err := bank.one()
	if err != nil {
		return err
	}
	run, err := p.operator().AcceptFile(ctx, string(tenant), a.SHA256)
	if err != nil {
		return err
	}
	visible.Println("accepted:", a.SHA256)
	if err := p.operator().AwaitRun(ctx, string(tenant), run); err != nil {
		visible.Eprintln("The file is accepted. It is imported now or at a later fetch; to check, run coffer payment link status.", err)
	}
	return nil
}

type linkDismissCommand struct {
	SHA256 string `arg:"" name:"sha256" help:"The file's SHA-256, as coffer payment link status shows it."`
}

func (d *linkDismissCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	tenant, err := bank.one()
	if err != nil {
		return err
	}
	in := map[string]string{"sha256": d.SHA256}
	_, err = operator.Post[admin.LinkRun](ctx, p.operator(), tenant.in("/admin/v1/link/dismiss"), in)
	return sayUnless(err, "dismissed: %s\n", d.SHA256)
}

type linkResendCommand struct {
	Number uint64 `arg:"" help:"Number of the batch."`
}

func (r *linkResendCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	tenant, err := bank.one()
	if err != nil {
		return err
	}
	status, err := p.operator().Status(ctx)
	if err != nil {
		return err
	}
	err = p.operator().ResendBatch(ctx, string(tenant), r.Number)
	if status.Rehearsal {
		return sayUnless(err, "batch %d is marked to be sent again, but this node is a test restore and sends nothing\n", r.Number)
	}
	return sayUnless(err, "batch %d will be sent again as soon as the bank connection runs\n", r.Number)
}
