package bankimport_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

// finalize puts the newest version in force, and fills its indexes.
func (b *books) finalize() {
	b.importer.Proposer = b.Proposer()
	bank.By(b.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
	b.AsNode(func() { fsmtest.Must(b.Machine, fsm.FillIndexes, fsm.Nothing{}) })
}

// takeInVersion1 logs a file as release 0.1 did: one receipt for each entry or part, known by its reference alone.
func (b *books) takeInVersion1(rows ...payment.Receipt) {
	for i := range rows {
		rows[i].Currency = "COP"
	}
	bank.By(b.Bank, operator, payment.CreditReceipts, payment.Receipts{Tenant: identity.Qash, Rail: payment.Bank, Rows: rows})
}

// payInReceipt is the receipt of a credit that names the partner. PartOf is the reference of its entry, if it is a part.
func (b *books) payInReceipt(amount ledger.Amount, external, partOf string) payment.Receipt {
	reference, _ := payment.FindReference(b.payIn)
	return payment.Receipt{External: external, Reference: reference, Amount: amount, PartOf: partOf}
}

func TestWhatVersion1HasTakenStaysKnownAndWhatItLostIsFound(t *testing.T) {
	b := newBooks(t, fsmtest.Options{Version: 1})
	batch := entry{day: 2, amount: 300, ref: "C", parts: []entry{topUp(2, 100, ""), topUp(2, 200, "P2")}}
	files := []string{
		statementOf(1, 0, topUp(2, 150, "SO"), batch, entry{day: 2, amount: -3, ref: "SO"}, entry{day: 2, amount: 9, ref: "U"}),
		statementOf(2, 456, topUp(3, 150, "SO")),
	}
	b.takeInVersion1(b.payInReceipt(150, "SO", ""), b.payInReceipt(100, "C#1", "C"), b.payInReceipt(200, "P2", "C"),
		payment.Receipt{External: "SO", Amount: 3, Debit: true}, payment.Receipt{External: "U", Amount: 9})
	b.takeInVersion1(b.payInReceipt(150, "SO", ""))
	stray := waits{payment.NoPayout: -3, payment.NoPartner: 9}
	b.Equal(b.standing(), partnerMoney{450, stray})

	b.finalize()
	b.Equal(b.take(files[0]).New, int64(0))
	b.Equal(b.take(files[1]).New, int64(1))
	b.Equal(b.standing(), partnerMoney{600, stray})
	_, details := b.line("C#1")
	b.Equal(details.Text, "Top-up "+b.payIn)
}

func TestWhatVersion1HasSetAsideOrSplitCountsOnce(t *testing.T) {
	b := newBooks(t, fsmtest.Options{Version: 1})
	b.takeInVersion1(b.payInReceipt(100, "SO", ""))
	b.takeInVersion1(b.payInReceipt(200, "SO", ""))
	b.takeInVersion1(b.payInReceipt(10, "P1", "C"), b.payInReceipt(20, "P2", "C"))
	b.Equal(b.standing(), partnerMoney{130, waits{payment.OtherFacts: 200}})

	b.finalize()
	b.take(statementOf(1, 0, topUp(2, 100, "SO")))
	b.take(statementOf(2, 100, topUp(9, 200, "SO")))
	b.take(report("R", entry{day: 2, amount: 30, ref: "C", parts: []entry{topUp(2, 10, ""), topUp(2, 20, "")}}))
	b.Equal(b.standing(), partnerMoney{330, waits{payment.Doubtful: 30}})
}

// oldRelease logs the steps of an import as the release of a version did, without the members that came later.
type oldRelease struct {
	fsm.Proposer
	version uint32
}

func (o oldRelease) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	if r.Command == payment.RecordLines.Name {
		var step payment.Step
		if err := store.Decode(r.Payload, &step); err != nil {
			return fsm.Outcome{}, err
		}
		store.Trim(&step, o.version)
		r.Payload = store.Encode(&step)
	}
	return o.Proposer.Propose(ctx, r)
}

// importAsVersion makes the imports log what an earlier release did, until the upgrade is finalized.
func (b *books) importAsVersion(version uint32) {
	b.importer.Proposer = oldRelease{b.Proposer(), version}
}

func TestGrossLinesThatWaitedInVersion5AreMatchedByTheNextImport(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{Version: 5}, 1)
	b.importAsVersion(5)
	file := statementOf(1, 5000, debitOfFirst("D"), returnOfFirst("R"))
	b.answer(grossFiles()[0], file)
	b.Equal(b.standing().Waiting, waits{payment.OtherState: 0})
	b.finalize()
	b.answer(file)
	b.Equal(b.standing().Waiting, waits(nil))
}

