package console

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/http/api"
)

// keptCall is the HTTP request behind a command, without its credential.
type keptCall struct {
	id                      fsm.RequestID
	index                   uint64
	method, path, key, body string
}

// harmless lists the commands whose requests hold no password, token, card or document.
// No other request is ever kept.
var harmless = map[string]bool{
	wallet.TransferFunds.Name: true, wallet.TransferMany.Name: true, wallet.DepositFunds.Name: true, wallet.WithdrawFunds.Name: true,
	wallet.OpenWallet.Name: true, wallet.CloseWallet.Name: true,
}

// longestKeptBody bounds a request that is kept, in bytes.
const longestKeptBody = 4096

// KeepCalls returns a proposer that notes the HTTP requests behind commands. They hold
// memos and addresses in clear, so it is for development only.
func (r *Recent) KeepCalls(p fsm.Proposer) fsm.Proposer { return callKeeper{p, r} }

type callKeeper struct {
	fsm.Proposer
	recent *Recent
}

// Propose notes the call of a user with a session, unless it repeats an idempotency key.
func (k callKeeper) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	outcome, err := k.Proposer.Propose(ctx, r)
	if k.recent.crowded(outcome.Index) {
		return outcome, err
	}
	c, isCall := ctx.(*api.Call)
	repeated := outcome.Replayed || outcome.Rejection != nil && fsm.ErrKeyReused.Is(outcome.Rejection)
	if err == nil && isCall && !repeated && r.Actor.Key == "" && harmless[r.Command] && len(c.Body()) <= longestKeptBody {
		k.recent.calls.add(keptCall{r.RequestID, outcome.Index, c.Route().Method, c.Path(), c.Header("Idempotency-Key"), c.Body()})
	}
	return outcome, err
}

// crowded tells that enough calls of a log entry have been looked at: nobody reads those of a load.
func (r *Recent) crowded(index uint64) bool {
	const most = 4
	if r.entry.Swap(index) != index {
		r.ofEntry.Store(0)
	}
	return r.ofEntry.Add(1) > most
}

// curl is the request behind a command as a line for a shell, if it was kept.
func (v *Visit) curl(a fsm.Answered) (string, bool) {
	for c := range v.console.Recent.calls.all {
		if c.id != a.RequestID || c.index != a.Index || v.wroteErased(a) {
			continue
		}
		lines := []string{"curl -X " + c.method + " " + shellWord(v.ownOrigin()+c.path), `-H "Authorization: Bearer $TOKEN"`}
		if c.key != "" {
			lines = append(lines, "-H "+shellWord("Idempotency-Key: "+c.key))
		}
		return strings.Join(append(lines, "-H 'Content-Type: application/json'", "--data-raw "+shellWord(readableBody(c.body))), " \\\n  "), true
	}
	return "", false
}

// ownOrigin is the scheme and host under which the reader has reached this node.
func (v *Visit) ownOrigin() string {
	if v.Request.TLS != nil || strings.HasPrefix(v.Request.Header.Get("Origin"), "https://") { // A proxy may have ended TLS.
		return "https://" + v.Request.Host
	}
	return "http://" + v.Request.Host
}

// readableBody puts each member on a line. To an idempotency key it stays the same body.
func readableBody(body string) string {
	var lines bytes.Buffer
	if json.Indent(&lines, []byte(body), "  ", "  ") != nil {
		return body
	}
	return lines.String()
}

func shellWord(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }

// wroteErased tells that a kept request would show erased content. It has fewer entries than bytes.
func (v *Visit) wroteErased(a fsm.Answered) bool {
	entries, _ := v.commandEntries(a, longestKeptBody)
	return slices.ContainsFunc(entries, func(f ledger.Fact) bool { return f.Erased })
}
