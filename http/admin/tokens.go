package admin

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/store"
)

func (a *area) tokenRoutes() []api.Route {
	auth := api.Require(operator)
	return []api.Route{
		api.Post("/tokens", a.token, api.Spec{Summary: "Let one more node join", Auth: auth, Rejections: fsm.CreateToken.Rejects.And(ErrNoPort)}),
		api.Get("/tokens", a.openTokens, api.Spec{Summary: "The join tokens that no node has used", Auth: auth}),
		api.Post("/tokens/revoke", a.revokeToken, api.Spec{Summary: "End a join token", Auth: auth, Rejections: fsm.RevokeToken.Rejects}),
		api.Post("/cluster/add", a.addMembers, api.Spec{
			Summary: "Plan nodes that join and get their votes by themselves", Auth: auth, Rejections: fsm.AddMembers.Rejects,
		}),
	}
}

// TokenWanted is the request that creates a join token.
type TokenWanted struct {
	Node    string `json:"node,omitempty" validate:"max=100" doc:"The only id that may use it"`
	Seconds int64  `json:"seconds" validate:"min=1,max=86400"`
}

// TokenMade is the response with a new join token. No other response shows the token.
type TokenMade struct {
	Token    string `json:"token"`
	Approval string `json:"approvalId,omitempty" doc:"The token works only when a second operator has approved this"`
}

func (a *area) token(c *api.Call, in TokenWanted) (TokenMade, error) {
	token, err := a.Cluster.NewToken(c, in.Node, time.Duration(in.Seconds)*time.Second)
	if !errors.Is(err, fsm.ErrSecondOperator) {
		return TokenMade{Token: token}, err
	}
	refusal, _ := fsm.AsRejection(err)
	id, _ := refusal.Detail("approvalId")
	return TokenMade{Token: token, Approval: id.Text}, nil
}

// OpenToken describes a join token, and does not reveal it.
type OpenToken struct {
	ID      string   `json:"id"`
	Node    string   `json:"node,omitempty" doc:"The only id that may use it"`
	Expires api.Time `json:"expiresAt,omitzero" doc:"Absent for the token of a folder"`
	By      string   `json:"createdBy"`
}

// OpenTokens lists the join tokens that no node has used.
type OpenTokens struct {
	Tokens []OpenToken `json:"tokens"`
}

func tokenID(hash store.ID) string { return string(hash[:min(len(hash), 12)]) }

func readOpenTokens(c *api.Call) (open []fsm.OpenToken, err error) {
	err = c.Read(func(v *store.View) error {
		open = fsm.OpenTokens(v, store.TimeOf(c.Time()))
		return nil
	})
	return open, err
}

func (a *area) openTokens(c *api.Call, _ api.Empty) (OpenTokens, error) {
	out := OpenTokens{Tokens: []OpenToken{}}
	open, err := readOpenTokens(c)
	for _, t := range open {
		out.Tokens = append(out.Tokens, OpenToken{ID: tokenID(t.Hash), Node: t.Node, Expires: api.Time(t.Expires), By: t.By})
	}
	return out, err
}

// TokenNamed names the join token to revoke.
type TokenNamed struct {
	Token string `json:"token" validate:"required,max=4096" doc:"Its id, or the token itself"`
}

func (a *area) revokeToken(c *api.Call, in TokenNamed) (api.Empty, error) {
	open, err := readOpenTokens(c)
	if err != nil {
		return api.Empty{}, err
	}
	hash := a.Cluster.HashOfToken(in.Token)
	at := slices.IndexFunc(open, func(t fsm.OpenToken) bool { return t.Hash == hash || tokenID(t.Hash) == in.Token })
	if at < 0 {
		return api.Empty{}, fsm.ErrTokenUnknown
	}
	_, err = fsm.RevokeToken.Submit(c, a.Proposer, fsm.Revocation{Hash: open[at].Hash})
	return api.Empty{}, err
}

// Addition is the request that adds members to the cluster.
type Addition struct {
	Nodes    []AddedNode `json:"nodes" validate:"required,min=1,max=6"`
	Replaces string      `json:"replaces,omitempty" validate:"max=100" doc:"The member whose place the first node takes"`
}

// AddedNode is a new member, for which coffer cluster add has written a setup folder.
type AddedNode struct {
	ID      string `json:"id" validate:"required,max=64"`
	Address string `json:"address" validate:"required,max=300"`
	Secret  string `json:"secret" validate:"required,min=32,max=200" doc:"The token in its folder"`
}

func (a *area) addMembers(c *api.Call, in Addition) (api.Empty, error) {
	return api.Empty{}, a.Cluster.Add(c, in)
}

func describeAddition(c fsm.Addition) string {
	var nodes []string
	for _, n := range c.Nodes {
		nodes = append(nodes, n.Node+" at "+n.Address)
	}
	text := "add as voting nodes: " + strings.Join(nodes, " and ")
	if c.Replaces != "" {
		text += ", and remove " + c.Replaces
	}
	return text
}

func describeToken(c fsm.TokenCreated) string {
	return fmt.Sprintf("create a token that lets %s join the cluster within %v and receive a copy of all its data", cmp.Or(c.Node, "any one node"), time.Duration(c.Lifetime)*time.Microsecond)
}
