package payment

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// openRecall is a recall that waits. Its money is withheld on the accounts that its credit has gone to.
type openRecall struct {
	Tenant   string    `cbor:"1,keyasint"`
	External string    `cbor:"2,keyasint"`
	Credits  []string  `cbor:"3,keyasint,omitempty"` // the ids of the lines that it may take back
	Withheld []Portion `cbor:"4,keyasint,omitempty"`
	IsSpare  bool      `cbor:"5,keyasint,omitempty"` // see findCredits
	// IsUnmarked says that the bank has not called the debit a reversal. It is no recall until it has Credits.
	IsUnmarked bool `cbor:"6,keyasint,omitempty" since:"6"`
}

type lineKey = store.Pair[store.Text, store.Text]

func lineNamed(tenant, external string) lineKey {
	return store.PairOf(store.Text(tenant), store.Text(external))
}

var openRecalls = store.NewTable("payment.open_recalls", func(o *openRecall) lineKey { return lineNamed(o.Tenant, o.External) }).Since(5)

// openRecall is for a line that waits. findRecalledCredits does the rest.
func (l *Line) openRecall(ctx *fsm.Context) {
	if l.Amount >= 0 || ctx.Version < 5 {
		return
	}
	o, isOpen := openRecalls.Get(ctx, lineNamed(l.Tenant, l.External))
	if o.IsUnmarked && l.Reversal { // A later file has the mark.
		o.end(ctx)
		isOpen = false
	}
	if !isOpen && (l.Reversal || l.mayBeUnmarkedRecall(ctx)) {
		openRecalls.Put(ctx, openRecall{Tenant: l.Tenant, External: l.External, IsUnmarked: !l.Reversal})
	}
}

// findRecalledCredits ends each step of an import, because a credit and its recall may come in either order.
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

// FollowRecalls ends each other command that has booked a line. If that is a recall, it frees what was withheld. If it is
// a recalled credit, it withholds the money where that has gone.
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

