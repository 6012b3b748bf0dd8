package books_test

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/service/books"
	"coffer/http/service/books/ledgerimport"
	"coffer/store"
)

func copyOf(name string) books.Request {
	return books.Request{Scope: books.Scope{Ledger: name}, Report: books.JournalReport, Format: "copy"}
}

// shopToCopy is a ledger in which ann has 10.00 EUR.
func shopToCopy(t *testing.T) *office {
	o := newOffice(t)
	o.CreateLedger("shop")
	o.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	o.OpenAccounts(ledger.Liability, "EUR", 0, "ann", "bob")
	o.Book(bank.Move("cash", "ann", 1000))
	return o
}

func (o *office) planOfCopy() *ledgerimport.Plan {
	o.Helper()
	file := o.file(o.open("shop"), copyOf("shop"))
	plan, err := ledgerimport.Read(strings.NewReader(file), ledgerimport.Options{}, func(string) (int, bool, error) { return 2, true, nil })
	if err != nil || len(plan.Problems)+len(plan.Warnings)+len(plan.Ignored) > 0 {
		o.Fatal(err, plan.Problems, plan.Warnings, plan.Ignored)
	}
	return plan
}

func TestACopyHasOpenHoldsAndAllMetadataExactly(t *testing.T) {
	largest := map[string]string{}
	for i := range book.MaxPairs {
		largest[fmt.Sprint("key ", i)] = strings.Repeat("\x01\"'😀", books.MaxPairValue/4)
	}
	for _, metadata := range []map[string]string{{"order": "17"}, {"=a": "x,'=1;-2\n+3", "empty": ""}, largest} {
		o := shopToCopy(t)
		texts := book.Texts{Sealed: `{"description":"Rows\n1,2,3\n","metadata":` + string(books.AppendPairs(nil, metadata)) + "}", Tags: []store.Bytes16{{1}}}
		fsmtest.Must(o.Machine, book.ChangeAccount, book.Change{Name: "ann", SetTexts: true, Texts: texts})
		paid := o.Book(bank.Move("cash", "ann", 7), bank.Move("ann", "bob", 7))
		fsmtest.Must(o.Machine, book.AnnotateTransaction, book.Annotation{Of: paid.ID, Read: book.Stamp(""), Texts: texts})
		expiry := o.Clock.Add(store.Day + 1)
		open := fsmtest.Must(o.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "bob", 700), ExpiresAt: expiry, Texts: texts}).State.ID
		fsmtest.Must(o.Machine, book.CaptureHold, book.Capture{ID: open, Amount: 100, Partial: true})
		ended := fsmtest.Must(o.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "bob", 1)}).State.ID
		fsmtest.Must(o.Machine, book.ReleaseHold, book.Releasing{ID: ended})
		closed := o.CloseThrough("shop", paid.Day-1).Through

		plan := o.planOfCopy()
		h := plan.Holds[0]
		o.Equal([]any{len(plan.Holds), h.Posting, h.Captured, h.ExpiresAt, h.Reference, h.Description}, []any{
			1, ledgerimport.Posting{Debit: "ann", Credit: "bob", Amount: 700}, ledger.Amount(100), expiry, "import:" + string(open), "Rows\n1,2,3\n",
		})
		o.Equal([]map[string]string{plan.Accounts[0].Metadata, h.Metadata, plan.Transactions[1].Metadata}, []map[string]string{metadata, metadata, metadata})
		o.Equal([]any{plan.Accounts[0].Description, len(plan.Transactions[1].Postings), plan.ClosedThrough}, []any{h.Description, 2, closed})
	}
}

