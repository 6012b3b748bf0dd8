package payment

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

// ClearAs is the way in which staff resolve an unmatched statement line.
type ClearAs string

// The ways to clear a line. The first two are for credits only.
const (
	AsCredit    ClearAs = "credit"   // to a customer or a partner
	AsReturn    ClearAs = "return"   // to its payer, as a payout
	AsCharge    ClearAs = "charge"   // a bank charge, or for a credit the refund of one
	AsInterest  ClearAs = "interest" // earned by a credit, paid by a debit
	AsDismissed ClearAs = "dismiss"  // no balance changes
	AsDebit     ClearAs = "debit"    // from a customer or a partner; for debits only, since version 3
	AsPayout    ClearAs = "payout"   // settles or returns the payout that the line names; the rest is a charge; since version 4
	AsSplit     ClearAs = "split"    // a debit is the sum of some payouts and of further amounts; since version 4
	AsCapital   ClearAs = "capital"  // the company pays its own money in, or draws it; since version 5
)

// Clear is the input of ClearLine.
type Clear struct {
	Tenant string   `cbor:"1,keyasint"` // the tenant that owns the bank account
	ID     store.ID `cbor:"2,keyasint"` // of the Unmatched
	As     ClearAs  `cbor:"3,keyasint"`
	// To is who receives a credit or is charged with a debit: a wallet of AEVION or VaultsPay, a partner of Qash, or a
	// customer of VirtuOZ.
	To store.ID `cbor:"4,keyasint,omitempty"`
	// Payer is the account to which AsReturn sends the money. It is a BankAccount as JSON, encrypted under the appliance's
	// key.
	Payer string `cbor:"5,keyasint,omitempty"`
	Note  string `cbor:"6,keyasint,omitempty"` // encrypted like Payer
	// Payouts and Amounts are the parts of a split. From version 6 on, an amount below zero is an ACH return that the bank
	// has taken off the debit.
	Payouts []Share         `cbor:"7,keyasint,omitempty" since:"4"`
	Amounts []ledger.Amount `cbor:"8,keyasint,omitempty" since:"4"`
	// NoPayout waives Unmatched.CheckNotPayout. With it the author declares that a line which is booked to a customer is not
	// the debit or the return of one of that customer's payouts.
	NoPayout bool `cbor:"9,keyasint,omitempty" since:"5"`
	// Portions replace To, and divide a credit or a debit among several accounts. Any remainder stays unmatched, unless
	// ChargeRest is set, which books it as a bank charge.
	Portions   []Portion `cbor:"10,keyasint,omitempty" since:"5"`
	ChargeRest bool      `cbor:"11,keyasint,omitempty" since:"5"`
}

// Rejections of ClearLine.
var (
	ErrLineUnfit = fsm.Reject(fsm.Conflict, "line_cannot_be_cleared_so")
	ErrNoPayee   = fsm.Reject(fsm.NotFound, "line_payee_not_found")

	ErrLineScreened = fsm.Reject(fsm.Conflict, "line_waits_for_screening")
)

