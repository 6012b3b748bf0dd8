package api

import "coffer/fsm"

// verify checks the signature of a write whose caller signs. The body is read for it,
// and read once more for the handler.
func (c *Call) verify() *Problem {
	if !c.actor.Signs || !c.target.Writes() {
		return nil
	}
	body, problem := readAll(c, nil, c.target.binder.limit)
	if problem != nil {
		return problem
	}
	c.rewind(body)
	for i := range c.target.schemes {
		if verify := c.target.schemes[i].Verify; verify != nil {
			if err := verify(c.request, body, c.now); err != nil {
				return ProblemOf(err, false)
			}
			return nil
		}
	}
	return &Problem{Kind: fsm.Unauthenticated, Code: CodeAuthRequired} // nobody could tell
}
