package audit

import (
	"bytes"
	"cmp"
	"encoding/json/v2"
	"fmt"
	"regexp"
	"slices"

	"coffer/ledgerchain"
)

// screeningCheck is what the checks of a proof of screening hand on to each other.
type screeningCheck struct {
	proof    ledgerchain.ScreeningProof
	receipts []receiptCheck // the payment's comes first
	events   []screeningEvent
	screened []Screened
}

// VerifyScreening checks a proof of screening. Only a report that is OK says how the payment and its customers were screened.
func VerifyScreening(policy *Policy, path string) *Report {
	var r Report
	var c screeningCheck
	r.run([]step{
		{"proof", func() (string, *Finding) { return "well-formed", readProof(path, "a proof of screening", c.parse) }},
		{"checkpoint", func() (string, *Finding) {
			for i := range slices.Backward(c.receipts) { // The report keeps the signers of the last.
				tree, wrong := policy.accept(&r, path, c.receipts[i].Checkpoint)
				if wrong != nil {
					return "", wrong
				}
				c.receipts[i].tree = tree
			}
			return r.signers(), c.checkOneLedger()
		}},
		{"inclusion", c.each((*receiptCheck).checkInclusion, "are in the ledger")},
		{"content", c.each((*receiptCheck).checkContent, "match their commitments")},
		{"screening", c.checkScreening},
	})
	if r.OK {
		r.Entry = c.receipts[0].proven()
		r.Screened = c.screened
	}
	return &r
}

// parse refuses unknown and repeated members, so the file shows nothing that is not proven.
func (c *screeningCheck) parse(text []byte) error {
	if err := json.Unmarshal(bytes.TrimPrefix(text, []byte("\uFEFF")), &c.proof, json.RejectUnknownMembers(true)); err != nil {
		return err
	}
	for _, receipt := range append([]string{c.proof.Payment}, c.proof.Entries...) {
		var parsed receiptCheck
		if err := parsed.parse([]byte(receipt)); err != nil {
			return err
		}
		c.receipts = append(c.receipts, parsed)
	}
	return nil
}

// checkOneLedger keeps the entries of another ledger or another epoch out, which one policy may trust as well.
func (c *screeningCheck) checkOneLedger() *Finding {
	origin := c.receipts[0].tree.Origin
	for i := range c.receipts {
		if other := c.receipts[i].tree.Origin; other != origin {
			return found(ExitSignature, "other_origin", origin, other).at(c.receipts[i].Index)
		}
	}
	return nil
}

func (c *screeningCheck) each(check func(*receiptCheck) (string, *Finding), claim string) func() (string, *Finding) {
	return func() (string, *Finding) {
		for i := range c.receipts {
			if _, wrong := check(&c.receipts[i]); wrong != nil && wrong != notMade { // The last check refuses an entry without content.
				return "", wrong
			}
		}
		return fmt.Sprintf("%d entries %s", len(c.receipts), claim), nil
	}
}

// readEvents looks at the module too: users can write entries of any kind, but of no module of their choice.
func (c *screeningCheck) readEvents() *Finding {
	paid := c.receipts[0].Index
	for _, receipt := range c.receipts[1:] {
		var payload struct {
			Module  string         `json:"module"`
			Private screeningEvent `json:"private"`
		}
		err := json.Unmarshal(ledgerchain.Row{Opening: receipt.Opening}.Payload(), &payload)
		if err != nil || receipt.entry.Kind != ledgerchain.KindScreening || payload.Module != "audit" {
			return found(ExitAccounts, "not_a_screening", "a screening entry with its content", receipt.entry.Kind).at(receipt.Index)
		}
		if receipt.Index >= paid {
			return found(ExitAccounts, "after_the_payment", fmt.Sprintf("a screening entry before the payment, which is entry %d", paid), receipt.Index).at(receipt.Index)
		}
		payload.Private.index = receipt.Index
		c.events = append(c.events, payload.Private)
	}
	slices.SortFunc(c.events, func(a, b screeningEvent) int { return cmp.Compare(a.index, b.index) })
	return nil
}

func (c *screeningCheck) checkScreening() (string, *Finding) {
	if wrong := c.readEvents(); wrong != nil {
		return "", wrong
	}
	var payload struct {
		Private struct {
			Check screeningEvent `json:"check"`
		} `json:"private"`
	}
	payment := &c.receipts[0]
	if err := json.Unmarshal(ledgerchain.Row{Opening: payment.Opening}.Payload(), &payload); err != nil {
		return "", found(ExitAccounts, "not_a_payment", "an entry with its content", payment.entry.Kind).at(payment.Index)
	}
	c.screened = []Screened{ofPayment(c.events, &payload.Private.Check)}
	for _, customer := range c.proof.Customers {
		if !customerID.MatchString(customer) {
			return "", found(ExitDamaged, "damaged_file", "the id of a customer", "another text").at(payment.Index)
		}
		if slices.Contains(c.proof.Unchecked, customer) {
			c.screened = append(c.screened, ofCustomer(withoutRounds(c.events), customer))
			continue
		}
		c.screened = append(c.screened, ofCustomer(c.events, customer))
	}
	for i := range c.screened {
		s := &c.screened[i]
		s.Lists = listsOf(c.events, s.Set)
		if s.Set != 0 && len(s.Lists) == 0 {
			return "", found(ExitAccounts, "import_missing", fmt.Sprintf("the entry that records the import of sanctions list set %d", s.Set), "none").at(payment.Index)
		}
	}
	if len(c.events) == 0 {
		return "", found(ExitAccounts, "not_screened", "a screening entry", "none").at(payment.Index)
	}
	return "all its entries are older than the payment", nil
}

// customerID keeps words out of the report that could pass for a result, since nothing signs the list of customers.
var customerID = regexp.MustCompile(`^[\w.-]{1,200}$`)
