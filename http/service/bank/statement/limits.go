package statement

// The limits of a file. Reading stops as soon as one is passed.
const (
	MaxBytes        = 256 << 20 // of a file, and of all that an archive unpacks to
	MaxArchiveBytes = 32 << 20  // of a ZIP as it is packed: it is held in memory
	MaxMembers      = 2000      // of an archive
	MaxLines        = 200_000   // entries, parts, outcomes and statuses of a file together
	MaxTextLines    = 4_000_000 // lines of CSV, MT940, BAI2 or NACHA, whatever they hold
	MaxStatements   = 5000      // of a file
	MaxDepth        = 40        // of XML elements
	MaxRow          = 64 << 10  // bytes of a row of CSV, a record of MT940 or BAI2, or one token of XML
	MaxText         = 1000      // characters that are kept of the free text of a payment
	MaxField        = 140       // characters that are kept of any other text
	MaxReference    = 100       // bytes of a bank's id
)

// budget counts what one file has used of its limits, over all members of an archive.
type budget struct{ lines, statements int }

// line counts an entry, a part, an outcome or a status that begins on a line of the file.
func (b *budget) line(at int) error {
	if b.lines++; b.lines > MaxLines {
		return refuse(at, "the file has more than %d entries, which is the limit: have the bank export a shorter period", MaxLines)
	}
	return nil
}

// statement counts a statement that begins on a line of the file.
func (b *budget) statement(at int) error {
	if b.statements++; b.statements > MaxStatements {
		return refuse(at, "the file has more than %d statements, which is the limit: have the bank export a shorter period", MaxStatements)
	}
	return nil
}
