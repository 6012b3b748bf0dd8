package statement

import (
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
	statusBooked: "booked book posted completed complete cleared settled executed processed success successful succeeded reconciled " +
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
	certain []int // they hold nothing but a status
	info    []int // German savings banks put the status under "Info", and other banks any text
	unnamed []int // nobody has said what they hold
}

// findStatusColumns goes by --columns, or else by the header.
func (c *csvEntries) findStatusColumns() (found statusColumns) {
	if c.has(keyStatus) || c.layout.noStatus {
		return statusColumns{certain: c.columns[keyStatus]}
	}
	hasAddress := slices.ContainsFunc(c.first.cells, func(cell string) bool { return slices.Contains(addressHeaders, headerKey(cell)) })
	for at, cell := range c.first.cells {
		header := headerKey(cell)
		isAddress := hasAddress && header == "state"
		switch {
		case c.headed && slices.Contains(statusHeaders, header) && !isAddress:
			found.certain = append(found.certain, at)
		case c.headed && header == "info" && !c.layout.own:
			found.info = append(found.info, at)
		case !c.isNamed(at) && !c.layout.own:
			found.unnamed = append(found.unnamed, at)
		}
	}
	return found
}

// status returns the status of a row, and the position of the column that states it.
func (c *csvEntries) status(row csvRow) (status rowStatus, column int) {
	for _, at := range c.statuses.certain {
		stated := c.layout.statusOf(row.at(at))
		if stated > status {
			status = stated
			column = at
		}
	}
	for _, at := range c.statuses.info {
		stated := c.layout.statusOf(row.at(at))
		isText := stated == statusUnknown && !strings.HasPrefix(strings.ToLower(row.at(at)), "umsatz ")
		if stated > status && !isText {
			status = stated
			column = at
		}
	}
	return status, column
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
	status, column := c.status(row)
	word := cut(oneLine(row.at(column)), 30)
	if word == "" {
		word = emptyStatus
	}
	switch {
	case status == statusUnknown && c.layout.own:
		return refuse(row.line, "the status %q in column %d is not known to mean booked: write booked if the bank has booked the row, or else delete the row; give --columns status=none if that column holds no status", word, column+1)
	case status == statusUnknown:
		return refuse(row.line, "the status %q in column %d is not known to mean booked: add booked=%[1]s or unbooked=%[1]s to --columns, or status=none if that column holds no status", word, column+1)
	case status == statusBooked:
		return nil
	}
	for _, at := range c.statuses.unnamed {
		if statusWords[headerKey(row.at(at))] >= statusPending {
			return refuse(row.line, "column %d says %q, so the row may not be booked: add status=#%[1]d to --columns, or status=none if that column holds no status", at+1, oneLine(row.at(at)))
		}
	}
	return nil
}

// awaitsBooking reports whether a row has an amount and some date, such as that of a purchase by
// card, but no booking date yet.
func (c *csvEntries) awaitsBooking(row csvRow) bool {
	status, _ := c.status(row)
	lacksDate := c.has(keyDate) && c.cell(row, keyDate) == ""
	if c.layout.own || !lacksDate || status == statusBooked {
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