func TestANodeTracesTheLinesOfVersion5(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{Version: 5}, 1)
	b.importAsVersion(5)
	b.answer(statementOf(7, 0, topUp(2, 500, "IN"), entry{day: 3, amount: -400, ref: "OUT", endToEnd: b.digits[0]}))
	b.finalize()
	b.Equal(b.bankColumns(), []string{"no. 7 of 2026-03-03,IN,2026-03-02", "no. 7 of 2026-03-03,OUT,2026-03-03"})
}

func TestASecondEqualDepositIsBookedAfterTheStatementsOfVersion5(t *testing.T) {
	b := newBooks(t, fsmtest.Options{Version: 5})
	b.importAsVersion(5)
	files := []string{
		markedAsDuplicate(statementOf(9, 500, topUp(3, 7, "C"))),
		statementOf(1, 0, topUp(2, 100, "A")),
		statementOf(2, 100, entry{day: 2, amount: -100, ref: "S"}),
	}
	for _, file := range files {
		b.take(file)
	}
	b.finalize()
	for _, file := range append(files, statementOf(3, 0, topUp(2, 100, "B"))) {
		b.take(file)
	}
	b.Equal(b.standing().Credited, ledger.Amount(207))
}

// importWith imports a bank's own CSV.
func (b *books) importWith(columns, file string) error {
	request := b.request(file)
	request.Columns = columns
	_, err := b.importer.Import(b.Context(), request)
	return err
}

// Until release 0.6, a ledger that began before version 3 read such files leniently. Each case has a file from which today's
// reader makes the entries that the lenient one made of the bank's file.
func TestALineThatWasReadLenientlyIsNotBookedAgain(t *testing.T) {
	const (
		header  = "Day;Ref;Sum;Each;Text;Status\n"
		columns = "date=Day,reference=Ref,amount=Sum,text=Text,currency=COP"
		booked  = header + "2026-03-02;REF;1,00;;PAYIN;Booked\n"
		figures = booked + ";;;1,08;Rate;\n;;;0,50;Charge;\n"
		texts   = booked + ";;;;Rate;\n;;;;Charge;\n"
		later   = "2026-03-03;;0,07;;PAYIN;Booked\n"
	)
	for name, c := range map[string]struct {
		asRead, fromBank string
		refusal          string   // of the bank's file as it is
		corrected, added string   // the file and the further columns with which it is imported again
		waitsWith        []string // the references with which the line looks different now, and is left to a person
	}{
		"an unknown status": {
			asRead: booked, fromBank: strings.Replace(booked, "Booked", "Sent", 1), refusal: `the status "Sent" in column 6`,
			corrected: strings.Replace(booked, "Booked", "Sent", 1), added: ",booked=Sent",
		},
		"an empty status": {
			asRead: booked, fromBank: strings.Replace(booked, "Booked", "", 1), refusal: `the status "(empty)" in column 6`,
			corrected: strings.Replace(booked, "Booked", "", 1), added: ",status=none",
		},
		"a pending row of another width": {
			asRead: booked, fromBank: booked + "Pending;;2,00;;Shop;;Paris\n", refusal: "the row has 7 cells", corrected: booked,
		},
		"figures that now make a sum": {asRead: texts, corrected: figures, waitsWith: []string{"B-1", ""}},
		"figures that are now a text": {asRead: texts, corrected: figures, added: ",text=Each", waitsWith: []string{""}},
	} {
		for kind, reference := range map[string]string{"with a reference": "B-1", "without one": ""} {
			t.Run(name+", "+kind, func(t *testing.T) {
				fill := strings.NewReplacer("REF", reference).Replace
				b := newBooks(t, fsmtest.Options{Version: 2})
				b.importAsVersion(2)
				b.must(b.importWith(columns, fill(c.asRead)))
				b.finalize()
				if c.refusal != "" {
					refusal, isRefused := fsm.AsRejection(b.importWith("", fill(c.fromBank)))
					b.Equal(isRefused && bankimport.ErrFile.Is(refusal), true)
					reason, _ := refusal.Detail("reason")
					b.Equal(strings.Contains(reason.Text, c.refusal), true)
				}
				b.must(b.importWith(columns+c.added, fill(c.corrected)))
				b.Equal(b.standing().Credited, ledger.Amount(100))
				b.must(b.importWith(columns+c.added, fill(c.corrected)+later))
				want := partnerMoney{Credited: 107}
				if slices.Contains(c.waitsWith, reference) {
					want.Waiting = waits{payment.Doubtful: 100}
				}
				b.Equal(b.standing(), want)
			})
		}
	}
}
