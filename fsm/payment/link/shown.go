package link

import (
	"encoding/base64"
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// Show is what a second person sees of it.
func (l *Link) Show() fsm.Object {
	return fsm.Object{Kind: "bank link of", ID: l.Config.Tenant, Fields: []fsm.Field{
		{Name: "settings", Value: base64.StdEncoding.EncodeToString(store.Encode(&l.Config)), Format: fsm.AsLink},
		fsm.Flag("started", l.StartedAt != 0),
		fsm.Flag("halted", l.Unknown != 0),
		{Name: "epoch", Value: fmt.Sprint(l.Epoch)},
	}}
}

// ConfigIn reads a value in the format fsm.AsLink.
func ConfigIn(value string) (c Config, err error) {
	encoded, err := base64.StdEncoding.DecodeString(value)
	if err != nil {
		return c, err
	}
	err = store.Decode(encoded, &c)
	return c, err
}

// Show is what a second person sees of it.
func (b *Batch) Show() fsm.Object {
	return fsm.Object{Kind: "batch", ID: fmt.Sprint(b.Number), Fields: []fsm.Field{
		{Name: "payouts", Value: fmt.Sprint(b.Count)},
		{Name: "status", Value: string(b.Status)},
		{Name: "resends", Value: fmt.Sprint(b.Resends)},
	}}
}

// Show is what a second person sees of it.
func (f *File) Show() fsm.Object {
	return fsm.Object{Kind: "bank file", ID: string(f.SHA256), Fields: []fsm.Field{
		{Name: "status", Value: string(f.Status)},
		{Name: "list of its bookings", Value: string(f.Plan)},
	}}
}
