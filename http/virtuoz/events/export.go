package events

import (
	"encoding/binary"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/history"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type exportRequest struct {
	Address
	wire.Page
}

type exportedEvent struct {
	Sequence uint64       `json:"sequence" doc:"From 1, without gaps"`
	Event    history.Kind `json:"event"`
	At       api.Time     `json:"at"`
	Actor    eventActor   `json:"actor"`
	Data     Data         `json:"data" holds:"object" doc:"With the status after the event"`
	Entry    *string      `json:"entry_id" doc:"Of the audit chain, where money moved"`
}

type eventActor struct {
	Type string  `json:"type" validate:"oneof=user anonymous operator machine system" doc:"An operator is one of the appliance; staff are users"`
	ID   *string `json:"id"`
}

var actorTypes = map[fsm.ActorKind]string{
	fsm.Anonymous: "anonymous", fsm.User: "user", fsm.Operator: "operator", fsm.Service: "machine", fsm.Key: "machine", fsm.Node: "system",
}

func (a *area) export(c *api.Call, in exportRequest) (out wire.List[exportedEvent], err error) {
	after, read := binary.Uvarint(in.Cursor)
	if read != len(in.Cursor) {
		return out, store.ErrCursor
	}
	err = c.Read(func(v *store.View) error {
		o, err := in.find(v, c.Actor())
		if err != nil {
			return err
		}
		page, more := o.page(v, after, in.Size())
		for i := range page {
			out.Items = append(out.Items, exported(v, &page[i]))
		}
		if more {
			out.Next = wire.Text(store.Cursor(binary.AppendUvarint(nil, after+uint64(len(page)))).String())
		}
		return nil
	})
	return out, err
}

func exported(r store.Reader, e *history.Event) exportedEvent {
	shown := exportedEvent{
		Sequence: e.Sequence, Event: e.Kind, At: api.Time(e.At), Actor: eventActor{actorTypes[e.ActorKind], wire.Text(e.Actor)}, Data: DataOf(e),
	}
	if e.Height != 0 {
		shown.Entry = wire.Text(ledger.FactAt(r, e.Height-1).ID)
	}
	return shown
}

type replayResponse struct {
	Events      int          `json:"events" doc:"How many were replayed"`
	Diverged    bool         `json:"diverged"`
	Differences []difference `json:"differences"`
}

type difference struct {
	Field    string `json:"field"`
	Replayed string `json:"replayed"`
	Stored   string `json:"stored"`
}

func (a *area) replay(c *api.Call, in Address) (out replayResponse, err error) {
	err = c.Read(func(v *store.View) error {
		o, err := in.find(v, c.Actor())
		if err == nil {
			out = replayed(o.replay(v))
		}
		return err
	})
	c.Examined(out.Events)
	return out, err
}

func replayed(p *history.Replay) replayResponse {
	out := replayResponse{Events: len(p.Events), Diverged: len(p.Differences) > 0}
	for _, d := range p.Differences {
		out.Differences = append(out.Differences, difference(d))
	}
	return out
}
