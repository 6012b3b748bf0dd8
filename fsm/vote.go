package fsm

// Voters is the input of LetVote.
type Voters struct {
	Nodes []string `cbor:"1,keyasint"`
}

// LetVote lets nodes have a vote where that takes two operators: a node with a vote speaks
// for its operators, whoever they are. Raft's membership changes afterwards, and if it
// cannot yet, one operator may try again.
var LetVote = Command[Voters, Nothing]{
	Name: "system.let_vote/1", System: true, Rejects: Rejections{ErrNotPermitted, ErrMemberUnknown},
	Words: Words{RequestTitle: "New voting nodes", Act: "let {Nodes} vote", Group: "cluster"},
}

func letVote(ctx *Context, c Voters) (Nothing, error) {
	if ctx.Actor.Kind != Operator {
		return Nothing{}, ErrNotPermitted
	}
	var news []Member
	for _, id := range c.Nodes {
		m, known := MemberOf(ctx, id)
		if !known || m.Removed != 0 {
			return Nothing{}, ErrMemberUnknown
		}
		if !m.MayVote {
			m.MayVote = true
			news = append(news, m)
		}
	}
	if len(news) == 0 {
		return Nothing{}, nil
	}
	if err := LetVote.Agreed(ctx, c); err != nil {
		return Nothing{}, err
	}
	for _, m := range news {
		members.Put(ctx, m)
	}
	return Nothing{}, nil
}
