package payment

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// openRecall is a recall that waits. Its money is withheld on the accounts that its credit has gone to.
type openRecall struct {
	Tenant   string    `cbor:"1,keyasint"`
	External string    `cbor:"2,keyasint"`
	Credit   string    `cbor:"3,keyasint,omitempty"` // the id of that line, once it is found
	Withheld []Portion `cbor:"4,keyasint,omitempty"`
}

type lineKey = store.Pair[store.Text, store.Text]

func lineNamed(tenant, external string) lineKey {
	return store.PairOf(store.Text(tenant), store.Text(external))
}

var openRecalls = store.NewTable("payment.open_recalls", func(o *openRecall) lineKey { return lineNamed(o.Tenant, o.External) }).Since(5)

// openRecall is for a line that waits. FollowRecalls does the rest.
func (l *Line) openRecall(ctx *fsm.Context) {
	isRecall := l.Amount < 0 && l.Reversal && l.Doubt != Doubtful
	if isRecall && ctx.Version >= 5 && !openRecalls.Has(ctx, lineNamed(l.Tenant, l.External)) {
		openRecalls.Put(ctx, openRecall{Tenant: l.Tenant, External: l.External})
	}
}

// FollowRecalls ends each command that may have booked a credit or a recall, in whichever order the two come.
// It frees what ended recalls have withheld, and withholds the credits of those that wait.
func FollowRecalls(ctx *fsm.Context, tenant string) {
	var all []openRecall
	for _, o := range openRecalls.Scan(ctx, store.Text(tenant), nil) {
		all = append(all, o)
	}
	for _, o := range all {
		u, isSetAside := FindUnmatched(ctx, tenant, Bank, o.External)
		switch {
		case !isSetAside || !u.Waits():
			o.end(ctx)
		case len(o.Withheld) == 0:
			o.withhold(ctx, &u)
		}
	}
}

func (o openRecall) withhold(ctx *fsm.Context, u *Unmatched) {
	l, _ := LineOf(ctx, o.Tenant, o.External)
	portions := []Portion{{HolderOfReference(ctx, o.Tenant, u.Reference), u.Amount}}
	credit, found := l.findCredit(ctx)
	if found {
		portions = credit.portions(ctx)
	}
	for _, portion := range portions {
		a, _ := ledger.Get(ctx, portion.Account)
		portion.Amount = min(portion.Amount, u.Amount, ledger.MaxAmount-a.Recalled)
		if a.Currency == u.Currency && a.Signed(portion.Amount) > 0 {
			ledger.AddRecalled(ctx, a.ID, portion.Amount)
			o.Withheld = append(o.Withheld, portion)
		}
	}
	if len(o.Withheld) > 0 || o.Credit != credit.External {
		o.Credit = credit.External
		openRecalls.Put(ctx, o)
	}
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
		o.end(ctx)
	}
}

// ErrRecallOpen refuses to dismiss a recall whose credit is booked or still waits. Its money could leave then, and nobody would bear the loss.
var ErrRecallOpen = fsm.Reject(fsm.Conflict, "recall_must_be_booked")

// RecallAdvice is what every surface says with ErrRecallOpen.
const RecallAdvice = "The bank has taken a credit back, so somebody has to bear this line. Book it to the customer or as a charge. If the credit still waits, close that first."

func (u *Unmatched) checkDismissal(r store.Reader) error {
	o, _ := openRecalls.Get(r, lineNamed(u.Tenant, u.External))
	credit, isSetAside := FindUnmatched(r, u.Tenant, Bank, o.Credit)
	mayBeSpent := len(o.Withheld) > 0 || isSetAside && credit.Waits()
	if u.Rail == Bank && mayBeSpent && ledger.WithholdsRecalls(r) {
		return ErrRecallOpen
	}
	return nil
}

// isRecalled reports whether a recall of a credit waits, and holds its return to the payer back.
func isRecalled(r store.Reader, tenant, credit string) bool {
	for _, o := range openRecalls.Scan(r, store.Text(tenant), nil) {
		if o.Credit == credit {
			return ledger.WithholdsRecalls(r)
		}
	}
	return false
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