// ClearLine books an unmatched statement line as staff have decided, and marks it as resolved. Its Unmatched row is kept, so
// the line is recognized if another file reports it again. Callers request the command through Clear.Act, which adds the
// approval by a second person.
var ClearLine = fsm.Command[Clear, Unmatched]{
	Name: "payment.clear_line/1", Since: 2,
	Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, ErrNoUnmatched, ErrLineUnfit, ErrNoPayee, ErrLineScreened,
		ErrMayBePayout, ErrRecallOpen, ErrAwaitsNoDebit, ErrPartsMisfitted, wallet.ErrInactive, wallet.ErrRefConflict, ledger.ErrCurrency, ledger.ErrTooLarge},
	Words: fsm.Words{
		RequestTitle: "Booking of a statement line",
		Act:          "clear {line:ID}",
		Group:        "money",
		VariantField: "As",
		Variant:      fsm.VariantOf(Clear.variant),
		Variants: map[string]fsm.Words{
			"credit": {
				Act:     "credit {lineSum:ID} to {party:To} (bank line {lineName:ID})",
				Noun:    "credit of {lineSum:ID} to {party:To} (bank line {lineName:ID})",
				Button:  "Credit {sum}",
				Warning: "The money can be spent at once.",
			},
			"credit in parts": {
				Act:     "credit {party:To} out of {line:ID}",
				Button:  "Credit {sum}",
				Done:    "Credited parts of {sum}",
				Warning: "The money can be spent at once.",
			},
			"debit in parts": {
				Act:     "debit {party:To} for {line:ID}",
				Button:  "Take {sum}",
				Done:    "Took parts of {sum}",
				Warning: "If a customer’s balance is too low, the rest is recorded as that customer’s debt.",
			},
			"charge in parts": {
				Act:    "book the recalled part of {line:ID} as a refunded charge",
				Button: "Book {sum} as a charge",
				Warning: "Only the part that the bank has recalled is booked. It goes to the company’s own account for bank charges, as a refund, and no customer’s balance changes. " +
					"The rest of the credit can then be returned to the payer in a separate step.",
			},
			"debit": {
				Act:     "debit {lineSum:ID} from {party:To} (bank line {lineName:ID})",
				Noun:    "debit of {lineSum:ID} from {party:To} (bank line {lineName:ID})",
				Button:  "Take {sum}",
				Warning: "If the customer’s balance is too low, the rest is recorded as the customer’s debt.",
			},
			"return": {
				RequestTitle: "Return of a credit",
				Act:          "return the money of {line:ID}",
				Button:       "Return {sum}",
				Done:         "Approved the return of {sum}",
				Warning:      "The money leaves with the next payout file, to the bank account that the request names.",
			},
			"payout": {
				Act:     "end the payout that {line:ID} names, and book the rest as a charge",
				Button:  "Match {sum}",
				Warning: "The difference to the payout’s amount is booked as a bank charge, which the customer does not pay.",
			},
			"split": {Act: "split {line:ID} into its payouts and further lines", Button: "Match {sum}", Warning: "Any remaining amount becomes a new unmatched line."},
			"charge": {
				Act:     "book {line:ID} as a charge of the bank",
				Button:  "Book {sum} as a charge",
				Warning: "Customers’ balances do not change.",
			},
			"interest": {Act: "book {line:ID} as interest", Button: "Book {sum} as interest", Warning: "Customers’ balances do not change."},
			"capital": {
				Act:     "book {line:ID} as the company’s own capital",
				Button:  "Book {sum} as capital",
				Warning: "A debit is booked as a withdrawal of the company’s capital. If it exceeds the company’s own money, it uses customers’ money, so check the Safeguarding page first.",
			},
			"dismiss": {
				RequestTitle: "Dismissal of a statement line",
				Act:          "close {line:ID} without a booking",
				Button:       "Dismiss the line",
				Warning:      "No balance changes, and the line cannot be booked unless it is reopened.",
				Grave:        true,
			},
		},
	},
}

func (c Clear) variant() string {
	if len(c.Portions) > 0 {
		return string(c.As) + " in parts"
	}
	return string(c.As)
}

// Act returns the action to pass to approval.AskFor. Turning off AEVION's setting for dual control waives the second person
// only for AEVION's own lines, as it does for all other manual bookings. Taking a customer's money with AsDebit always needs
// two people.
func (c Clear) Act() approval.Act {
	act := approval.ActOf("line_"+string(c.As), ClearLine, c)
	_, act.Roles = Clearers(c.Tenant)
	act.Strict = platformOf(c.Tenant).clearingTakes != twoUnderDualControl || c.As == AsDebit
	return act
}

// concernsStaff reports whether c.To is a customer who is the same person as the requester or the approver. It applies only
// to platforms where To names a customer. At AEVION, To names a wallet, and creditTo and takeFromWallet check its owner.
func (c *Clear) concernsStaff(ctx *fsm.Context) bool {
	named := !legacyClearsToOneself(ctx) && platformOf(c.Tenant).payee == aCustomer && c.To != ""
	return named && identity.AmongPeople(ctx, c.To, store.ID(ctx.Actor.ID), ctx.Approver)
}

