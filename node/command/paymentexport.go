package command

import (
	"context"
	"errors"
	"os"

	"coffer/fsm/money"
	"coffer/http/admin"
	"coffer/http/service/bank/bankfile"
	"coffer/node/command/operator"
	"coffer/node/exit"
	"coffer/store/visible"
)

type paymentExportCommand struct {
	Format   string `name:"format" enum:"csv,pacs.008,pain.001,pain.001.001.09,pain.001.001.03,nacha" default:"csv" placeholder:"NAME" help:"File format: csv (default); pain.001, which an account holder sends to a bank (ISO 20022, version 001.09), or the older pain.001.001.03; nacha, for ACH in the US; or pacs.008, which banks send each other (version 001.08)."`
	Batch    uint64 `name:"batch" nonzero:"" placeholder:"N" help:"Write this earlier batch again, byte for byte, instead of a new one."`
	Currency string `name:"currency" placeholder:"CODE" help:"Export only payouts in this currency. By default, pain.001 uses the currency of the oldest payout, and the other formats include all currencies."`
	Date     string `name:"date" placeholder:"YYYY-MM-DD" help:"Day on which the bank is to pay. By default today in UTC, or the next business day. For nacha it is the next banking day in New York, and a day on which banks are closed moves to the next banking day. Banks treat a NACHA file that is dated today as same-day."`
	Trial    bool   `name:"trial" help:"Write a pain.001 or NACHA file for your bank's test, with the real headers but no payout. It changes nothing."`

	ForRecords bool `name:"for-records" help:"With --batch: write a copy that you will not send, even if the bank has answered for one of its payouts or one is stopped."`
}

func (paymentExportCommand) Help() string {
	return `CSV and pacs.008 files mix all payouts, except that pacs.008 leaves instant payouts out. A pain.001 file has one currency and one kind
of payout, so repeat the export while it says that other payouts remain. The kinds are:

  SEPA          euros between two IBANs of the SEPA area, up to
                999,999,999.99
  SEPA Instant  such a payout with the speed instant; it is dated today
                on any day, unless --date names a later one
  abroad        any other transfer to another country, and a transfer in
                a foreign currency from the SEPA area
  domestic      any other transfer to an account; dollars within the US
                ask for ACH, not for a wire
  card, kaspi   AEVION's methods; ask whether your bank takes them

Each bank account of a ledger has files of its own. Without --bank-account, the command exports the payouts of main, and says where
else payouts are waiting. Once main is retired, it takes the only bank account in use.

Texts are transliterated for SEPA and abroad, and SEPA cuts names at 70 characters. Outside SEPA you bear all charges, unless both banks
are in the European Economic Area. A national account number needs a BIC or a bank code. Abroad, a bank code is enough only where Coffer
knows the country's clearing system. An account in Switzerland or Liechtenstein cannot use pain.001.001.03, and a payout to a QR-IBAN
needs a QR reference. An order with the speed instant is refused with the status 400 unless it is a SEPA payout. Use version
001.09 for a payout from a German bank to Switzerland, because the German banks' schema of pain.001.001.03 has no element for the town.

A trial file has no id or trace number that a real file will have. As NACHA, it has one prenote to your own account, which moves no
money, and yesterday as its creation date, so that it takes none of today's file ID modifiers. As pain.001, it pays one cent from your
account to that same account, in euros in the SEPA area, in dollars in the US, or in --currency. If the bank executes that transfer,
dismiss its two statement lines.

With --batch, the file stays the same until a payee's data is erased. You may choose another format, but a batch cannot become a NACHA
file later. The command is refused if the bank has answered for a payout of the batch, if a payout has been stopped, or until the
payees are screened against new sanctions lists. Give the bank only one file of each batch. A batch that was written again can no longer be requeued.`
}

