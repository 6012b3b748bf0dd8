package staff

import (
	"strings"

	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/console"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

func transactionPage() console.Page {
	return console.Page{Path: "/transactions/{id}", Under: "/transactions", Roles: members, Show: showTransaction}
}

func showTransaction(v *console.Visit) (console.Content, error) {
	c, t, err := treasury.Find(v.View, v.Actor(), treasury.Subject{ID: store.ID(v.Param("id"))}, access.Read)
	if err != nil {
		return console.Content{}, console.ErrNotFound
	}
	page := console.Content{Headline: kinds[t.Kind] + " of " + sum(c, t.Amount) + ": " + strings.ToLower(console.Words(t.Status())), Lead: asked(v, t)}
	if t.Remark != "" {
		page.Blocks = append(page.Blocks, console.Notice{Tone: console.LookAt, Title: "Look at this first", Text: console.Typed(explainRemark(t.Remark))})
	}
	page.Blocks = append(page.Blocks, facts(v, c, t))
	if t.Kind == hotwallet.Withdraw {
		page.Blocks = append(page.Blocks, payoutTimeline(v, t))
	}
	if s, _ := hotwallet.SlotOf(v.View, t.Customer, t.From, t.Nonce); s.Transaction == t.ID {
		page.Blocks = append(page.Blocks, signed(v, s))
	}
	if !t.State.Final() {
		page.Live = live
	}
	if decides(v, t) {
		page.Acts = verdicts(c, t)
	}
	if c.Custody.MaySpeedUp(v.View, t) && may(v, c, access.Pay) {
		page.Acts = append(page.Acts, higherFee(t))
	}
	open := t.Status() == hotwallet.Waiting || t.Status() == hotwallet.Pending
	if t.Kind == hotwallet.Withdraw && open && !t.Request.Cancelling && !isHeld(v, t) && may(v, c, access.Pay) {
		page.Acts = append(page.Acts, cancellation(t))
	}
	return page, nil
}

func facts(v *console.Visit, c treasury.Customer, t hotwallet.Transaction) console.Facts {
	list := console.Facts{
		console.F("Progress", standing(v, c, t)), console.F("Customer", customerLink(c)), console.F("User", t.User),
		console.F("Exact amount", mono(string(c.Tokens(t.Amount)))),
		console.F("From", mono(t.From)), console.F("To", mono(t.To)), console.F("Hash", mono(t.Hash)),
		console.F("Decided by", name(v, t.Request.DecidedBy)), console.F("Decided", v.Time(t.Request.DecidedAt)),
		console.F("Changed", v.Time(t.UpdatedAt)), console.F("Expires unless signed", v.Time(t.ExpiresAt)), console.F("Id", mono(string(t.ID))),
	}
	if t.Block != 0 {
		list = append(list, console.F("Block", console.Number(t.Block)))
	}
	if t.Fee != "" {
		list = append(list, console.F("Network fee", wire.Coins(t.Fee)))
	}
	return list
}

func signed(v *console.Visit, s hotwallet.Slot) console.Section {
	table := console.Table{Columns: []console.Column{console.Main("What"), console.Free("Hash"), console.State("Signed")}}
	for i, variant := range s.Variants {
		table.Add(variantName(i, variant.Filler), console.Hash(variant.Hash), v.Time(variant.At))
	}
	return console.Section{Title: "Signed with nonce " + console.Number(s.Nonce), Note: "These signed versions share one nonce (sequence number), so only one of them can be mined.", Blocks: []console.Block{table}}
}
