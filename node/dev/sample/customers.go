package sample

import (
	"encoding/base64"
	"net/http"
	"slices"
	"strings"

	"coffer/http/admin"
	"coffer/http/ledger/client"
)

// customer is a buyer or a seller.
type customer struct {
	name, account string
	trade         trade  // of a seller
	reference     string // that a buyer writes on transfers
	available     int64  // follows the ledger, so that the company orders nothing that would be refused
}

func (c *company) customers() []*customer { return slices.Concat(c.buyers, c.sellers) }

// suspect returns the buyer whose name screening stops.
func (c *company) suspect() *customer { return c.buyers[len(c.buyers)-1] }

func (c *company) openAccounts() error {
	for _, surname := range surnames {
		for _, first := range firstNames {
			c.addBuyer(first + " " + surname)
		}
	}
	c.addBuyer(suspectName)
	for _, t := range trades {
		c.sellers = append(c.sellers, &customer{name: "Example " + t.shop, account: accountName(sellerPrefix, t.shop), trade: t})
	}
	// The last three are for the user, who books the unmatched lines.
	accounts := []client.NewAccount{
		{Name: bankAccount, Type: "asset"}, {Name: feesAccount, Type: "revenue"}, {Name: chargesAccount, Type: "expense"},
		{Name: buyerPrefix + "unknown", Type: "liability"}, {Name: "interest", Type: "revenue"}, {Name: "capital", Type: "equity"},
	}
	for _, who := range c.customers() {
		accounts = append(accounts, client.NewAccount{Name: who.account, Type: "liability", Metadata: map[string]string{"name": who.name}})
	}
	return together(accounts, func(a client.NewAccount) error {
		a.Currency = currency
		_, err := c.ledger.OpenAccount(c.ctx, a)
		return err
	})
}

func (c *company) addBuyer(name string) {
	c.buyers = append(c.buyers, &customer{name: name, account: accountName(buyerPrefix, name)})
}

// screenCustomers imports the sanctions list, and has all customers checked against it. This comes after the history, because
// the leader would otherwise screen everybody again on each of its days.
func (c *company) screenCustomers() error {
	file := admin.ListFile{Name: "invented.csv", Content: base64.StdEncoding.EncodeToString([]byte(sanctionsList))}
	if err := c.operate(c.ctx, http.MethodPost, "/screening/import", admin.ListImport{List: "invented", Files: []admin.ListFile{file}}, nil); err != nil {
		return err
	}
	err := together(c.customers(), func(who *customer) error {
		party := client.NewParty{Type: "person", Name: who.name, Accounts: []string{who.account}}
		if strings.HasPrefix(who.account, sellerPrefix) {
			party.Type = "company"
		}
		_, err := c.ledger.PutParty(c.ctx, accountName("", who.name), party)
		return err
	})
	if err != nil {
		return err
	}
	c.suspect().available = 0
	return c.Testbed.AwaitScreening(c.ctx)
}
