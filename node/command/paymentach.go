package command

import (
	"context"
	"errors"

	"coffer/fsm/payment"
	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/exit"
	"coffer/store/visible"
)

type paymentACHCommand struct {
	achFlags
	Replace bool `name:"replace" help:"Let the details that you leave out return to their defaults. Without this flag, the command is refused if it would drop one."`
}

// achFlags has the fields of an admin.ACHProfile.
type achFlags struct {
	Routing     string `name:"routing" placeholder:"DIGITS" help:"The routing number of your bank, to which the files go."`
	CompanyID   string `name:"company-id" placeholder:"ID" help:"The company id that your bank has given you."`
	Origin      string `name:"origin" placeholder:"ID" help:"The immediate origin that your bank wants in the file header. By default the company id."`
	Description string `name:"description" placeholder:"TEXT" help:"Up to ten characters that payees read on their statements. By default PAYOUT."`
	Balanced    bool   `name:"balanced" help:"Add an offsetting debit of your account to each batch in the file, if your bank wants balanced files."`

	Destination     string `name:"destination" placeholder:"DIGITS" help:"The immediate destination in the file header, if your bank wants another routing number there. By default that of --routing."`
	DestinationName string `name:"destination-name" placeholder:"TEXT" help:"The immediate destination name, of up to 23 characters. By default blank."`
	OriginName      string `name:"origin-name" placeholder:"TEXT" help:"The immediate origin name, of up to 23 characters. By default the account holder's name."`
	CompanyName     string `name:"company-name" placeholder:"TEXT" help:"Up to 16 characters by which payees know you. By default the account holder's name."`
	Discretionary   string `name:"discretionary-data" placeholder:"TEXT" help:"The company discretionary data, of up to 20 characters, or ' ' to leave it blank. By default the batch number."`
}

func (paymentACHCommand) Help() string {
	return `The command replaces all details, and needs a second operator under dual control. Take the values from your bank's NACHA guide,
and have the bank check a file of coffer payment export --trial. Texts are written in capital letters. The account holder's name is cut
to fit, but a value that you give is refused if it is too long. An origin of nine characters gets a leading space. Wages need
--description PAYROLL.

Two bank accounts at one bank need different company ids. If the bank wants zeros as the company id, they need different discretionary data,
which then names the account.

A payment API has its bank account in a setting, with the bank's BIC. AEVION and VirtuOZ can pay by ACH. Qash pays only to Colombia,
and VaultsPay only to IBANs.

An order whose routing number has a wrong check digit is refused with the status 400. A payout with the speed same_day leaves with
the next export or cut-off time. It is dated today if the file is made on a banking day before 16:45 in New York, and otherwise gets
the next banking day.`
}

// Run sets the ACH profile and prints it. Without flags it only prints the current profile.
func (a *paymentACHCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	tenant, err := bank.one()
	if err != nil {
		return err
	}
	profile := admin.ACHProfile(a.achFlags)
	switch {
	case profile == admin.ACHProfile{}:
		profile, err = operator.Get[admin.ACHProfile](ctx, p.operator(), tenant.in("/admin/v1/payments/ach"))
	case a.Routing == "" || a.CompanyID == "":
		return exit.Usage{Err: errors.New("give both --routing and --company-id, because the command replaces the whole profile")}
	default:
		profile, err = p.operator().SetACHProfile(ctx, string(tenant), profile, a.Replace)
	}
	if err != nil {
		return err
	}
	files := "unbalanced"
	if profile.Balanced {
		files = "balanced"
	}
	visible.Printf("routing number %s, company id %s, origin %s, description %s, %s\n", profile.Routing, profile.CompanyID, profile.Origin, profile.Description, files)
	printPrescribedFields(&profile)
	return nil
}

// printPrescribedFields prints a line for each optional header field that the profile sets.
func printPrescribedFields(profile *admin.ACHProfile) {
	for _, field := range []struct{ name, value string }{
		{"destination", profile.Destination},
		{"destination name", profile.DestinationName},
		{"origin name", profile.OriginName},
		{"company name", profile.CompanyName},
		{"discretionary data", profile.Discretionary},
	} {
		switch field.value {
		case "":
		case payment.BlankACHField:
			visible.Printf("%s: left blank\n", field.name)
		default:
			visible.Printf("%s: %s\n", field.name, field.value)
		}
	}
}
