package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"io"
)

// askHistory is the request whose body is passed to Config.History. The reply is that function's result.
const askHistory kind = 13

// AskHistory sends question as JSON to the Config.History of member m, and decodes the response into into. It is for a
// stopped node, which has no running Cluster. Releases before 0.6 do not support the request.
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
