package payment

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// openRecall is a recall whose debit is still unmatched. Until the debit is resolved, its amount is withheld on the accounts
// that received the recalled credit.
type openRecall struct {
	Tenant   string    `cbor:"1,keyasint"`
	External string    `cbor:"2,keyasint"`
	Credits  []string  `cbor:"3,keyasint,omitempty"` // the ids of the lines that it may take back
	Withheld []Portion `cbor:"4,keyasint,omitempty"`
	IsSpare  bool      `cbor:"5,keyasint,omitempty"` // see findCredits
	// IsUnmarked means that the bank has not marked the debit as a reversal. Such a debit counts as a recall only once a
	// matching credit is found and stored in Credits.
	IsUnmarked bool `cbor:"6,keyasint,omitempty" since:"6"`
}

type lineKey = store.Pair[store.Text, store.Text]

func lineNamed(tenant, external string) lineKey {
	return store.PairOf(store.Text(tenant), store.Text(external))
}

var openRecalls = store.NewTable("payment.open_recalls", func(o *openRecall) lineKey { return lineNamed(o.Tenant, o.External) }).Since(5)

// openRecall creates the openRecall row for an unmatched debit that is, or may be, a recall. Afterwards findRecalledCredits
// looks for its credit and withholds the money.
func (l *Line) openRecall(ctx *fsm.Context) {
	if l.Amount >= 0 || legacyTracksNoRecalls(ctx) {
		return
	}
	o, isOpen := openRecalls.Get(ctx, lineNamed(l.Tenant, l.External))
	if o.IsUnmarked && l.Reversal { // A later file has marked the debit as a reversal.
		o.end(ctx)
		isOpen = false
	}
	if !isOpen && (l.Reversal || l.mayBeUnmarkedRecall(ctx)) {
		openRecalls.Put(ctx, openRecall{Tenant: l.Tenant, External: l.External, IsUnmarked: !l.Reversal})
	}
}

// findRecalledCredits looks for the credits of the open recalls that have none yet, and updates what each recall withholds.
// It runs at the end of every import step, because a credit and its recall may arrive in either order.
func findRecalledCredits(ctx *fsm.Context, tenant string) {
	for _, o := range openRecallsOf(ctx, tenant) {
		if len(o.Credits) == 0 && !o.IsSpare {
			l, _ := LineOf(ctx, tenant, o.External)
			if o.IsUnmarked {
				o.Credits = l.findUnmarkedCredit(ctx)
			} else {
				o.Credits, o.IsSpare = l.findCredits(ctx)
			}
			if len(o.Credits) > 0 || o.IsSpare {
				openRecalls.Put(ctx, o)
			}
		}
		o.follow(ctx)
	}
}

// FollowRecalls updates the open recalls that involve a line. Every command other than an import must call it after booking
// a line. If the line is a recall, the withheld money is released. If the line is a recalled credit, the money is withheld
// on the accounts that have now received it.
func FollowRecalls(ctx *fsm.Context, tenant, external string) {
	for _, o := range openRecallsOf(ctx, tenant) {
		if o.External == external || slices.Contains(withPieces(ctx, tenant, o.Credits), external) {
			o.follow(ctx)
		}
	}
}

func openRecallsOf(r store.Reader, tenant string) (all []openRecall) {
	for _, o := range openRecalls.Scan(r, store.Text(tenant), nil) {
		all = append(all, o)
	}
	return all
}

// follow recomputes what the recall withholds, and writes only if that has changed. If the recall's debit is no longer
// unmatched, it concludes the recall.
func (o openRecall) follow(ctx *fsm.Context) {
	u, isSetAside := FindUnmatched(ctx, o.Tenant, Bank, o.External)
	if !isSetAside || !u.Waits() {
		o.conclude(ctx, &u)
		return
	}
	claims := o.claims(ctx, &u)
	if !legacyHidesRecallTarget(ctx) && len(o.Credits)+len(claims) > 0 {
		defer touchLine(ctx, o.Tenant, o.External) // The ledger's program learns of the RecallTarget by an event.
	}
	if slices.Equal(claims, o.Withheld) {
		return
	}
	o.end(ctx)
	o.Withheld = nil
	for _, claim := range claims {
		a, _ := ledger.Get(ctx, claim.Account)
		claim.Amount = min(claim.Amount, ledger.MaxAmount-a.Recalled)
		ledger.AddRecalled(ctx, a.ID, claim.Amount)
		o.Withheld = append(o.Withheld, claim)
	}
	openRecalls.Put(ctx, o)
}

