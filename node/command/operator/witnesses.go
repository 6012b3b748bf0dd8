package operator

import (
	"context"
	"net/http"

	"coffer/http/admin"
)

// WitnessRequest returns the file that is carried to a witness behind an air gap.
func (o *Operator) WitnessRequest(ctx context.Context, name string, old, size *int64) ([]byte, error) {
	var request admin.WitnessFile
	err := o.Call(ctx, http.MethodPost, "/admin/v1/witnesses/request", admin.WitnessQuery{Name: name, Old: old, Size: size}, &request)
	return []byte(request.Content), err
}

// WitnessReply hands in the file that was carried back.
func (o *Operator) WitnessReply(ctx context.Context, reply []byte) (done admin.Cosigned, err error) {
	return done, o.Call(ctx, http.MethodPost, "/admin/v1/witnesses/reply", admin.WitnessFile{Content: string(reply)}, &done)
}
