package statement

import (
	"cmp"
	"slices"
	"strings"
)

// rowStatus is what an export says has become of a row. The values are ordered by how far they
// are from booked, and of several columns the farthest counts.
type rowStatus int

const (
	statusUnstated rowStatus = iota
	statusBooked
	statusUnknown
	statusPending
	statusFailed
)

// The values of --columns that stand for no column of the status, and for an empty cell in it.
const (
	noStatusColumn = "none"
	emptyStatus    = "(empty)"
)

// statusWords are the statuses that Coffer knows, as headerKey writes them. "Reversed", "returned"
// and "refunded" are not among them: some banks have booked such a row, and others have not.
var statusWords = wordsByStatus(map[rowStatus]string{
	statusBooked: "booked book paid posted completed complete cleared settled executed processed success successful succeeded reconciled " +
		"gebucht umsatzgebucht ausgeführt abgeschlossen geboekt voltooid uitgevoerd comptabilisé comptabilisée exécuté terminé " +
		"contabilizado completado ejecutado contabilizzato eseguito completato bokförd bokført " +
		"ok проведен проведён проведена проведено исполнен исполнена исполнено выполнен выполнена выполнено успешно",
	statusPending: "pending pdng processing inprogress scheduled authorised authorized reserved onhold uncleared unposted " +
		"vorgemerkt umsatzvorgemerkt offen ausstehend inbehandeling pendiente enattente encours inattesa вобработке",
	statusFailed: "failed declined rejected reverted cancelled canceled denied expired voided " +
		"fehlgeschlagen abgelehnt mislukt geweigerd geannuleerd échoué refusé rejeté annulé fallido rechazado cancelado rifiutato annullato " +
		"отклонен отклонён отклонена отклонено отменен отменён отменена отменено",
})

func wordsByStatus(lists map[rowStatus]string) map[string]rowStatus {
	words := map[string]rowStatus{}
	for status, list := range lists {
		for word := range strings.FieldsSeq(list) {
			words[word] = status
		}
	}
	return words
}

// Headers, as headerKey writes them. Beside one of an address, "State" is a part of that address.
var (
	statusHeaders = strings.Fields("status transactionstatus paymentstatus bookingstatus transferstatus state transactionstate " +
		"buchungsstatus umsatzstatus zahlungsstatus estado statut état stato статус состояние")
	addressHeaders = strings.Fields("city town zip zipcode postcode postalcode")
)

// statusColumns are the positions, from 0, of the columns that may say whether a row is booked.
type statusColumns struct {
	read    []int // their cells are read as statuses; they include info and address
	info    []int // German savings banks put the status under "Info", and other banks any text or the direction
	address []int // they seem to hold a part of an address, so only a word for an unbooked row counts
	unnamed []int // nobody has said what they hold
}

// findStatusColumns goes by --columns, or else by the header.
func (c *csvEntries) findStatusColumns() (found statusColumns) {
	if c.has(keyStatus) || c.layout.noStatus {
		return statusColumns{read: c.columns[keyStatus]}
	}
	hasAddress := slices.ContainsFunc(c.first.cells, func(cell string) bool { return slices.Contains(addressHeaders, headerKey(cell)) })
	for at, cell := range c.first.cells {
		header := headerKey(cell)
		hasStatusHeader := c.headed && slices.Contains(statusHeaders, header)
		switch {
		case hasStatusHeader && slices.Contains(c.columns[keyDirection], at):
			found.read = append(found.read, at)
			found.info = append(found.info, at)
		case hasStatusHeader && hasAddress && header == "state":
			found.read = append(found.read, at)
			found.address = append(found.address, at)
		case hasStatusHeader:
			found.read = append(found.read, at)
		case c.headed && header == "info" && !c.layout.own:
			found.read = append(found.read, at)
			found.info = append(found.info, at)
		case !c.isNamed(at) && !c.layout.own:
			found.unnamed = append(found.unnamed, at)
		}
	}
	return found
}

// status returns the status of a row.
func (c *csvEntries) status(row csvRow) (status rowStatus) {
	for _, at := range c.statuses.read {
		stated := c.statusAt(row, at)
		isAddress := slices.Contains(c.statuses.address, at) && stated < statusPending
		if !isAddress {
			status = max(status, stated)
		}
	}
	return status
}

// statusAt returns what one of the columns that are read says of a row.
func (c *csvEntries) statusAt(row csvRow, at int) rowStatus {
	stated := c.layout.statusOf(row.at(at))
	lacksAddress := row.at(at) == "" && slices.Contains(c.statuses.address, at)
	if lacksAddress && stated == statusPending {
		return statusUnknown // The operator may have meant the empty cells of another column.
	}
	mayBeText := stated == statusUnknown && slices.Contains(c.statuses.info, at)
	if mayBeText && !strings.HasPrefix(strings.ToLower(row.at(at)), "umsatz ") {
		return statusUnstated
	}
	return stated
}

// statusOf reads one cell. What the operator has said of a word goes before what Coffer knows of it.
func (l *csvLayout) statusOf(cell string) rowStatus {
	word := headerKey(cell)
	if word == "" {
		word = emptyStatus
	}
	for _, words := range []map[string]rowStatus{l.statusWords, statusWords} {
		status, known := words[word]
		if known {
			return status
		}
	}
	return statusUnknown
}

// checkBooked refuses a row that is about to count, unless nothing casts doubt on its being booked.
func (c *csvEntries) checkBooked(row csvRow) error {
	for _, at := range c.statuses.read {
		if c.statusAt(row, at) != statusUnknown {
			continue
		}
		cell := statusCell{line: row.line, column: at, word: shownStatus(row.at(at))}
		address := c.addressAt(at)
		if address == nil {
			return c.unknownStatus(cell)
		}
		address.firstUnknown = cmp.Or(address.firstUnknown, &cell) // checkAddresses may still refuse it.
	}
	if c.status(row) == statusBooked {
		return nil
	}
	for _, at := range c.statuses.unnamed {
		if statusWords[headerKey(row.at(at))] >= statusPending {
			return refuse(row.line, "column %d says %q, so the row may not be booked: add status=#%[1]d to --columns, or status=none if that column holds no status", at+1, oneLine(row.at(at)))
		}
	}
	return nil
}

// statusCell is a status as a message shows it.
type statusCell struct {
	line   int
	column int // from 0
	word   string
}

func shownStatus(cell string) string {
	return cmp.Or(cut(oneLine(cell), 30), emptyStatus)
}

func (c *csvEntries) unknownStatus(cell statusCell) error {
	if c.layout.own {
		return refuse(cell.line, "the status %q in column %d is not known to mean booked: change it to booked if the bank has booked the row, or else delete the row; "+
			"give --columns status=none if that column holds no status", cell.word, cell.column+1)
	}
	return refuse(cell.line, "the status %q in column %d is not known to mean booked: add booked=%[1]s or unbooked=%[1]s to --columns, or status=none if that column holds no status", cell.word, cell.column+1)
}

// awaitsBooking reports whether a row has an amount and some date, such as that of a purchase by
// card, but no booking date yet.
func (c *csvEntries) awaitsBooking(row csvRow) bool {
	lacksDate := c.has(keyDate) && c.cell(row, keyDate) == ""
	if c.layout.own || !lacksDate || c.status(row) == statusBooked {
		return false
	}
	for at, cell := range row.cells {
		mayBeDate := !c.isNamed(at) || slices.Contains(c.columns[keyValueDate], at)
		if mayBeDate && strings.ContainsAny(cell, "./- ") && isDate(cell) {
			return true
		}
	}
	return false
}
