package qpaynet

import (
	"cmp"
	"net/http"
	"strings"
	"unicode"
	"unicode/utf8"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/payee"
	"coffer/store"
)

const (
	codeMethod      = "method_must_be_card_bank_transfer_or_kaspi"
	codeDestination = "destination_required"
)

func (a *Area) payoutRoutes() []api.Route {
	return []api.Route{
		api.Post("/payouts", a.requestPayout, api.Spec{
			Summary: "Request a payout, 0.1% fee", Auth: api.Bearer, Rate: api.RateMoney, Status: http.StatusCreated,
			Description: "Amount and fee leave the balance at once. An administrator reviews it. " +
				"The bank gets the first of these names that exists: payeeName of this request, the name in the verified identity check, payeeName of the " +
				"approval, and the name that the customer had at the time of the request, in an identity check or else in the profile. " +
				"An e-mail address never counts as a name. COFFER_REQUIRE_PAYEE_NAME decides whether a payout needs a name, but one that is already approved goes out without one. " +
				"If payeeBirthDate is absent and the payee has the name in the customer's identity check, screening uses the date of birth in the customer's IIN, " +
				"the Kazakh personal identification number.",
			Rejections: fsm.Rejections{payment.ErrPayoutCap, wallet.ErrNoRail, wallet.ErrNotFound, wallet.ErrInactive,
				wallet.ErrKYCRequired, ledger.ErrInsufficient, ledger.ErrCurrency, payment.ErrPayeeCorrected},
		}),
		api.Get("/payouts", a.payouts, api.Spec{Summary: "List own payouts", Auth: api.Bearer}),
	}
}

// The words of the contract for how far a payout has come.
const (
	requestedWord = "requested"
	approvedWord  = "approved"
	paidWord      = "paid"
	rejectedWord  = "rejected"
)

// words are the contract's for the states of a payout.
var words = map[payment.Status]string{
	payment.Requested: requestedWord, payment.Approved: approvedWord, payment.Submitted: approvedWord,
	payment.Settled: paidWord, payment.Failed: rejectedWord, payment.Returned: rejectedWord,
}

// states are those behind a word; the first one stands for all.
var states = map[string][]payment.Status{
	requestedWord: {payment.Requested}, approvedWord: {payment.Approved, payment.Submitted},
	paidWord: {payment.Settled}, rejectedWord: {payment.Failed, payment.Returned},
}

// settling is what a payout's state means for its transaction.
var settling = map[string]string{requestedWord: "pending", approvedWord: "pending", paidWord: "completed", rejectedWord: "reversed"}

type payoutView struct {
	ID       store.ID `json:"id"`
	WalletID store.ID `json:"walletId"`
	wire.AmountSum
	wire.FeeSum
	Currency       string   `json:"currency"`
	Method         string   `json:"method"`
	Destination    string   `json:"destination" doc:"Its last four characters; whole for administrators, who decide"`
	Speed          string   `json:"speed" validate:"oneof=standard instant same_day"`
	Status         string   `json:"status" validate:"oneof=requested approved paid rejected"`
	RejectedReason *string  `json:"rejectedReason"`
	ExternalRef    *string  `json:"externalRef"`
	CreatedAt      api.Time `json:"createdAt"`
	ApprovedAt     api.Time `json:"approvedAt" nullable:"true"`
	PaidAt         api.Time `json:"paidAt" nullable:"true"`
	RejectedAt     api.Time `json:"rejectedAt" nullable:"true"`
	payee.BankState
}

// payoutOf shows a payout. Texts are read by text.
func payoutOf(p *payment.Payment, text func(stored string) string) payoutView {
	view := payoutView{
		ID: p.ID, WalletID: p.Wallet, Currency: p.Currency, Method: p.Method, Destination: lastFour(text(p.Destination)), Status: words[p.Status],
		AmountSum: wire.AmountSum(wire.In(p.Currency, p.Amount)), FeeSum: wire.FeeSum(wire.In(p.Currency, p.Fee)),
		CreatedAt: api.Time(p.CreatedAt), ApprovedAt: api.Time(p.ApprovedAt), PaidAt: api.Time(p.EndedAt), RejectedAt: api.Time(p.Out.ReturnedAt),
		Speed: payee.ShowSpeed(p.Out.Speed), BankState: payee.ShowBankState(p.BankState(), text),
	}
	if reason := text(p.Reason); reason != "" {
		view.RejectedReason = &reason
	}
	if p.External != "" {
		view.ExternalRef = &p.External
	}
	return view
}

