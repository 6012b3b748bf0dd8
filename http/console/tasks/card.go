package tasks

import (
	"cmp"
	"errors"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/console"
	"coffer/http/service/auditlog"
	"coffer/http/service/effects"
	"coffer/store"
)

// ReaderOf words effects as the reader may see them.
func ReaderOf(v *console.Visit) *effects.Reader {
	return &effects.Reader{View: v.View, People: v.People, Name: v.Name}
}

// effectsOf returns those of a wish's card. A wish from before version 5 has none, and is tried now.
func effectsOf(v *console.Visit, w *approval.Wish) *fsm.Effects {
	e, hasCard := approval.EffectsOf(v.View, w.ID)
	if !hasCard {
		e = w.Review(v.View, v.Now(), v.Console().Preview).Now
	}
	return &e
}

// valueOf is the amount of the line or payment that some effects are about, or else the sum of their postings in one currency.
func valueOf(v *console.Visit, e *fsm.Effects) console.Value {
	cleared, currency := clearedBy(e)
	subject, _ := Subject(e)
	if makesLinesWait := cleared < 0 && subject.Kind == fsm.LineKind && subject.Field("waits").Before == ""; cleared > 0 || makesLinesWait {
		return console.ValueOf(cleared, cmp.Or(currency, subject.Currency))
	}
	if o, found := Subject(e); found {
		return console.ValueOf(ledger.Amount(o.Amount), o.Currency)
	}
	var sum fsm.Movement
	for _, m := range e.Postings {
		if cmp.Or(sum.Currency, m.Currency) != m.Currency {
			return console.Value{}
		}
		m.Amount += sum.Amount
		sum = m
	}
	if sum.Amount == 0 {
		return console.Value{}
	}
	return console.Value{Decimal: ReaderOf(v).Posting(sum).Amount, Currency: sum.Currency}
}

// clearedBy is by how much some effects lower the sum of the waiting lines at the bank account of their Subject. A transfer
// between two bank accounts has a line at each, and counts once.
func clearedBy(e *fsm.Effects) (sum ledger.Amount, currency string) {
	subject, _ := Subject(e)
	for _, o := range e.Changes {
		switch waits := o.Field("waits"); {
		case o.Kind != fsm.LineKind || !waits.Changes:
		case subject.Kind == fsm.LineKind && o.Tenant != subject.Tenant:
		case waits.Value == "":
			sum += ledger.Amount(o.Amount)
			currency = o.Currency
		default:
			sum -= ledger.Amount(o.Amount)
		}
	}
	return sum, currency
}

// Subject returns the line whose wait some effects end, or else their first payment or donation, or else the line that
// they make unmatched again.
func Subject(e *fsm.Effects) (fsm.Object, bool) {
	for _, o := range e.Changes {
		if o.Kind == fsm.LineKind && o.Field("waits").Before != "" {
			return o, true
		}
	}
	if o, found := e.First(payment.RefusedFileKind, fsm.PayoutKind, fsm.PaymentKind, fsm.CampaignRestKind, "donation"); found {
		return o, true
	}
	return e.First(fsm.LineKind)
}

func titleOf(r store.Reader, w *approval.Wish) string {
	t := clerk.TaskIn(w)
	title := WordsOf(&t).RequestTitle
	tenant := cmp.Or(clerk.InputOf(&t, payment.AllowFile).Tenant, clerk.InputOf(&t, link.Accept).Tenant)
	switch {
	case tenant != "":
		return title + " for " + console.BankAccountTitle(r, tenant)
	case t.Ledger != "":
		return title + " in " + t.Ledger
	}
	return title
}

func headOf(v *console.Visit, w approval.Wish) console.Card {
	e, title := effectsOf(v, &w), titleOf(v.View, &w)
	o, _ := Subject(e)
	p, isPayment := payment.Get(v.View, o.Tenant, store.ID(o.ID))
	switch {
	case o.Kind == fsm.LineKind:
		_, said := v.Stated(payment.Unmatched{Tenant: o.Tenant, Rail: payment.Bank, External: o.ID})
		title += ": " + strings.TrimSuffix(o.ID+console.AtBankAccount(v.View, o.Tenant)+", "+said.Name, ", ")
	case isPayment && p.OfLedger():
		title += ": " + p.Out.Reference
	case isPayment && p.Owner != "":
		title += ": " + v.Name(p.Tenant, p.Owner)
	case clerk.TaskIn(&w).Command == book.OpenAccount.Name:
		title += ": " + clerk.InputOf(new(clerk.TaskIn(&w)), book.OpenAccount).Name
	case len(e.Postings) == 0 && len(e.Changes) == 1 && e.Changes[0].Kind == fsm.AccountKind:
		title += ": " + ReaderOf(v).Account(store.ID(e.Changes[0].ID))
	}
	return console.Card{ID: string(w.ID), Title: console.Plain(title), Sum: valueOf(v, e).Amount(), Asked: v.WishAsked(w)}
}

