package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"io"
)

// askHistory has the question for Config.History as its body. The reply is what that returns.
const askHistory kind = 13

// AskHistory asks a member on behalf of a stopped node a question for its Config.History, and decodes the answer.
// Releases before 0.6 do not know the question.
func AskHistory(ctx context.Context, cfg PortConfig, m Member, question, into any) error {
	body, err := json.Marshal(question)
	if err != nil {
		return err
	}
	return withConnection(ctx, cfg, m, protocolCall, func(conn io.ReadWriter) error {
		call := frame{kind: askHistory, body: body}
		_, err := conn.Write(call.appendTo(nil))
		if err != nil {
			return err
		}
		return readJSON(conn, into)
	})
}

func (c *Cluster) answerHistory(body []byte) ([]byte, error) {
	if c.cfg.History == nil {
		return nil, errors.New("this node does not tell its history")
	}
	return c.cfg.History(body)
}