func TestAHoldThatIsCapturedDuringACopyIsEitherOpenOrBooked(t *testing.T) {
	for part := 1; part <= 6; part++ {
		o := shopToCopy(t)
		hold := fsmtest.Must(o.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "bob", 700)}).State.ID
		left := part
		o.beforePart = func() {
			if left--; left == 0 {
				fsmtest.Must(o.Machine, book.CaptureHold, book.Capture{ID: hold})
			}
		}
		if plan := o.planOfCopy(); left > 0 || len(plan.Holds)+len(plan.Transactions) != 2 {
			t.Errorf("captured before part %d: %d holds and %d transactions", part-left, len(plan.Holds), len(plan.Transactions))
		}
	}
}

func TestACopyThatWouldFreeMoneyIsRefusedBeforeItsFirstByte(t *testing.T) {
	bind := func(o *office) { bank.By(o.Bank, bank.Root, book.Bind, bank.Binding("shop")) }
	for want, prepare := range map[string]func(o *office) (name string){
		"it belongs to a payment API": func(*office) string { return identity.AEVION },
		"payouts are open": func(o *office) string {
			bind(o)
			o.PayOut("rent", "ann", 50)
			return "shop"
		},
		"screening stops these accounts: ann": func(o *office) string {
			o.ImportList()
			fsmtest.Must(o.Machine, book.PutParty, book.Naming{Name: "olga", Who: book.Who{Sealed: "s", Facts: "f"}, Accounts: []string{"ann"}})
			return "shop"
		},
		"only while their screening is clear": func(o *office) string {
			o.ImportList()
			checked := fsmtest.Must(o.Machine, book.AskScreening, book.Screening{Who: book.Who{Sealed: "s", Facts: "f"}})
			o.PassChecks()
			fsmtest.Must(o.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "bob", 5), Screening: checked.ID})
			return "shop"
		},
		"withheld for recalls of the bank on these accounts: ann": func(o *office) string {
			bind(o)
			line := func(amount ledger.Amount) store.ID {
				return o.ImportLine(payment.Line{Day: payment.DayOf(o.Clock), Amount: amount, Currency: "EUR", EndToEnd: 7, Reversal: amount < 0}, payment.Receipt{})
			}
			fsmtest.Must(o.Machine, book.BookLine, book.LineBooking{Line: line(60), Postings: []book.Posting{bank.Move("cash", "ann", 60)}})
			line(-60)
			return "shop"
		},
	} {
		t.Run(want, func(t *testing.T) {
			o := shopToCopy(t)
			name := prepare(o)
			var file strings.Builder
			refusal, _ := fsm.AsRejection(copyOf(name).Write(&file, o.open(name)))
			if refusal == nil || file.Len() > 0 {
				t.Fatalf("wrote %q", file.String())
			}
			if reason, _ := refusal.Detail("reason"); !strings.Contains(reason.Text, want) {
				t.Error(refusal)
			}
		})
	}
}

func TestACopyHasTheUsedReferencesAndTheLastDayOfItsLines(t *testing.T) {
	o := shopToCopy(t)
	bank.By(o.Bank, bank.Root, book.Bind, bank.Binding("shop"))
	fsmtest.Must(o.Machine, book.CancelPayout, o.PayOut("=rent", "ann", 50))
	for _, text := range []string{"room", ""} {
		placing := book.Placing{Posting: bank.Move("ann", "bob", 1), Reference: book.Reference{Text: text}}
		fsmtest.Must(o.Machine, book.ReleaseHold, book.Releasing{ID: fsmtest.Must(o.Machine, book.PlaceHold, placing).State.ID})
	}
	last := payment.DayOf(o.Clock).Plus(-2)
	for _, day := range []payment.Day{last, last.Plus(-5)} {
		o.ImportLine(payment.Line{Day: day, Amount: 5, Currency: "EUR"}, payment.Receipt{})
	}
	var got []book.Past
	for _, p := range o.planOfCopy().Past {
		got = append(got, book.Past{Kind: p.Kind, Reference: p.Reference, Through: p.Through})
	}
	o.Equal(got, []book.Past{{Kind: book.PastHold, Reference: "room"}, {Kind: book.PastPayout, Reference: "=rent"}, {Kind: book.PastLines, Through: last}})
}