// Run writes a payout file to standard output. It first reports the payouts that a new batch has left out, because
// writing the file may fail.
func (e *paymentExportCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	if e.Batch != 0 && e.Currency+e.Date != "" {
		return exit.Usage{Err: errors.New("--batch writes an earlier batch again unchanged, so it takes neither --currency nor --date")}
	}
	if e.ForRecords && e.Batch == 0 {
		return exit.Usage{Err: errors.New("--for-records needs --batch, because the payouts of a new batch count as sent")}
	}
	choose := bank.toExport
	if e.Batch != 0 { // Each bank account has a batch of that number.
		choose = bank.one
	}
	tenant, err := choose()
	if err != nil {
		return err
	}
	if e.Trial {
		return e.runTrial(ctx, p, tenant)
	}
	number, write := e.Batch, p.operator().RewriteBatch
	if number == 0 {
		write = p.operator().ExportPayouts
		made, err := p.operator().NewBatch(ctx, string(tenant), e.Format, e.Currency, e.Date)
		if err != nil {
			return err
		}
		number = made.Number
		for _, unfit := range made.Unfit {
			visible.Eprintln("left out:", unfit)
		}
		if made.Left > len(made.Unfit) {
			visible.Eprintf("%d other payouts are not exported yet: export again for those of another currency or kind\n", made.Left-len(made.Unfit))
		}
		if made.Warning != "" {
			visible.Eprintln("warning:", made.Warning)
		}
	}
	if e.ForRecords {
		write = p.operator().CopyBatch
	}
	b, err := write(ctx, string(tenant), e.Format, number, os.Stdout)
	if err == nil {
		visible.Eprintf("batch %d: %d payouts\n", b.Number, b.Count)
	}
	if b.Warning != "" {
		visible.Eprintln("warning:", b.Warning)
	}
	return err
}

// runTrial writes a trial file to standard output, and says what the bank would do with it.
func (e *paymentExportCommand) runTrial(ctx context.Context, p *paymentCommand, ledger ledgerName) error {
	content := "a transfer of the smallest amount from your account to itself"
	switch {
	case e.Batch != 0:
		return exit.Usage{Err: errors.New("a trial file belongs to no batch, so give either --trial or --batch")}
	case e.Format == bankfile.NACHA:
		content = "a prenote to your own account"
	case !bankfile.IsPain(e.Format):
		return exit.Usage{Err: errors.New("--trial needs --format pain.001, pain.001.001.03 or nacha")}
	}
	if err := p.operator().ExportTrial(ctx, string(ledger), e.Format, e.Currency, e.Date, os.Stdout); err != nil {
		return err
	}
	visible.Eprintf("trial file: it has no payout, only %s\n", content)
	return nil
}

type paymentLeftOutCommand struct{}

// Run prints a line for each payout that an export has left out.
func (paymentLeftOutCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	return bank.each(isAny, func(tenant ledgerName) error {
		return p.operator().ShowLeftOut(ctx, string(tenant), os.Stdout)
	})
}

type paymentAddressCommand struct {
	ID      string `arg:"" help:"Id of the payout, as coffer payment left-out shows it."`
	Address string `arg:"" help:"The payee's address, as street;building number;postcode;town;country. The first three parts may be empty."`
}

// Run sets the payee's address. The confirmation names the payout but omits the address, which is personal data.
func (a *paymentAddressCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	in := map[string]string{"id": a.ID, "address": a.Address}
	_, err := operator.Post[admin.LeftOutPayout](ctx, p.operator(), bank.tenant().in("/admin/v1/payouts/address"), in)
	return sayUnless(err, "addressed: %s\n", a.ID)
}

type paymentFailCommand struct {
	ID string `arg:"" help:"Id of the payout, as coffer payment left-out shows it."`
}

// Run fails the payout, and prints the amount that is returned to the payer.
func (f *paymentFailCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	failed, err := p.operator().FailLeftOut(ctx, string(bank.tenant()), f.ID)
	if err != nil {
		return err
	}
	visible.Printf("failed: %s, %s %s\n", failed.ID, money.Format(failed.Amount, failed.Currency), failed.Currency)
	return nil
}
