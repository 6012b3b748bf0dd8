package admin

import (
	"encoding/hex"
	"fmt"

	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

// Waiting is money that a person has to look at.
type Waiting = bankimport.Waiting

// WaitingLine is such money as the state keeps it.
type WaitingLine struct {
	Waiting
	ID    store.ID `json:"id"`
	Rail  string   `json:"rail"`
	Since api.Time `json:"since"`
	Day   string   `json:"day,omitempty" doc:"Of the booking at the bank"`
	Name  string   `json:"name,omitempty" doc:"Of the payer, or the payee of a debit"`
	Text  string   `json:"text,omitempty"`
}

// WaitingLines is one page of them.
type WaitingLines struct {
	Lines []WaitingLine `json:"lines"`
	Next  string        `json:"next,omitempty" doc:"As after, it gives the next page"`
	More  []string      `json:"more,omitempty" doc:"On the last page, a sentence for each kind of payouts of which it does not list all"`
}

const linesPerPage = 200

type waitingRequest struct {
	tenantOf
	After string `query:"after" validate:"max=2000"`
}

func (a *area) waitingLines(c *api.Call, in waitingRequest) (out WaitingLines, err error) {
	after, err := hex.AppendDecode(nil, []byte(in.After))
	if err != nil {
		return out, api.Invalid("after", "must be the value of next from the previous page")
	}
	err = c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		people := a.Personal.In(v)
		for cursor, u := range payment.AllUnmatched(v, in.Tenant, true, after) {
			line := lineOf(&u)
			if stated, ok := payment.LineOf(v, u.Tenant, u.External); ok && u.Rail == payment.Bank {
				details := personal.Value[payment.Details](people, stated.Details)
				line.Day, line.Name, line.Text = stated.Day.String(), details.Name, details.Text
			}
			if out.Lines = append(out.Lines, line); len(out.Lines) == linesPerPage {
				out.Next = hex.EncodeToString(cursor)
				return nil
			}
		}
		out.addRequestedPayouts(v, people, in.Tenant)
		out.addOverduePayouts(v, in.Tenant, store.TimeOf(c.Time()))
		out.Lines = append(out.Lines, unclaimedMoney(v, in.Tenant, store.TimeOf(c.Time()))...)
		return nil
	})
	return out, err
}

// maxUnclaimed limits the end of the last page. The console's queue has all.
const maxUnclaimed = 1000

func unclaimedMoney(v *store.View, platform string, now store.Time) (waiting []WaitingLine) {
	for m := range unclaimed.All(v, platform) {
		if len(waiting) == maxUnclaimed {
			waiting[maxUnclaimed-1].Text += "; the console lists more"
			break
		}
		line := WaitingLine{Waiting: Waiting{Amount: m.Amount, Currency: m.Currency, Reason: "unclaimed"}, ID: m.Account, Since: api.Time(m.Since), Text: string(m.Cause)}
		if hold := m.Hold(v, now); hold != "" {
			line.Text += ", and " + string(hold)
		}
		waiting = append(waiting, line)
	}
	return waiting
}

// addOverduePayouts lists the oldest payouts that the bank should have debited, at most as many as a batch has.
func (w *WaitingLines) addOverduePayouts(v *store.View, tenant string, now store.Time) {
	count := 0
	for p := range payment.OverduePayouts(v, tenant, now) {
		if count == payment.MaxBatch {
			w.More = append(w.More, "More payouts are overdue. Import the statements with the debits of those that are listed to see the rest.")
			return
		}
		count++
		sum := Waiting{Reference: p.Out.Reference, Amount: -p.Amount, Currency: p.Currency, Reason: payment.Overdue, Payment: p.ID}
		w.Lines = append(w.Lines, WaitingLine{Waiting: sum, ID: p.ID, Rail: p.Rail, Since: api.Time(p.CreatedAt), Text: fmt.Sprint("batch ", p.Out.Batch)})
	}
}

type dismissRequest struct {
	ID     store.ID `json:"id" validate:"required,max=100"`
	Reason string   `json:"reason" mod:"trim" validate:"required,max=500"`
}

func (a *area) dismissLine(c *api.Call, in dismissRequest) (WaitingLine, error) {
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return WaitingLine{}, err
	}
	ending := payment.Ending{ID: in.ID, Reason: key.Seal(in.Reason)}
	err = c.Read(func(v *store.View) error {
		// A text is encrypted differently each time, and a second operator approves only the very same command.
		for _, w := range approval.In(v, "", approval.Waiting, nil) {
			asked := approval.InputOf(w.Act, payment.EndUnmatched)
			if asked.ID == in.ID && a.Personal.In(v).Text(asked.Reason) == in.Reason {
				ending = asked
				break
			}
		}
		return nil
	})
	if err != nil {
		return WaitingLine{}, err
	}
	u, err := payment.EndUnmatched.Submit(c, a.Proposer, ending)
	return lineOf(&u), err
}

func lineOf(u *payment.Unmatched) WaitingLine {
	money := Waiting{Reference: u.External, Amount: signed(u.Amount, u.Debit), Currency: u.Currency, Reason: u.Reason, Payment: u.Payment}
	return WaitingLine{Waiting: money, ID: u.ID, Rail: u.Rail, Since: api.Time(u.At)}
}

func signed(amount ledger.Amount, debit bool) ledger.Amount {
	if debit {
		return -amount
	}
	return amount
}