// lastFour hides all of a number but its end.
func lastFour(number string) string {
	letters := []rune(number)
	return string(letters[max(0, len(letters)-4):])
}

type payoutRequest struct {
	WalletID store.ID `json:"walletId" validate:"required,id"`
	wire.Amount
	Method      string `json:"method" validate:"required,oneof=card bank_transfer kaspi" code:"method_must_be_card_bank_transfer_or_kaspi"`
	Destination string `json:"destination" mod:"trim" validate:"required,min=4,max=200" code:"destination_required" doc:"Card, account or phone number; an IBAN is checked"`
	PayeeName   string `json:"payeeName,omitempty" mod:"trim" validate:"max=140" doc:"As the bank knows the payee; by default the name of the identity check or the registration"`
	payeeDetails
	wire.Memo
}

type requestedView struct {
	payoutView
	TransactionID string `json:"transactionId"`
}

func (a *Area) requestPayout(c *api.Call, in payoutRequest) (requestedView, error) {
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return requestedView{}, err
	}
	done, err := a.submitPayout(c, key, &payoutCommand{
		from: in.WalletID, amount: &in.Amount, method: in.Method, destination: in.Destination, payee: in.PayeeName, memo: in.Memo.Text(), details: in.payeeDetails,
	})
	return requestedView{payoutOf(&done.Payment, key.Text), done.Payment.Transaction}, wire.Money(err)
}

// payoutCommand is what both ways to ask for a payout have in common.
type payoutCommand struct {
	from                                        store.ID
	amount                                      *wire.Amount
	method, destination, payee, memo, reference string
	details                                     payeeDetails
}

func (a *Area) submitPayout(c *api.Call, key *secret.Key, in *payoutCommand) (payment.PaidOut, error) {
	destination, err := readDestination(in.destination)
	if err != nil {
		return payment.PaidOut{}, err
	}
	err = c.Read(func(v *store.View) error {
		names := payment.Names{State: v, Open: key.Text}
		in.payee = names.Real(c.Actor().Tenant, user(c), in.payee)
		name := cmp.Or(in.payee, names.User(c.Actor().Tenant, user(c)))
		if err := requireName(v, in.method, destination, name); err != nil {
			return err
		}
		return a.checkOrder(c, v, in, destination, name)
	})
	if err != nil {
		return payment.PaidOut{}, err
	}
	done, err := payment.RequestPayout.Submit(c, a.Proposer, payment.Payout{
		Transfer: wallet.Transfer{
			From: in.from, Amount: ledger.Amount(in.amount.Minor()), Currency: in.amount.Currency(),
			Memo: key.Seal(in.memo), Reference: in.reference, Booking: withdrawals,
		},
		Method: in.method, Destination: key.Seal(destination), Payee: key.Seal(in.payee), Details: in.details.seal(key),
		Speed: payee.ReadSpeed(in.details.Speed),
	})
	first, _, _ := money.ReadAccount(key.Text(done.Payment.Destination)) // an older release stored it as it was typed
	same := done.Payment.Method == in.method && first == destination && personal.Parse[payment.BankAccount](key.Text(done.Payment.Out.Details)) == in.details.account()
	same = same && done.Payment.Out.Speed == payee.ReadSpeed(in.details.Speed)
	if err == nil && done.Moved.Repeated && !same {
		return payment.PaidOut{}, wallet.ErrRefConflict // the log cannot read where money goes
	}
	return done, err
}

