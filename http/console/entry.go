package console

import (
	"net/url"
	"slices"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/store"
)

// entryAt reads the entry of a height, if the reader sees it.
func (v *Visit) entryAt(digits string) (ledger.Fact, bool) {
	height, err := strconv.ParseUint(digits, 10, 64)
	if err != nil || height == 0 || height > ledger.Size(v.View) {
		return ledger.Fact{}, false
	}
	f := ledger.FactAt(v.View, height-1)
	return f, v.seesEntry(&f)
}

func showEntry(v *Visit) (Content, error) {
	f, found := v.entryAt(v.Param("height"))
	if !found {
		return Content{}, ErrNotFound
	}
	at := store.Time(f.Entry.Time)
	content := v.entryContent(&f)
	content.Blocks = append(content.Blocks, v.entryTimeline(&f))
	content.Lead = Text("Entry %v, written %v.", Number(f.Entry.Index+1), v.TimeAs(at, exactTime))
	if a, kept := v.findCommand(func(a fsm.Answered) bool { return a.At <= at && at <= a.Until }); kept && v.Sees(EntryTenant(v.View, &f)) && v.Opens("/commands/{id}") {
		content.Aside = append(content.Aside, F("Log index", Link(Path("commands", commandID(a)), Number(a.Index))))
		content.Blocks = append(content.Blocks, v.requestBlocks(a)...)
	}
	p, err := v.prove(&f)
	if err != nil {
		broken := Notice{Tone: Failed, Title: "The integrity check of this entry failed", Text: Text("Report this error to the on-call operator: %v", Mono(err))}
		content.Blocks = append([]Block{broken}, content.Blocks...)
		return content, nil
	}
	content.Lead += " Its inclusion proof was checked just now."
	content.Blocks = append(content.Blocks, v.proofSection(&f, p))
	return content, nil
}

func (v *Visit) entryContent(f *ledger.Fact) Content {
	for _, common := range v.console.common {
		if common.Entry == nil {
			continue
		}
		if content, own := common.Entry(v, f); own {
			return content
		}
	}
	return Content{Headline: v.entryHeadline(f), Aside: v.entryFacts(f), Blocks: []Block{Titled("Postings", v.PostingTable(f))}}
}

func (v *Visit) entryHeadline(f *ledger.Fact) string {
	if len(f.Legs) < 2 {
		return entryKind(f)
	}
	from, to, sum := v.holderName(f.Legs[0].Account), v.holderName(f.Legs[1].Account), Sum(f.Amount, f.Currency)
	payer, _ := ledger.Get(v.View, f.Legs[0].Account)
	payee, _ := ledger.Get(v.View, f.Legs[1].Account)
	switch {
	case f.Kind != "transfer":
		return entryKind(f) + ": " + sum + " from " + from + " to " + to
	case payer.Owner == payee.Owner:
		return from + " moved " + sum + " between own wallets"
	}
	return from + " sent " + to + " " + sum
}

func (v *Visit) entryFacts(f *ledger.Fact) Facts {
	actor := ledger.ActorOf(v.View, f)
	facts := Facts{
		F("Memo", v.People.Text(f.PrivateText("memo"))), F("Reference", f.PrivateText("paymentRef")),
		F("On behalf of", v.Person(identity.TenantOf(v.View, actor), actor)), F("Module", f.Module),
	}
	if m, moves := ledger.Find(v.View, f.Transaction()); moves {
		facts = append(facts, F("Transaction", Mono(m.ID)))
		if p, ok := payment.OfMovement(v.View, &m); ok {
			facts = append(facts, F("Payout", Text("Current status: %v<br>%v", Words(p.Status), Mono(p.ID))))
		}
		facts = append(facts, F("Refunded", v.refundLinks(f, &m)))
		for _, part := range v.console.ServedParts() {
			if part.EntryFacts != nil {
				facts = append(facts, part.EntryFacts(v, m.ID)...)
			}
		}
		if original := ledger.HeightOf(wallet.OriginalOf(&m)); original != 0 && original != m.Height {
			facts = append(facts, F("Refund of", Link(Path("ledger", original), "Entry "+Number(original))))
		}
	}
	return slices.Concat(facts, v.AuthorFacts(f.Authors()), Facts{F("Ledger entry", Mono(f.ID))})
}

// accountPath is the address of an account's history. That of a named account is its statement.
func (v *Visit) accountPath(a *ledger.Account) string {
	if ledger.IsOwn(a.ID) || v.OnlyBooks(a.Tenant) {
		return v.StatementPath(a)
	}
	return Path("transactions") + "?wallet=" + url.QueryEscape(string(a.ID))
}

// PostingTable lists what an entry has changed on each account, and the balance after it.
func (v *Visit) PostingTable(f *ledger.Fact) Table {
	table := Table{Columns: []Column{Main("Account"), Amounts("Change"), Numeric("Balance after")}, Empty: "This entry moved no money."}
	if f.Erased {
		table.Empty = "The content of this entry was erased."
	}
	for _, leg := range f.Legs {
		a, _ := ledger.Get(v.View, leg.Account)
		after := Quiet("Being indexed")
		if ledger.Indexed(v.View) {
			after = AmountOn(v.View, &a, shownOn(&a, a.BalanceAt(v.View, ledger.Position{Day: f.Day(v.View), Height: f.Entry.Index + 1})))
		}
		table.Add(Link(v.accountPath(&a), v.AccountName(a.ID)), ChangeOn(v.View, &a, shownOn(&a, leg.Net)), after)
	}
	return table
}

// shownOn gives credits less debits the sign that they have beside an entry. A named account has
// that of its statement; on all others money that comes in is positive.
func shownOn(a *ledger.Account, net ledger.Amount) ledger.Amount {
	if ledger.IsOwn(a.ID) {
		return a.Signed(net)
	}
	return net
}