// follow works out anew what a recall withholds. It writes only if that has changed.
func (o openRecall) follow(ctx *fsm.Context) {
	u, isSetAside := FindUnmatched(ctx, o.Tenant, Bank, o.External)
	if !isSetAside || !u.Waits() {
		o.conclude(ctx, &u)
		return
	}
	claims := o.claims(ctx, &u)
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

// claims returns what a recall has to withhold. No account bears more than the recall's amount.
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

// EndRecall frees what a line withholds, if it is a recall. The caller books the line in the same command.
func (u *Unmatched) EndRecall(ctx *fsm.Context) {
	if o, isOpen := openRecalls.Get(ctx, lineNamed(u.Tenant, u.External)); isOpen {
		o.conclude(ctx, u)
	}
}

// conclude ends a recall for good. Unless it is dismissed, the return of its credit stays held back.
// Of several credits that fit, that holds only for those whose return is approved already.
func (o openRecall) conclude(ctx *fsm.Context, recall *Unmatched) {
	o.end(ctx)
	if recall.isDismissed() {
		return
	}
	stated, _ := LineOf(ctx, o.Tenant, o.External)
	for _, external := range withPieces(ctx, o.Tenant, o.Credits) {
		credit, isSetAside := FindUnmatched(ctx, o.Tenant, Bank, external)
		mayGoBack := credit.Cleared == AsReturn || credit.Waits() && len(o.Credits) == 1
		if isSetAside && mayGoBack {
			addTakenBack(ctx, o.Tenant, external, -stated.Amount)
		}
	}
}

// addTakenBack raises TakenBack of a stored credit, at most to all of it.
func addTakenBack(ctx *fsm.Context, tenant, external string, amount ledger.Amount) {
	if amount <= 0 {
		return
	}
	credit, _ := FindUnmatched(ctx, tenant, Bank, external)
	credit.TakenBack = min(credit.TakenBack.PlusCapped(amount), credit.Amount)
	unmatched.Put(ctx, credit)
}

// MayGoBack reports whether staff may return a line to its payer. Entering a return that a restore has lost sends nothing.
// A credit for ACH returns has no payer, and its money goes back to the customers.
func (u *Unmatched) MayGoBack(r store.Reader) bool {
	isBack := u.TakenBack > 0 && ledger.WithholdsRecalls(r)
	return !u.Debit && u.Reason != ACHReturn && (!isBack || u.ReturnWasSent(r))
}

// Withheld returns the accounts that have got the credit which a waiting line recalls, each with the part that it has to bear.
func (u *Unmatched) Withheld(r store.Reader) []Portion {
	o, _ := openRecalls.Get(r, lineNamed(u.Tenant, u.External))
	return o.Withheld
}

// KnowsCredit reports whether exactly one credit fits a waiting recall. If not, Withheld names who may have got it.
func (u *Unmatched) KnowsCredit(r store.Reader) bool {
	o, _ := openRecalls.Get(r, lineNamed(u.Tenant, u.External))
	return len(o.Credits) == 1
}

// AnyOpenRecall returns one of the recalls that wait on a bank account.
func AnyOpenRecall(r store.Reader, tenant string) (Unmatched, bool) {
	for _, o := range openRecalls.Scan(r, store.Text(tenant), nil) {
		if !o.IsUnmarked || len(o.Credits) > 0 {
			return FindUnmatched(r, tenant, Bank, o.External)
		}
	}
	return Unmatched{}, false
}

// ErrRecallOpen refuses to dismiss a recall whose credit is booked, returned or still waits. Its money could leave then, and nobody would bear the loss.
var ErrRecallOpen = fsm.Reject(fsm.Conflict, "recall_must_be_booked")

// RecallAdvice is what every surface says with ErrRecallOpen.
const RecallAdvice = "The bank has taken a credit back, so somebody has to bear this line. Book it to the customer or as a charge. If its credit still waits, or the bank has undone the recall, dismiss that line first."

func (u *Unmatched) checkDismissal(r store.Reader) error {
	if u.Reason == Doubtful { // Only a person can tell whether the bank has stated one recall twice.
		return nil
	}
	o, _ := openRecalls.Get(r, lineNamed(u.Tenant, u.External))
	creditIsOpen := slices.ContainsFunc(withPieces(r, u.Tenant, o.Credits), func(external string) bool {
		credit, isSetAside := FindUnmatched(r, u.Tenant, Bank, external)
		return isSetAside && (credit.Waits() || credit.Cleared == AsReturn)
	})
	mayBeSpent := len(o.Withheld) > 0 || creditIsOpen
	l, _ := LineOf(r, u.Tenant, u.External)
	if u.Rail == Bank && !o.IsUnmarked && mayBeSpent && ledger.WithholdsRecalls(r) && !l.isUndone(r) {
		return ErrRecallOpen
	}
	return nil
}

// IsRecalled reports whether a recall of a credit waits or is booked, and holds its return to the payer back.
func IsRecalled(r store.Reader, tenant, credit string) bool {
	for _, o := range openRecalls.Scan(r, store.Text(tenant), nil) {
		if slices.Contains(withPieces(r, tenant, o.Credits), credit) {
			return ledger.WithholdsRecalls(r)
		}
	}
	u, _ := FindUnmatched(r, tenant, Bank, credit)
	return u.TakenBack > 0 && ledger.WithholdsRecalls(r)
}

// RecallKind is the kind of the effect that says that the bank is taking a cleared credit back.
const RecallKind = "recall of the line"

// NoteRecall makes a recall a ground of the decision on its credit.
func (u *Unmatched) NoteRecall(ctx *fsm.Context) {
	if ctx.IsRecording() && IsRecalled(ctx, u.Tenant, u.External) {
		ctx.NoteObject(fsm.Object{Kind: RecallKind, ID: u.External, Fields: []fsm.Field{fsm.Flag("booked", u.TakenBack > 0)}})
	}
}

func recallsAddUp(v *store.View) error {
	withheld := map[store.ID]ledger.Amount{}
	for _, o := range openRecalls.Scan(v, store.All{}, nil) {
		if u, isSetAside := FindUnmatched(v, o.Tenant, Bank, o.External); !isSetAside || !u.Waits() {
			return fmt.Errorf("the recall %q of %s is open, and its line does not wait", o.External, o.Tenant)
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
