package cluster

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
)

// askHistory has a u64 position as its body. The reply is what Config.History returns.
const askHistory kind = 13

// AskHistory asks a member on behalf of a stopped node for its Config.History at a position, and decodes the JSON of the answer.
// Releases before 0.6 do not know the question.
func AskHistory(ctx context.Context, cfg PortConfig, m Member, position uint64, into any) error {
	return withConnection(ctx, cfg, m, protocolCall, func(conn io.ReadWriter) error {
		question := frame{kind: askHistory, body: binary.BigEndian.AppendUint64(nil, position)}
		_, err := conn.Write(question.appendTo(nil))
		if err != nil {
			return err
		}
		return readJSON(conn, into)
	})
}

func (c *Cluster) answerHistory(body []byte) ([]byte, error) {
	if len(body) != 8 || c.cfg.History == nil {
		return nil, errors.New("this node does not tell its history")
	}
	return c.cfg.History(binary.BigEndian.Uint64(body))
}