// checkOrder leaves an unknown wallet, and the repeat of an order, to the command.
func (a *Area) checkOrder(c *api.Call, v *store.View, in *payoutCommand, destination, name string) error {
	w, isOwned := wallet.Owned(v, user(c), in.from)
	if !isOwned || payment.IsOrdered(v, in.from, in.reference) || c.IsRemembered(v) {
		return nil
	}
	order := bankfile.Payout{
		Amount: ledger.Amount(in.amount.Minor()), Currency: w.Currency, Method: in.method, To: in.details.account(), Speed: payee.ReadSpeed(in.details.Speed),
	}
	order.To.Number = destination
	order.To.Owner = name
	return payee.CheckOrder(v, a.Personal, c.Actor().Tenant, &order, "payeeBankCode")
}

// readDestination returns a card, account or phone number as it goes to the bank.
func readDestination(typed string) (string, error) {
	destination, _, err := money.ReadAccount(typed)
	if err != nil {
		return "", api.Invalid("destination", err.Error())
	}
	if !isNumber(destination) {
		return "", api.Invalid("destination", "must begin with a letter, a digit, or + and a digit")
	}
	return destination, nil
}

// requireName refuses a payout to a bank account without a name, if the operator wants that.
func requireName(v *store.View, method, destination, name string) error {
	_, isIBAN, _ := money.ReadAccount(destination)
	if name == "" && (method == "bank_transfer" || isIBAN) && settings.RequirePayeeName.Of(v) {
		return api.Invalid("payeeName", "is required for a payout to a bank account, because no name is on record for the payee")
	}
	return nil
}

// isNumber tells that a text can be the number of a card, an account or a phone. It
// goes to the bank as it is, and people open that file in spreadsheets, which take
// other beginnings for formulas.
func isNumber(text string) bool {
	number, phone := strings.CutPrefix(text, "+")
	first, _ := utf8.DecodeRuneInString(number)
	return (unicode.IsDigit(first) || unicode.IsLetter(first) && !phone) && !strings.ContainsFunc(text, unicode.IsControl)
}

type payoutsRequest struct {
	wire.Page
	Status string `query:"status" validate:"omitempty,oneof=requested approved paid rejected"`
}

type payoutsResponse struct {
	Payouts []payoutView `json:"payouts"`
	Next    api.Cursor   `json:"nextCursor,omitzero"`
}

func (a *Area) payouts(c *api.Call, in payoutsRequest) (payoutsResponse, error) {
	out := payoutsResponse{Payouts: []payoutView{}}
	err := c.Read(func(v *store.View) error {
		people, examined := a.Personal.In(v), 0
		var last store.Cursor
		for cursor, p := range payment.ByOwner(v, user(c), payment.Out, in.After()) {
			if len(out.Payouts) == in.Limit || examined == ledger.MaxExamined {
				out.Next = api.Cursor(last)
				break
			}
			examined++
			last = append(last[:0], cursor...)
			if in.Status == "" || in.Status == words[p.Status] {
				out.Payouts = append(out.Payouts, payoutOf(&p, people.Text))
			}
		}
		c.Examined(examined)
		return nil
	})
	return out, err
}

type payoutSum struct {
	Count    int64         `json:"count"`
	TotalKzt ledger.Amount `json:"totalKzt"`
}

// payoutSums are those of a user or of all.
type payoutSums struct {
	Requested payoutSum `json:"requested"`
	Approved  payoutSum `json:"approved"`
	Paid      payoutSum `json:"paid"`
	Rejected  payoutSum `json:"rejected"`
}

func sumsOf(v *store.View, of string) payoutSums {
	sum := func(word string) payoutSum {
		s := payment.SumOf(v, of, states[word]...)
		return payoutSum{s.Count, s.Total}
	}
	return payoutSums{sum(requestedWord), sum(approvedWord), sum(paidWord), sum(rejectedWord)}
}

// inWords gives a refusal the contract's word for the present state.
func inWords(err error) error {
	refused, ok := fsm.AsRejection(err)
	if !ok || !payment.ErrPayoutState.Is(refused) {
		return err
	}
	state, _ := refused.Detail("currentStatus")
	word, known := words[payment.Status(state.Text)]
	if !known {
		return err // it is that of an approval
	}
	return payment.ErrPayoutState.With(fsm.Text("currentStatus", word))
}
