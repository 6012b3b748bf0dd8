package ledger

import (
	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// payload writes the canonical bytes of a transaction (audit trail, section 2).
// Members stand in the order of their names.
func (p *Poster) payload(t *Transaction) ([]byte, error) {
	e := &p.encoder
	e.Reset(p.buffer[:0])
	e.BeginObject()
	e.Key("amountCents").Int(t.Amount)
	e.Key("currency").String(t.Currency)
	e.Key("kind").String(t.Kind)
	e.Key("meta")
	encodeObject(e, p.sorted(t.Public))
	e.Key("module").String(t.Module)
	if len(p.legs) > 0 {
		e.Key("postings")
		p.encodeLegs(e, t.Currency == "" && t.Day != 0)
	}
	if private := p.private(t); len(private) > 0 {
		e.Key("private")
		encodeObject(e, private)
	}
	if t.nextSalt != "" {
		e.Key("saltId").String(t.nextSalt)
	}
	e.EndObject()
	payload, err := e.Bytes()
	p.buffer = payload
	return payload, err
}

func (p *Poster) encodeLegs(e *ledgerchain.Encoder, mixed bool) {
	e.BeginArray()
	for i := range p.legs {
		e.BeginArray()
		e.String(string(p.legs[i].account.ID))
		e.Int(int64(p.legs[i].net))
		if mixed {
			e.String(p.legs[i].account.Currency)
		}
		e.EndArray()
	}
	e.EndArray()
}

// private is what the caller gave, who acted, and the two sides.
func (p *Poster) private(t *Transaction) []Member {
	members := p.sorted(t.Private)
	for _, m := range [...]Member{Text("actor", string(t.Actor)), Text("from", t.From), Text("to", t.To)} {
		if m.text != "" {
			members = insert(members, m)
		}
	}
	if p.ctx.Check != "" {
		members = insert(members, Value(ledgerchain.CheckMember, p.ctx.Check))
	}
	if t.Day != 0 {
		members = insert(members, Text(dateMember, p.dateOf(t.Day)))
	}
	if !legacyOmitsAuthors(p.ctx) {
		members = withAuthors(members, p.ctx.Authors(), t.Actor)
	}
	p.members = members
	return members
}

func withAuthors(members []Member, authors fsm.Authors, actor store.ID) []Member {
	if authors.Approver != "" {
		members = insert(members, Text(ledgerchain.ApproverMember, authors.Approver))
	}
	if authors.Maker != string(actor) { // An empty maker says that the actor has not made it.
		members = insert(members, Text(ledgerchain.MakerMember, authors.Maker))
	}
	return insert(members, Text(ledgerchain.SourceMember, authors.Source))
}

// Authors returns who has caused the entry. They are unknown if it is erased, or older than version 5.
func (f *Fact) Authors() fsm.Authors {
	authors := fsm.Authors{
		Source:   f.PrivateText(ledgerchain.SourceMember),
		Maker:    f.PrivateText(ledgerchain.MakerMember),
		Approver: f.PrivateText(ledgerchain.ApproverMember),
	}
	if _, hasMaker := ledgerchain.Member(f.Private, ledgerchain.MakerMember); !hasMaker && authors.Source != "" {
		authors.Maker = string(f.Actor())
	}
	return authors
}

// dateOf is the String of a day that is not zero.
func (p *Poster) dateOf(day Day) string {
	if day != p.day {
		p.day = day
		p.date = day.String()
	}
	return p.date
}

// sorted copies members in the order of their names. It is good until the next
// call.
func (p *Poster) sorted(members []Member) []Member {
	p.members = p.members[:0]
	for _, m := range members {
		p.members = insert(p.members, m)
	}
	return p.members
}
