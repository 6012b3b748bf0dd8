package command

import (
	"context"
	"os"
	"strings"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/command/risk"
	"coffer/node/display"
	"coffer/store/visible"
)

type riskCommand struct {
	running
	Export  riskExportCommand  `cmd:"" help:"Print the card charges in one currency as CSV, with their reports of fraud."`
	Train   riskTrainCommand   `cmd:"" help:"Train a model on a file of charges, and print it as JSON. It needs no node."`
	Score   riskScoreCommand   `cmd:"" help:"Print a model's raw, unscaled score for each row of a file of charges. It needs no node."`
	Install riskInstallCommand `cmd:"" help:"Install a trained model, which then scores the card charges in its currency."`
	Remove  riskRemoveCommand  `cmd:"" help:"Remove models, so that the fixed rules decide again."`
	Status  riskStatusCommand  `cmd:"" help:"Show the installed models, and which shares of the charges they flag and decline."`
}

type riskExportCommand struct {
	Currency string `required:"" placeholder:"CODE" help:"Currency of the charges, such as USD."`
	From     string `placeholder:"DATE" help:"First day, in UTC. Default: the beginning."`
}

func (c *riskExportCommand) Run(ctx context.Context, r *riskCommand) error {
	query := admin.RiskQuery{Currency: strings.ToUpper(c.Currency), From: c.From}
	return risk.Export(ctx, r.operator().RiskCharges, query, os.Stdout, display.NewProgressLines(os.Stderr))
}

// chargeFile is the argument of the commands that read a CSV file of card charges.
type chargeFile struct {
	File string `arg:"" type:"existingfile" help:"CSV with the columns time, customer, merchant, cents and fraud, as from coffer risk export. It may be gzipped."`
}

type riskTrainCommand struct {
	chargeFile
	From     string `placeholder:"DATE" help:"First day to learn from, in UTC. Earlier rows serve only as the history of customers and merchants. Default: the first row."`
	Until    string `placeholder:"DATE" help:"Learn only from the days before this date. The last seven days of the file are always left out."`
	Currency string `placeholder:"CODE" help:"Currency of a file without the column currency. Default: USD."`
}

// Help says what the report means.
func (riskTrainCommand) Help() string {
	return `Progress and a test of the model go to standard error. The test uses the days from seven days after --until.
If the file has no fraud reports in those days, a second model learns from four fifths of the rows and is tested on the rest.`
}

func (c *riskTrainCommand) Run(ctx context.Context) error {
	training := risk.Training{From: c.From, Until: c.Until, Currency: strings.ToUpper(c.Currency), Progress: display.NewProgressLines(os.Stderr)}
	return training.Run(ctx, c.File, os.Stdout)
}

type riskScoreCommand struct {
	chargeFile
	Model string `required:"" type:"existingfile" placeholder:"FILE" help:"The model, from coffer risk train."`
}

func (c *riskScoreCommand) Run(ctx context.Context) error {
	return risk.Score(ctx, c.File, c.Model, os.Stdout)
}

type riskInstallCommand struct {
	Model  string `arg:"" type:"existingfile" help:"The model, from coffer risk train."`
	Shadow bool   `help:"Only record the model's scores, to try it out. The fixed rules, or the model that is already installed, still decide on charges."`
}

func (c *riskInstallCommand) Run(ctx context.Context, r *riskCommand) error {
	model, err := risk.ReadModel(c.Model)
	if err != nil {
		return err
	}
	err = r.operator().InstallModel(ctx, admin.RiskInstallation{Model: *model, Shadow: c.Shadow})
	if err != nil {
		return err
	}
	if c.Shadow {
		visible.Printf("%s scores the charges in %s, without effect on decisions\n", model.ID, model.Currency)
	} else {
		visible.Printf("%s decides on the charges in %s\n", model.ID, model.Currency)
	}
	return nil
}

type riskRemoveCommand struct {
	Currency string `placeholder:"CODE" help:"Remove only the models of this currency."`
	Shadow   bool   `help:"Remove only the models that were installed with --shadow."`
}

func (c *riskRemoveCommand) Run(ctx context.Context, r *riskCommand) error {
	removal := admin.RiskRemoval{Currency: strings.ToUpper(c.Currency), OnlyShadow: c.Shadow}
	_, err := operator.Post[struct{}](ctx, r.operator(), "/admin/v1/risk/remove", removal)
	if err != nil {
		return err
	}
	return new(riskStatusCommand).Run(ctx, r)
}

type riskStatusCommand struct {
	JSON bool `name:"json" help:"Print JSON."`
}

func (c *riskStatusCommand) Run(ctx context.Context, r *riskCommand) error {
	status, err := operator.Get[admin.RiskStatus](ctx, r.operator(), "/admin/v1/risk")
	if err != nil {
		return err
	}
	if c.JSON {
		return display.PrintJSON(os.Stdout, status)
	}
	return operator.PrintRiskStatus(os.Stdout, status)
}