// claims returns how much the recall has to withhold on each account. No account's total exceeds the amount of the recall.
func (o openRecall) claims(r store.Reader, u *Unmatched) (claims []Portion) {
	var portions []Portion
	for _, external := range withPieces(r, o.Tenant, o.Credits) {
		credit, _ := LineOf(r, o.Tenant, external)
		portions = append(portions, credit.portions(r)...)
	}
	if len(o.Credits) == 0 && !o.IsSpare && !o.IsUnmarked {
		portions = []Portion{{HolderOfReference(r, o.Tenant, u.Reference), u.Amount}}
	}
	ofAccount := map[store.ID]ledger.Amount{}
	for _, portion := range portions {
		a, _ := ledger.Get(r, portion.Account)
		portion.Amount = min(portion.Amount, u.Amount-ofAccount[a.ID])
		if a.Currency == u.Currency && a.Signed(portion.Amount) > 0 {
			ofAccount[a.ID] += portion.Amount
			claims = append(claims, portion)
		}
	}
	return claims
}

func (o openRecall) end(ctx *fsm.Context) {
	for _, portion := range o.Withheld {
		ledger.AddRecalled(ctx, portion.Account, -portion.Amount)
	}
	openRecalls.Delete(ctx, lineNamed(o.Tenant, o.External))
}

// EndRecall releases the money withheld for the line, if the line is an open recall. The caller must book or dismiss the
// line in the same command.
func (u *Unmatched) EndRecall(ctx *fsm.Context) {
	if o, isOpen := openRecalls.Get(ctx, lineNamed(u.Tenant, u.External)); isOpen {
		o.conclude(ctx, u)
	}
}

// conclude closes a recall permanently and releases the withheld money. Unless the recall was dismissed, the payer has the
// money back, so conclude raises the credit's TakenBack, which keeps the credit from being returned as well. If several
// credits fit the recall, it does so only for those whose return is already approved.
func (o openRecall) conclude(ctx *fsm.Context, recall *Unmatched) {
	o.end(ctx)
	if recall.isDismissed() {
		return
	}
	stated, _ := LineOf(ctx, o.Tenant, o.External)
	for _, external := range withPieces(ctx, o.Tenant, o.Credits) {
		credit, isSetAside := FindUnmatched(ctx, o.Tenant, Bank, external)
		mayGoBack := credit.Cleared == AsReturn || credit.Waits() && len(o.Credits) == 1
		// Only TakenBack tells Unpost of a recall that the bank has not marked.
		mayBeUndone := o.IsUnmarked && credit.Cleared == AsPosted
		if isSetAside && (mayGoBack || mayBeUndone) {
			addTakenBack(ctx, o.Tenant, external, -stated.Amount)
		}
	}
}

// addTakenBack adds an amount to TakenBack in a credit's Unmatched row, up to the amount of the credit.
func addTakenBack(ctx *fsm.Context, tenant, external string, amount ledger.Amount) {
	if amount <= 0 {
		return
	}
	credit, _ := FindUnmatched(ctx, tenant, Bank, external)
	credit.TakenBack = min(credit.TakenBack.PlusCapped(amount), credit.Amount)
	unmatched.Put(ctx, credit)
}

// MayGoBack reports whether staff may return the line to its payer. A credit that a booked recall has taken back may not be
// returned, unless this only records a return that a restore has lost, which sends nothing. A credit for ACH returns may
// never be returned: it has no payer, and its money goes back to the customers.
func (u *Unmatched) MayGoBack(r store.Reader) bool {
	isBack := u.TakenBack > 0 && !ledger.LegacyAllowsSpendingRecalls(r)
	return !u.Debit && u.Reason != ACHReturn && (!isBack || u.ReturnWasSent(r))
}

// Withheld returns the accounts that received the credit which this unmatched line recalls, each with the amount withheld on
// it.
func (u *Unmatched) Withheld(r store.Reader) []Portion {
	o, _ := openRecalls.Get(r, lineNamed(u.Tenant, u.External))
	return o.Withheld
}

// RecallTarget is what a recall takes back, as far as that is certain.
type RecallTarget struct {
	Credit  uint64   `cbor:"1,keyasint,omitempty"` // the number of the credit's line, if only one credit fits
	Account store.ID `cbor:"2,keyasint,omitempty"` // the account on which the money is withheld, if there is only one
}

// RecallTarget returns what the line takes back. It is zero unless the line is an unmatched recall.
func (l *Line) RecallTarget(r store.Reader) (target RecallTarget) {
	if l.Amount >= 0 {
		return target
	}
	o, _ := openRecalls.Get(r, lineNamed(l.Tenant, l.External))
	if len(o.Credits) == 1 {
		credit, _ := LineOf(r, l.Tenant, o.Credits[0])
		target.Credit = credit.Number
	}
	if len(o.Withheld) > 0 && !slices.ContainsFunc(o.Withheld, func(p Portion) bool { return p.Account != o.Withheld[0].Account }) {
		target.Account = o.Withheld[0].Account
	}
	return target
}

