package payment

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// MaxPieces is the largest number of pieces that one command may cut from a line. The remainder can be cut again.
const MaxPieces = 50

// Piece is a part of a line that staff account for on its own. Its Row is not stored yet.
type Piece struct {
	Line Line
	Row  Unmatched
}

// Cut replaces an unmatched line with pieces of the given amounts, which are negative for debits. The caller must book each
// piece in the same command. Any remainder becomes one more piece, which stays unmatched.
//
// Pieces appear in no bank file, so imports never match them. Later files and recalls are still compared with the original
// line.
func (l *Line) Cut(ctx *fsm.Context, u *Unmatched, amounts []ledger.Amount) (pieces []Piece, err error) {
	rest, err := l.restAfter(ctx, u, amounts)
	if err != nil {
		return nil, err
	}
	intake := IntakeOf(ctx, l.Tenant)
	for _, amount := range amounts {
		pieces = append(pieces, l.addPiece(ctx, u, &intake, amount))
	}
	if rest != 0 {
		open := l.addPiece(ctx, u, &intake, rest)
		open.Line.follow(ctx, Credit{Reason: u.Reason, Payment: u.Payment})
		if u.TakenBack > 0 { // The booked pieces absorb the recalled amount first.
			addTakenBack(ctx, l.Tenant, open.Line.External, u.TakenBack-(l.Amount-rest))
		}
	}
	intake.Steps++ // Invalidate any prepared import step, which would use the same line numbers.
	intakes.Put(ctx, intake)
	lines.Put(ctx, *l)
	splits.Put(ctx, split{Tenant: l.Tenant, External: l.External, Debit: l.Amount < 0})
	if IsBound(ctx, l.Tenant) {
		dropLine(ctx, externalOf(l.Tenant, Bank, l.External))
		touchLine(ctx, l.Tenant, l.External)
	}
	return pieces, nil
}

// restAfter validates the amounts of a cut, and returns what remains of the line. A reversal must be cut without a
// remainder, because its money is withheld only while the original line is unmatched. The one remainder allowed equals the
// dismissed part of the recalled credit, which nobody has received.
func (l *Line) restAfter(r store.Reader, u *Unmatched, amounts []ledger.Amount) (ledger.Amount, error) {
	isUnfit := func(amount ledger.Amount) bool {
		return amount == 0 || amount > ledger.MaxAmount || amount < -ledger.MaxAmount
	}
	if l.Number == 0 || u.ReturnWasSent(r) {
		return 0, ErrLineUnfit
	}
	if len(amounts) == 0 || len(amounts) > MaxPieces || slices.ContainsFunc(amounts, isUnfit) {
		return 0, ErrPartsMisfitted
	}
	rest := l.Amount
	for _, amount := range amounts {
		rest -= amount
	}
	isPart := min(l.Amount, 0) < rest && rest < max(l.Amount, 0)
	if rest != 0 && (!isPart || l.Reversal && rest != -l.dismissedOfCredit(r)) {
		return 0, ErrPartsMisfitted
	}
	return rest, nil
}

// dismissedOfCredit adds up the dismissed pieces of the one credit that a recall takes back.
func (l *Line) dismissedOfCredit(r store.Reader) (sum ledger.Amount) {
	credits, _ := l.findCredits(r)
	if len(credits) != 1 {
		return 0
	}
	for _, external := range withPieces(r, l.Tenant, credits)[1:] {
		piece, isSetAside := FindUnmatched(r, l.Tenant, Bank, external)
		if isSetAside && !piece.Debit && piece.isDismissed() {
			sum += piece.Amount
		}
	}
	return sum
}

func (l *Line) addPiece(ctx *fsm.Context, u *Unmatched, intake *Intake, amount ledger.Amount) Piece {
	intake.Lines++
	l.Pieces = append(slices.Clip(l.Pieces), intake.Lines)
	piece := Line{
		Tenant: l.Tenant, Number: intake.Lines, External: fmt.Sprintf("%s+%d", l.External, len(l.Pieces)), IsPiece: true,
		Amount: amount, Currency: l.Currency, Account: l.Account, Details: l.Details, Reversal: l.Reversal, Doubt: l.Doubt,
		Day: l.Day, ValueDay: l.ValueDay, Undated: l.Undated, At: l.At, ReportedIn: l.ReportedIn,
	}
	for piece.idIsUsed(ctx) {
		piece.External += "~"
	}
	lines.Put(ctx, piece)
	row := piece.unmatched()
	row.Reason = u.Reason
	row.Payment = u.Payment
	return Piece{Line: piece, Row: row}
}

// withPieces returns the ids of some lines, and those of all pieces into which they were cut.
func withPieces(r store.Reader, tenant string, externals []string) []string {
	all := slices.Clone(externals)
	for i := 0; i < len(all); i++ {
		l, _ := LineOf(r, tenant, all[i])
		for _, number := range l.Pieces {
			piece, _ := LineAt(r, tenant, number)
			all = append(all, piece.External)
		}
	}
	return all
}