// NoteLabel is the label of the fact in which a card has the note of who asks.
const NoteLabel = "Note"

// Fill makes the card of a wish from its guard and its effects, which it returns. The two calls decide on it.
func Fill(v *console.Visit, w *approval.Wish, c *console.Card, approve, reject console.Request) *fsm.Effects {
	t := clerk.TaskIn(w)
	words := WordsOf(&t)
	asked := effectsOf(v, w)
	yes := Question(words, valueOf(v, asked), ReaderOf(v).Parties(asked), approve)
	yes.Done += console.Text(" %v.", c.Title)
	yes.Open = "Approve…"
	yes.Refused = "Not approved"
	c.Acts = []console.Ask{yes, {
		Open: "Reject…", Question: "The request is not carried out. A new request can be made later.", Fields: []console.Field{{Name: "reason", Label: "Reason", Optional: true}},
		Button: "Reject request", Request: reject, Done: "<b>Rejected the request.</b>", Refused: "Not rejected",
	}}
	log := auditlog.Reader{
		View: v.View,
		Text: func(_, stored string) string { return v.People.Text(stored) },
		Name: func(u identity.User) string { return v.Name(u.Tenant, u.ID) },
	}
	act, note := log.Request(w)
	c.Facts = append(c.Facts, console.F("Request", capitalized(act)), console.F("Effect", words.Warning), console.F(NoteLabel, console.Typed(note)))
	return AddEffects(v, w, c)
}

// AddEffects shows what a wish does, and returns that. It takes the approval from the card's acts if the wish is stale, has
// lapsed or would be refused, and offers to withdraw it or to ask anew.
func AddEffects(v *console.Visit, w *approval.Wish, c *console.Card) *fsm.Effects {
	review := w.Review(v.View, v.Now(), v.Console().Preview)
	c.Blocks = append(c.Blocks, EffectBlocks(v, &review.Asked)...)
	c.Note = v.WishEnds(*w)
	if w.FirstAskedBy != "" {
		c.Facts = append(c.Facts, console.F("First requested by", v.Colleague(w.FirstAskedBy)+", before the data changed"))
	}
	for _, twin := range review.Known {
		c.Unusual = append(c.Unusual, console.Text("Possible duplicate: transaction %v moved the same amount between the same accounts. Approve only if that was a different payment", console.Mono(twin)))
	}
	call := func(verb string) console.Request {
		return console.Post(v.Console().Root()+path+verb, map[string]any{"id": w.ID})
	}
	lapse := w.Lapse(v.View)
	switch {
	case lapse != "":
		c.Lapsed(lapse)
	case errors.Is(review.Refusal, fsm.ErrArchived):
		c.Check(true, console.HistoryUnavailable, "")
	case review.Refusal != nil:
		c.BarApproval(console.Text("This request cannot be approved now. %v", strings.TrimSuffix(RefusalWords(review.Refusal), ".")))
	case review.IsStale():
		c.Asked = console.Text("%v %v", console.Look("Out of date."), c.Asked)
		c.BarApproval("The effect of this request has changed since it was made, so it cannot be approved. Request it again, or reject it")
		for _, line := range ReaderOf(v).Differences(&review) {
			c.Unusual = append(c.Unusual, console.Plain(capitalized(line)))
		}
		if v.Holds(w.Act.Roles...) && w.KeyOf == "" || w.Operator && v.Holds(identity.QashOperator) {
			c.OwnActs = append(c.OwnActs, console.Ask{Button: "Request again", Request: call("/renew")})
		}
	}
	if string(w.AskedBy) == v.Actor().ID {
		c.OwnActs = append(c.OwnActs, console.Ask{Button: "Withdraw the request", Request: call("/withdraw"), Done: "<b>Withdrew the request.</b>"})
	}
	return &review.Asked
}

// Preview shows what a task would do if the reader asked for it now, or why it would be refused.
func Preview(v *console.Visit, t clerk.Task) (blocks []console.Block, sum console.Value, e *fsm.Effects) {
	w := approval.WishOf(v.Actor(), approval.ActOf("task", clerk.Do, t), v.Now())
	review := w.Review(v.View, v.Now(), v.Console().Preview)
	if review.Refusal != nil {
		return []console.Block{console.Notice{Tone: console.LookAt, Title: "This would be refused", Text: console.Plain(RefusalWords(review.Refusal))}}, sum, nil
	}
	return EffectBlocks(v, &review.Now), valueOf(v, &review.Now), &review.Now
}