// KnowsCredit reports whether exactly one credit fits this unmatched recall. If not, Withheld lists the accounts that only
// may have received the money.
func (u *Unmatched) KnowsCredit(r store.Reader) bool {
	o, _ := openRecalls.Get(r, lineNamed(u.Tenant, u.External))
	return len(o.Credits) == 1
}

// AnyOpenRecall returns one of the unmatched recalls of a bank account, if there is any.
func AnyOpenRecall(r store.Reader, tenant string) (Unmatched, bool) {
	for _, o := range openRecalls.Scan(r, store.Text(tenant), nil) {
		if !o.IsUnmarked || len(o.Credits) > 0 {
			return FindUnmatched(r, tenant, Bank, o.External)
		}
	}
	return Unmatched{}, false
}

// ErrRecallOpen rejects the dismissal of a recall whose credit is booked, returned or still unmatched. After a dismissal the
// credited money could be paid out, and the bank's debit would be charged to nobody.
var ErrRecallOpen = fsm.Reject(fsm.Conflict, "recall_must_be_booked")

// RecallAdvice is the explanation that every interface shows with ErrRecallOpen.
const RecallAdvice = "The bank has recalled a credit, so this debit cannot be dismissed. Book it to the customer or as a charge. If the recalled credit is still unmatched, or the bank has undone the recall, dismiss that other line first."

func (u *Unmatched) checkDismissal(r store.Reader) error {
	if u.Reason == Doubtful { // Only a person can tell whether the bank has reported the same recall twice.
		return nil
	}
	o, _ := openRecalls.Get(r, lineNamed(u.Tenant, u.External))
	creditIsOpen := slices.ContainsFunc(withPieces(r, u.Tenant, o.Credits), func(external string) bool {
		credit, isSetAside := FindUnmatched(r, u.Tenant, Bank, external)
		return isSetAside && (credit.Waits() || credit.Cleared == AsReturn)
	})
	mayBeSpent := len(o.Withheld) > 0 || creditIsOpen
	l, _ := LineOf(r, u.Tenant, u.External)
	if u.Rail == Bank && !o.IsUnmarked && mayBeSpent && !ledger.LegacyAllowsSpendingRecalls(r) && !l.isUndone(r) {
		return ErrRecallOpen
	}
	return nil
}

// IsRecalled reports whether a credit has an open or a booked recall, which blocks the credit's return to the payer.
func IsRecalled(r store.Reader, tenant, credit string) bool {
	for _, o := range openRecalls.Scan(r, store.Text(tenant), nil) {
		if slices.Contains(withPieces(r, tenant, o.Credits), credit) {
			return !ledger.LegacyAllowsSpendingRecalls(r)
		}
	}
	u, _ := FindUnmatched(r, tenant, Bank, credit)
	return u.TakenBack > 0 && !ledger.LegacyAllowsSpendingRecalls(r)
}

// RecallKind is the Kind of the fsm.Object with which NoteRecall reports that the bank is recalling the credit being
// cleared.
const RecallKind = "recall of the line"

// NoteRecall adds the credit's recall, if it has one, to the recorded effects of the command. The approver of the credit
// thus sees the recall, and it is one of the facts on which the approval is based.
func (u *Unmatched) NoteRecall(ctx *fsm.Context) {
	if ctx.IsRecording() && IsRecalled(ctx, u.Tenant, u.External) {
		ctx.NoteObject(fsm.Object{Kind: RecallKind, ID: u.External, Fields: []fsm.Field{fsm.Flag("booked", u.TakenBack > 0)}})
	}
}

func recallsAddUp(v *store.View) error {
	withheld := map[store.ID]ledger.Amount{}
	for _, o := range openRecalls.Scan(v, store.All{}, nil) {
		if u, isSetAside := FindUnmatched(v, o.Tenant, Bank, o.External); !isSetAside || !u.Waits() {
			return fmt.Errorf("the recall %q of %s is open, but its statement line is not listed as unmatched", o.External, o.Tenant)
		}
		for _, portion := range o.Withheld {
			withheld[portion.Account] += portion.Amount
		}
	}
	for _, a := range ledger.AllAccounts(v) {
		if a.Recalled != withheld[a.ID] {
			return fmt.Errorf("account %s has %d as recalled, and the open recalls say %d", a.ID, a.Recalled, withheld[a.ID])
		}
	}
	return nil
}
