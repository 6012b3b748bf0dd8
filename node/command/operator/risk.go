package operator

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"

	"coffer/http/admin"
	"coffer/store/visible"
)

const riskPath = "/admin/v1/risk"

// RiskCharges returns one page of the scored charges.
func (o *Operator) RiskCharges(ctx context.Context, q admin.RiskQuery) (page admin.RiskCharges, err error) {
	query := url.Values{"currency": {q.Currency}, "from": {q.From}, "next": {strconv.Itoa(q.Next)}}
	err = o.Call(ctx, http.MethodGet, riskPath+"/charges?"+query.Encode(), nil, &page)
	return page, err
}

// InstallModel lets a risk model score charges.
func (o *Operator) InstallModel(ctx context.Context, in admin.RiskInstallation) error {
	return o.Call(ctx, http.MethodPost, riskPath+"/install", in, new(struct{}))
}

// PrintRiskStatus writes a row for each model.
func PrintRiskStatus(out io.Writer, status admin.RiskStatus) error {
	if len(status.Models) == 0 {
		_, err := visible.Fprintf(out, "No model is installed, so the fixed rules decide.\n")
		return err
	}
	table := visible.NewTable(out)
	table.Row("CURRENCY", "MODEL", "ROLE", "LEARNED BEFORE", "CHARGES", "REPORTED", "FLAGGED", "DECLINED", "REPORTED AT 80+")
	for _, m := range status.Models {
		role := "decides"
		if m.Shadow {
			role = "shadow"
		}
		unreported := m.All.Scored - m.Reported.Scored
		table.Printf("%s\t%s\t%s\t%s\t%d\t%d\t%s\t%s\t%s\n", m.Currency, m.ID, role, m.Until, m.All.Scored, m.Reported.Scored,
			percent(m.All.Flagged-m.Reported.Flagged, unreported), percent(m.All.Declined-m.Reported.Declined, unreported),
			percent(m.Reported.Declined, m.Reported.Scored))
	}
	err := table.Flush()
	if err != nil {
		return err
	}
	_, err = visible.Fprintf(out, "\nThe figures cover %d days. FLAGGED and DECLINED are shares of the charges that nobody has reported.\n"+
		"Training aims at 1 %% flagged and 0.5 %% declined. Fraud that has not been reported raises both shares.\n", admin.RiskDays)
	return err
}

func percent(part, whole int64) string {
	if whole == 0 {
		return "-"
	}
	return fmt.Sprintf("%.2f %%", 100*float64(part)/float64(whole))
}
