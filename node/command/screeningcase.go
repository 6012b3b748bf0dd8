package command

import (
	"context"
	"os"

	"coffer/fsm/screening"
	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/store/visible"
)

type caseCommand struct {
	List   caseListCommand   `cmd:"" help:"List cases, newest first."`
	Show   caseShowCommand   `cmd:"" help:"Show a case. Each hit shows the checked name next to the entry of the sanctions list."`
	Decide caseDecideCommand `cmd:"" help:"Decide a case. Give your reason in the variable COFFER_REASON. In production another operator has to approve."`
	Filed  caseFiledCommand  `cmd:"" help:"Record that you have filed the report on a case with the authority."`
}

type caseListCommand struct {
	jsonLines
	Status  string `placeholder:"STATUS" help:"Only cases that are open, cleared, blocked, rejected, released or reported."`
	Unfiled bool   `help:"Only cases whose report is not filed yet, oldest first."`
}

// Help says what the JSON of a case has.
func (caseListCommand) Help() string {
	return `With --json, each case has its hits, the versions of the lists, and its decisions. Officers appear by their ids there.
The case's page in the console shows their names.`
}

func (c *caseListCommand) Run(ctx context.Context, s *screeningCommand) error {
	if !c.JSON {
		return s.operator().ShowCases(ctx, c.Status, c.Unfiled, os.Stdout)
	}
	return s.operator().EachCase(ctx, c.Status, c.Unfiled, func(each *admin.Case) error { return operator.PrintLine(os.Stdout, each) })
}

// oneCase holds the argument and the flag shared by the commands that work on one screening case.
type oneCase struct {
	jsonLines
	ID string `arg:"" help:"Id of the case, as coffer screening case list shows it."`
}

func (o *oneCase) print(c admin.Case, err error) error {
	switch {
	case err != nil:
		return err
	case o.JSON:
		return operator.PrintLine(os.Stdout, c)
	}
	return operator.PrintCase(os.Stdout, &c)
}

type caseShowCommand struct{ oneCase }

// Help says which facts a case has.
func (caseShowCommand) Help() string {
	return `The facts about the customer or payment are read from the current records, as far as its API has them:

  - For a customer or a party: all names, the date of birth, addresses, document numbers and the status of the identity
    check. A party also has its accounts with their balances.
  - For a payout: its amount, status and texts, and the payee's name, date of birth, address, account or crypto address,
    bank and document.
  - For a credit or a crypto deposit: its amount, status and text, and the names, account and identifiers that the bank
    has stated, or the sender's address.
  - For a Travel Rule record: its amount and status, and the other side's name, address, account and provider.

If one check has more than 100 hits, the last one that is shown names the others among its reasons.`
}

func (c *caseShowCommand) Run(ctx context.Context, s *screeningCommand) error {
	return c.print(s.operator().Case(ctx, c.ID))
}

type caseDecideCommand struct {
	oneCase
	Decision string `arg:"" enum:"clear,block,reject,release,report" help:"The decision: clear (a false alarm; everything continues), block (keep the customer on hold, or freeze the payment), reject (refuse the payment and return its money), release (end a block) or report (end a case that holds no money with a report to the authority)."`
	Revision int64  `nonzero:"" placeholder:"N" help:"The revision of the case that you reviewed, as coffer screening case show prints it. The decision is refused if something was added since."`
}

// Help says how far and how long a decision holds.
func (caseDecideCommand) Help() string {
	return `The decision clear holds for this entry of the list together with this customer, or with this name and account
number. It lapses after a year, or when a name, date of birth or identifier changes on either side.

The decisions release and report cover only this payment or customer, for a year, and only while the listed entry stays
as it is. For release, name the licence or the delisting in your reason.

A rejected credit goes back as a payout to its payer.`
}

func (c *caseDecideCommand) Run(ctx context.Context, s *screeningCommand) error {
	return c.print(s.operator().DecideCase(ctx, c.ID, admin.CaseDecision{Decision: screening.Verdict(c.Decision), Revision: c.Revision}))
}

type caseFiledCommand struct {
	oneCase
	Reference string `arg:"" help:"The authority's number for the report. It cannot be changed afterwards."`
}

func (c *caseFiledCommand) Run(ctx context.Context, s *screeningCommand) error {
	return c.print(s.operator().FileReport(ctx, c.ID, c.Reference))
}

type rulesCommand struct {
	Set rulesSetCommand `cmd:"" help:"Replace all monitoring rules with those in a JSON file. They apply to payments from now on. An empty array switches monitoring off."`
}

// rulesFile holds the argument and the flag shared by the commands that read a file of monitoring rules.
type rulesFile struct {
	jsonLines
	File string `arg:"" type:"existingfile" help:"File with a JSON array of rules. The kinds of rule are large (one large payment), structuring (many just below an amount), pass_through (money that comes in and leaves again), fan (many payers or payees) and dormant (a payment after a long pause)."`
}

// Help lists the fields of each rule, and what counts as a payment.
func (rulesFile) Help() string {
	return `Each rule is a JSON object with the field rule, and the fields that its kind needs. An amount is in minor units.

  large         currency, amount
  structuring   currency, amount, count, hours
  pass_through  currency, amount, hours
  fan           count, hours
  dormant       currency, amount, days

The rules fan and structuring raise another alert at each multiple of count. An alert names its latest 20 transactions.
Money that enters and leaves a ledger's account in one transaction counts as two payments.

A back-test reads the archive too, and assigns past payments to the parties that their accounts have today. It shows
example alerts only with --json, and never shows the alert too_many_entries_to_check.`
}

type rulesSetCommand struct{ rulesFile }

func (c *rulesSetCommand) Run(ctx context.Context, s *screeningCommand) error {
	rules, err := operator.ReadRules(c.File)
	if err != nil {
		return err
	}
	set, err := operator.Post[admin.Monitoring](ctx, s.operator(), "/admin/v1/screening/rules", rules)
	switch {
	case err != nil:
		return err
	case c.JSON:
		return operator.PrintLine(os.Stdout, set)
	}
	visible.Printf("version %d of the rules is in force; rules: %d\n", set.Version, len(set.Rules))
	return nil
}

type backtestCommand struct {
	rulesFile
	From string `placeholder:"DATE" help:"First day of booking, such as 2026-01-01. Default: the beginning."`
	To   string `placeholder:"DATE" help:"Last day of booking. Default: today."`
}

func (c *backtestCommand) Run(ctx context.Context, s *screeningCommand) error {
	rules, err := operator.ReadRules(c.File)
	if err != nil {
		return err
	}
	done, err := s.operator().Backtest(ctx, admin.Backtest{Rules: rules, From: c.From, To: c.To})
	if err != nil {
		return err
	}
	if !c.JSON {
		return operator.PrintBacktest(os.Stdout, done.Results)
	}
	for _, result := range done.Results {
		if err := operator.PrintLine(os.Stdout, result); err != nil {
			return err
		}
	}
	return nil
}