func clearLine(ctx *fsm.Context, c Clear) (Unmatched, error) {
	if home, roles := Clearers(c.Tenant); ctx.Actor.Tenant != home || !identity.Holds(ctx, ctx.Actor, roles...) {
		return Unmatched{}, identity.ErrForbidden
	}
	u, ok := GetUnmatched(ctx, c.Tenant, c.ID)
	if !ok || !u.Waits() || u.Rail != Bank {
		return Unmatched{}, ErrNoUnmatched
	}
	if c.concernsStaff(ctx) {
		return Unmatched{}, identity.ErrSecondPerson
	}
	if u.Held(ctx, c.As) {
		return Unmatched{}, ErrLineScreened
	}
	defer screening.Cite(ctx, u.ID)()
	ctx.Evidence = fsm.StatedByBank
	NoteNoPayout(ctx, c.NoPayout)
	u.NoteRecall(ctx)
	return c.end(ctx, u)
}

// NoteNoPayout adds a warning for the approver if the requester has waived Unmatched.CheckNotPayout.
func NoteNoPayout(ctx *fsm.Context, isWaived bool) {
	if isWaived {
		ctx.NoteChange("warning", "", "waived check", "the author says that the line is not the debit or the return of a payout")
	}
}

// end books a line, or a piece of a line, and marks it as resolved.
func (c *Clear) end(ctx *fsm.Context, u Unmatched) (Unmatched, error) {
	p, err := c.book(ctx, &u)
	if err != nil {
		return Unmatched{}, err
	}
	if c.As != AsDismissed {
		u.Payment = p.ID
	}
	u.EndedAt = ctx.Now
	u.EndedBy = store.ID(ctx.Actor.ID)
	u.Ending = c.Note
	u.Cleared = c.As
	if len(c.Portions) > 0 {
		u.Cleared = AsSplit
	}
	unmatched.Put(ctx, u)
	if err := u.closedByHand(ctx); err != nil {
		return Unmatched{}, err
	}
	FollowRecalls(ctx, u.Tenant, u.External)
	if l, isStated := LineOf(ctx, u.Tenant, u.External); isStated && u.Cleared.IsOwn() {
		l.SetPrecedent(ctx, u.Cleared, "")
	}
	concerns := u.EndedBy
	if p.Tenant == ctx.Actor.Tenant {
		concerns = cmp.Or(p.Owner, concerns)
	}
	identity.Audit(ctx, identity.MoneyTrail, concerns, "unmatched_cleared",
		fsm.Text(unmatchedID, string(u.ID)), fsm.Text("externalRef", u.External), fsm.Text("as", string(c.As)))
	return u, nil
}

// book moves the money of a line. It returns the payment that the booking has created or ended, if there is one.
func (c *Clear) book(ctx *fsm.Context, u *Unmatched) (Payment, error) {
	switch {
	case c.As == AsDismissed:
		return Payment{}, u.checkDismissal(ctx)
	case u.Amount < 1 || u.Amount > ledger.MaxAmount:
		return Payment{}, ledger.ErrTooLarge
	case c.As != AsReturn && u.ReturnWasSent(ctx):
		return Payment{}, ErrLineUnfit
	case len(c.Portions) > 0:
		return Payment{}, c.share(ctx, u)
	case legacyCannotClearAs(ctx, c.As):
		return Payment{}, ErrLineUnfit
	case c.As.IsOwn():
		return Payment{}, u.bookOwn(ctx, c.As)
	case c.As == AsCredit && !u.Debit:
		if err := c.checkNotPayout(ctx, u); err != nil {
			return Payment{}, err
		}
		return u.creditTo(ctx, c.To)
	case c.As == AsDebit && u.MayBeTaken(ctx):
		return u.takeFrom(ctx, c)
	case c.As == AsPayout:
		if len(c.Payouts) == 1 && u.Payment == "" && !legacyIgnoresChosenPayout(ctx) {
			chosen, _ := Get(ctx, u.Tenant, c.Payouts[0].Payout)
			u.Payment = chosen.ID
		}
		return u.endPayout(ctx)
	case c.As == AsSplit:
		return Payment{}, u.split(ctx, c)
	case c.As == AsReturn && u.MayGoBack(ctx) && c.Payer != "":
		return u.sendBack(ctx, c.Payer)
	}
	return Payment{}, ErrLineUnfit
}

func (c *Clear) checkNotPayout(ctx *fsm.Context, u *Unmatched) error {
	if c.NoPayout {
		return nil
	}
	return u.CheckNotPayout(ctx, c.To, u.Amount)
}
