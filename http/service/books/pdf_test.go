package books_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"coffer/fsm/ledger"
	"coffer/http/service/books"
)

// pdfPages returns the text of each page as Poppler reads it, with one space between words.
func pdfPages(t *testing.T, s books.Statement) (pages []string) {
	t.Helper()
	file := statementFile(t, "pdf", s)
	text, err := readWith(t, file, "pdftotext", "-layout", "-", "-")
	if err != nil || strings.Contains(text, "Syntax") {
		t.Fatal(err, text)
	}
	for page := range strings.SplitSeq(strings.TrimSuffix(text, "\f"), "\f") {
		pages = append(pages, books.OneLine(norm.NFKC.String(page)))
	}
	return pages
}

func pageSays(t *testing.T, page string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(page, text) {
			t.Errorf("%q is not in: %s", text, page)
		}
	}
}

func TestAPDFPrintsManyScripts(t *testing.T) {
	texts := []string{
		"Жалақы әғқңөұүһі ӘҒҚҢӨҰҮҺІ", "Ενοίκιο Νοεμβρίου", "Żółć, señor, İstanbul, Größe", "Tiền thuê nhà Việt Nam", "تحويل من محمد", "שכר דירה",
		"十一月房租 給料 ありがとう 월세", "ქირა Վարձ 100 ₸ €", `{nb} (a) \ ) Tj ET`,
	}
	lines := []books.Line{lineOf(1, "", "Pizza 🍕\x00क")}
	for _, text := range texts {
		lines = append(lines, lineOf(125050, "order-17", text))
	}
	pageSays(t, pdfPages(t, madeStatement(ledger.Liability, 0, lines...))[0], append(texts, "Pizza [U+1F355] [U+0915]", "Reference: order-17")...)
}

func TestEveryPageOfAPDFCanBeReadAlone(t *testing.T) {
	lines := append(slices.Repeat([]books.Line{lineOf(100, "", "Sale")}, 40), lineOf(-5000, "", strings.Repeat("word ", 1000)))
	pages := pdfPages(t, madeStatement(ledger.Liability, 250, lines...))
	for i, page := range pages {
		pageSays(t, page, "Ledger shop", "Account customers:ann", "Period 2026-11-01 to 2026-11-30", "Currency EUR",
			"Date Description Debit Credit Balance", fmt.Sprintf("Page %d of %d", i+1, len(pages)))
	}
	pageSays(t, pages[0], "2026-11-01 Opening balance 2.50 2026-11-02 Sale 1.00 3.50")
	pageSays(t, pages[1], fmt.Sprintf("Brought forward %d.50", 2+strings.Count(pages[0], "Sale")))
	pageSays(t, pages[len(pages)-1], "Totals 50.00 40.00 2026-11-30 Closing balance -7.50")
	if all := strings.Join(pages, " "); strings.Count(all, "Sale") != 40 || strings.Count(all, "word") != 1000 {
		t.Errorf("text is lost: %s", all)
	}
}

func TestAPDFPutsADebitUnderDebit(t *testing.T) {
	for kind, amount := range map[ledger.Kind]ledger.Amount{ledger.Asset: 777, ledger.Liability: -777} {
		text, err := readWith(t, statementFile(t, "pdf", madeStatement(kind, 1000, lineOf(amount, "", "Sale"))), "pdftotext", "-tsv", "-", "-")
		var ends []float64
		for row := range strings.Lines(text) {
			if cells := strings.Fields(row); len(cells) == 12 && (cells[11] == "Debit" || cells[11] == "7.77") {
				var x, width float64
				if _, err := fmt.Sscan(cells[6]+" "+cells[8], &x, &width); err != nil {
					t.Fatal(err)
				}
				ends = append(ends, x+width)
			}
		}
		if err != nil || len(ends) != 3 || slices.Max(ends)-slices.Min(ends) > 0.5 {
			t.Errorf("kind %d: heading, line and total end at %v, %v", kind, ends, err)
		}
	}
}

func TestAPDFOfAnEmptyPeriodSaysSo(t *testing.T) {
	s := madeStatement(ledger.Liability, 5)
	s.From = 0
	pageSays(t, pdfPages(t, s)[0], "from the beginning to 2026-11-30", "There are no transactions in this period.", "Closing balance 0.05", "Page 1 of 1")
}

func TestAPDFHasRoomForTheLargestAmounts(t *testing.T) {
	s := madeStatement(ledger.Asset, 0, lineOf(-math.MaxInt64, "", "Out"), lineOf(math.MaxInt64, "", "In"))
	s.Name = strings.Repeat("customers:", 19) + "ann"
	pageSays(t, pdfPages(t, s)[0], "Out 92233720368547758.07 -92233720368547758.07", "Totals 92233720368547758.07 92233720368547758.07")
}

func TestAPDFHasLimits(t *testing.T) {
	lines := slices.Repeat([]books.Line{lineOf(1, "order-17", "Sale")}, books.MaxPDFLines+1)
	if file := statementFile(t, "pdf", madeStatement(ledger.Liability, 0, lines[1:]...)); len(file) > 2<<20 {
		t.Errorf("the longest has %d bytes", len(file))
	}
	refusesStatement(t, "pdf", madeStatement(ledger.Liability, 0, lines...), "10000 lines")
	lines = slices.Repeat([]books.Line{lineOf(1, "", strings.Repeat("W", 1000))}, 2500)
	refusesStatement(t, "pdf", madeStatement(ledger.Liability, 0, lines...), "1000 pages")
}
