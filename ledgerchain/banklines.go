package ledgerchain

// KindBankLines is the kind of the entry that says which statement lines of a bank stand for which earlier entries. It has no
// postings and only private members. So a bank's reference is in no customer's receipt, and a transaction can get or lose a
// line long after it was booked. Such entries exist from version 6 on.
const KindBankLines = "bank-lines"

// BankLinesMember is the private member of such an entry. It is a list of BankLine, in the order in which they happened. A later
// one replaces an earlier one with the same Index and Reference.
const BankLinesMember = "lines"

// BankLine ties a line of a bank's statement to the entry that the line has booked or was matched with.
type BankLine struct {
	Index     uint64 // of that entry
	Reference string // the bank's, with a suffix if several lines of the bank account have it
	Statement string // names the statement that has reported the line
	Date      string // of the bank's booking, or empty if the bank has given none
	IsUndone  bool   // the line no longer stands for the entry
}

// Append adds the line in canonical JSON: [index, reference, statement, date], or only [index, reference] if it is undone.
func (l *BankLine) Append(dst []byte) []byte {
	dst = AppendInt(append(dst, '['), int64(l.Index))
	dst = AppendString(append(dst, ','), l.Reference)
	if !l.IsUndone {
		dst = AppendString(append(dst, ','), l.Statement)
		dst = AppendString(append(dst, ','), l.Date)
	}
	return append(dst, ']')
}

// ParseBankLines reads the private members of an entry of the kind KindBankLines. It reports false unless they have a list
// of well-formed lines.
func ParseBankLines(private []byte) (lines []BankLine, ok bool) {
	list, _ := Member(private, BankLinesMember)
	for item := range Items(list) {
		line, ok := parseBankLine(item)
		if !ok {
			return nil, false
		}
		lines = append(lines, line)
	}
	return lines, len(lines) > 0
}

// parseBankLine passes over further values, so that a later release can add some.
func parseBankLine(item []byte) (l BankLine, ok bool) {
	texts := [...]*string{&l.Reference, &l.Statement, &l.Date}
	var index int64
	count := 0
	for value := range Items(item) {
		switch {
		case count == 0:
			index, ok = ParseInt(value)
		case count <= len(texts):
			*texts[count-1], ok = ParseString(value)
		}
		if !ok || index < 0 {
			return BankLine{}, false
		}
		count++
	}
	l.Index = uint64(index)
	l.IsUndone = count == 2
	return l, l.IsUndone || count > len(texts)
}
