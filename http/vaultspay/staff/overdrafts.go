package staff

import (
	"iter"

	"coffer/fsm/product/vaultspay/account"
	"coffer/http/console"
	"coffer/store"
)

func showOverdrafts(v *console.Visit) (console.Content, error) {
	overdrafts, more := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, account.Overdraft] {
		return account.Overdrafts(v.View, after)
	})
	table := console.Table{Empty: "Overdrawn accounts are listed here until their balance is back at zero.", Columns: []console.Column{
		console.Main("Account"), console.Free("Holder"), console.Free("State"), console.State("Since"), console.Numeric("Credit limit"), console.Amounts("Balance"),
	}}
	for _, o := range overdrafts {
		a, _ := account.Get(v.View, o.Tenant, o.Account)
		issuer, _ := findApp(v, o.Tenant)
		funds, state := a.Funds(v.View), console.Quiet("Within credit limit")
		if !funds.Covers(0) {
			state = console.Look("Over credit limit")
		}
		table.Add(accountLink(&a), console.Text("%v <small>%v</small>", v.Person(a.Tenant, a.Owner), issuer.Name), state, v.Time(o.Since),
			console.Amount(funds.CreditLimit, a.Currency), console.Amount(funds.Available+funds.Held, a.Currency))
	}
	page := console.Content{
		Headline: console.Count(len(overdrafts), "account is", "accounts are") + " below zero",
		Lead:     "An account can fall below zero because transactions that the card network or the bank has already carried out are always posted. The oldest account is listed first.",
		Blocks:   []console.Block{table},
	}
	if more != "" || v.Param("after") != "" {
		page.Headline = "More than " + console.Number(console.PageRows) + " accounts are below zero"
	}
	if more != "" {
		page.Blocks = append(page.Blocks, console.Paragraph(console.Link(more, "Newer")))
	}
	return page, nil
}

func accountLink(a *account.Account) console.HTML {
	return console.Link(console.Path("transactions")+"?wallet="+string(a.Wallet), console.Text("Account %v", a.Number))
}
