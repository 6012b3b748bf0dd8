package ledgerimport

import (
	"bufio"
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/http/service/bank/statement"
)

// hledgerColumns are those that only the CSV of hledger print has. Its txnidx and commodity stand for
// transaction and currency in any file.
var hledgerColumns = []string{"date2", "status", "code", "comment", "postingstatus", "postingcomment"}

// virtualPrefix and a currency name the other side of hledger's unbalanced virtual postings.
const virtualPrefix = "equity:virtual:"

// asPrinted matches the start of a file that no spreadsheet has saved, since hledger also quotes numbers.
var asPrinted = regexp.MustCompile(`^\x{feff}?"txnidx","date",.*\n"\d+","`)

func isAsPrinted(in *bufio.Reader) bool {
	start, _ := in.Peek(512) // A shorter file is matched as far as it goes.
	return asPrinted.Match(start)
}

// hledgerFile is what the reader keeps of a file of hledger until its end.
type hledgerFile struct {
	asPrinted bool
	notes     map[string]*notes     // by the id of a transaction
	zeros     map[string]bool       // ids of transactions with a row of 0
	unknown   map[string]*commodity // as they are written
	firstUse  map[int]int           // by the place of an account, the lowest txnidx of its rows

	virtual, dated, overfull lineCount
}

// commodity is one that the ledger does not know.
type commodity struct {
	line, decimals int
}

func newHledgerFile(asPrinted bool) *hledgerFile {
	return &hledgerFile{
		asPrinted: asPrinted, notes: map[string]*notes{}, zeros: map[string]bool{}, unknown: map[string]*commodity{}, firstUse: map[int]int{},
	}
}

// sides returns debit and credit of a row. hledger prints no marks between thousands, and each commodity
// has its own decimal mark, so a comma in its own output can only be that.
func (r *reader) sides(in statement.SheetRow) (debit, credit string) {
	debit, credit = in.Cell(r.debit), in.Cell(r.credit)
	if r.hledger.asPrinted && !strings.Contains(debit+credit, ".") {
		return strings.Replace(debit, ",", ".", 1), strings.Replace(credit, ",", ".", 1)
	}
	return debit, credit
}

// hledgerRow reads one posting. Its account has a provisional name until nameAccounts.
func (r *reader) hledgerRow(in statement.SheetRow) error {
	h, line, number := r.hledger, in.Line(), in.Cell("txnidx")
	if err := checkID(line, "txnidx", number); err != nil {
		return err
	}
	if number == "" {
		return faultAt(line, "the row has no txnidx: if it is a total or a note, delete it")
	}
	id := strings.TrimPrefix(r.Options.IDPrefix+":"+plainNumber(number), ":")
	h.note(id, in)
	debit, credit := r.sides(in)
	if strings.Trim(debit+credit, "0.,-") == "" { // It often has no commodity.
		h.zeros[id] = true
		return nil
	}
	currency, err := r.commodityOf(line, in.Cell(r.currency), debit+credit)
	if err != nil || currency == "" {
		return err
	}
	name, unbalanced := bareAccount(in.Cell("account"))
	if name == "" {
		return faultAt(line, "the row has no account: if it is a total or a note, delete it")
	}
	one := row{line: line, account: r.placeOriginal(line, digits(plainNumber(number)), name, currency)}
	if r.kind == Accounts {
		return nil
	}
	err = r.readCells(&one, in.Cell("date"), debit, credit)
	if err == nil {
		err = r.join(one, id, in, false)
	}
	if err != nil || !unbalanced {
		return err
	}
	h.virtual.add(line)
	other := row{line: line, account: r.placeOriginal(line, 0, virtualPrefix+currency, currency), debit: one.credit, credit: one.debit}
	return r.join(other, id, in, false)
}

// bareAccount takes the brackets off a virtual posting. Round ones mean that it has no other side.
func bareAccount(written string) (name string, unbalanced bool) {
	for _, brackets := range [...]string{"[]", "()"} {
		if len(written) >= 2 && written[0] == brackets[0] && written[len(written)-1] == brackets[1] {
			return strings.TrimSpace(written[1 : len(written)-1]), brackets == "()"
		}
	}
	return written, false
}

// commodityOf returns the currency of a commodity, or nothing for one that refuseUnknown will list.
func (r *reader) commodityOf(line int, written, amount string) (string, error) {
	currency := r.Options.currencyOf(written)
	known, err := r.knows(currency)
	if known || err != nil {
		return currency, err
	}
	c := r.hledger.unknown[written]
	if c == nil {
		c = &commodity{line: line}
		r.hledger.unknown[strings.Clone(written)] = c
	}
	if mark := strings.LastIndexAny(amount, ".,"); mark >= 0 {
		fraction := amount[mark+1:]
		if len(fraction) > maxDecimals { // hledger pads to the longest price.
			fraction = strings.TrimRight(fraction, "0")
		}
		c.decimals = max(c.decimals, min(len(fraction), maxDecimals))
	}
	return "", nil
}

// refuseUnknown lists each commodity once that the ledger does not know.
func (r *reader) refuseUnknown() {
	r.Unknown = slices.Sorted(maps.Keys(r.hledger.unknown))
	for _, written := range r.Unknown {
		c, code := r.hledger.unknown[written], r.Options.currencyOf(written)
		if code != "" && len(code) <= maxCurrency && strings.Trim(code, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == "" {
			r.refuse(c.line, "the ledger does not know the commodity %q (%s): define it with coffer ledger currency LEDGER %s --decimals %d",
				written, book.ErrUnknownCurrency.Code, code, c.decimals)
			continue
		}
		r.refuse(c.line, "the ledger does not know the commodity %.40q (%s): say which currency it is, such as --currency '%s=%s'",
			written, book.ErrUnknownCurrency.Code, fmt.Sprintf("%.40s", written), cmp.Or(usualCodes[written], "CODE"))
	}
}

// usualCodes are only suggested, since many countries write $ or £.
var usualCodes = map[string]string{"$": "USD", "€": "EUR", "£": "GBP", "¥": "JPY", "₹": "INR"}

// countZeros counts the transactions of which every row is 0.
func (r *reader) countZeros() {
	for id := range r.hledger.zeros {
		if r.byID["t"+id] == nil {
			r.Empty++
		}
	}
}

func (h *hledgerFile) warnings() (all []string) {
	for _, w := range []struct {
		lineCount
		text string
	}{
		{h.virtual, "virtual postings without a counter-posting, booked against " + virtualPrefix + "CURRENCY"},
		{h.dated, "postings with a date of their own, booked on the date of their transaction instead"},
		{h.overfull, "transactions that lose the comments and tags beyond 32 pairs of metadata"},
	} {
		if w.rows > 0 {
			all = append(all, fmt.Sprintf("%s: %d, from line %d on", w.text, w.rows, w.first))
		}
	}
	return all
}
