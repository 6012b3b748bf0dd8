package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/exit"
	"coffer/node/witness"
	"coffer/store/visible"
)

type witnessRequestCommand struct {
	running
	Name string `arg:"" help:"Name of the witness (an auditor's machine that cosigns checkpoints), as in COFFER_WITNESSES."`
	Old  *int64 `placeholder:"SIZE" help:"Size (number of entries) of the checkpoint that the witness cosigned last. Needed only if its reply was lost."`
	Size *int64 `placeholder:"SIZE" help:"Size (number of entries) of the checkpoint to cosign, such as that of a snapshot. Default: the latest."`
}

func (c *witnessRequestCommand) Run(ctx context.Context) error {
	query := admin.WitnessQuery{Name: c.Name, Old: c.Old, Size: c.Size}
	request, err := operator.Post[admin.WitnessFile](ctx, c.operator(), "/admin/v1/witnesses/request", query)
	if err != nil {
		return err
	}
	_, err = os.Stdout.WriteString(request.Content)
	return err
}

type witnessCosignCommand struct {
	witnessDir
	Request *os.File `arg:"" help:"File with the output of coffer witness request; - is standard input."`
}

func (c *witnessCosignCommand) Run() error {
	defer c.Request.Close()
	return c.use(func(w *witness.Witness) error {
		reply, err := w.CosignFrom(c.Request)
		switch refusal, refused := errors.AsType[witness.Refusal](err); {
		case refusal.Status == http.StatusConflict:
			return coded{exit.ExitRefused, fmt.Errorf("%w: on the node, create a new request with coffer witness request NAME --old %d", err, refusal.Size)}
		case refused:
			return coded{exit.ExitRefused, err}
		case err != nil:
			return err
		}
		_, err = os.Stdout.Write(reply)
		return err
	})
}

type witnessAcceptCommand struct {
	running
	Reply *os.File `arg:"" help:"File with the output of coffer witness cosign; - is standard input."`
}

func (c *witnessAcceptCommand) Run(ctx context.Context) error {
	defer c.Reply.Close()
	reply, err := io.ReadAll(io.LimitReader(c.Reply, witness.MaxMessage+1))
	if err != nil {
		return err
	}
	file := admin.WitnessFile{Content: string(reply)}
	done, err := operator.Post[admin.Cosigned](ctx, c.operator(), "/admin/v1/witnesses/reply", file)
	if err == nil {
		visible.Println("cosigned by", done.Name)
	}
	return err
}
