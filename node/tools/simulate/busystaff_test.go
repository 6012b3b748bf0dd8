package simulate

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// The treasurers of a busy firm accept what the console suggests. They take a ticked match without a look. Otherwise they
// ask the payer, and choose a suggested transaction of that customer. If there is none, they book the line as new money.

func (d *busyDay) clearAsSuggested() {
	for _, l := range d.waitingLines() {
		payer, isOfToday := d.payers[l.atBank()]
		if isOfToday && l.Amount > 0 {
			d.clearLineAsSuggested(l, payer)
		}
	}
}

func (d *busyDay) clearLineAsSuggested(l line, payer string) {
	shown := d.treasurers.browserOf(0).open("/console/reconcile?of=" + ledgerName + "&line=" + l.ID)
	button, fields := "Book ", []string{"account", accountOf(payer)}
	match := d.chosenInvoice(shown, payer, l.Amount)
	if match != nil {
		button, fields = "Match ", []string{"matches", match.id}
	}
	if match != nil && match.customer != payer {
		d.fail(depositsReach, "the console has ticked %s of %s for the line %+v, which %s has paid", match.reference, match.customer, l, payer)
	}
	request, isAsked := d.treasurers.askOn(shown, l, button, append(fields, "noPayout", "true")...)
	if !isAsked || !d.treasurers.secondRequest(request, button) {
		d.fail(manualWorks, "the line %+v cannot be cleared: %s", l, d.lastRefusal)
	}
	d.logEvent("  treasurers clear %s %d (%s): %s %q", l.BankReference, l.Amount, l.Reason, button, fields)
	if match != nil {
		match.hasLine = true
	}
}

// chosenInvoice returns the ticked invoice, or else the first suggested one of the payer that has the amount. It may be nil.
func (d *busyDay) chosenInvoice(shown *page, payer string, amount int64) (chosen *invoice) {
	for _, label := range elements(shown.root, "label") {
		boxes := elements(label, "input")
		if len(boxes) != 1 || attribute(boxes[0], "name") != "matches" || !strings.Contains(wordsOf(label), "Suggested") {
			continue
		}
		at := slices.IndexFunc(d.invoices, func(i *invoice) bool { return i.id == attribute(boxes[0], "value") })
		if at < 0 {
			continue
		}
		isTicked := slices.ContainsFunc(boxes[0].Attr, func(a html.Attribute) bool { return a.Key == "checked" })
		if isTicked {
			return d.invoices[at]
		}
		if chosen == nil && d.invoices[at].customer == payer && d.invoices[at].amount == amount {
			chosen = d.invoices[at]
		}
	}
	return chosen
}
