package command

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"os"
	"slices"

	"coffer/node/exit"
	"coffer/node/witness"
	"coffer/store/visible"
)

type witnessCommand struct {
	Init       witnessInitCommand       `cmd:"" help:"Make a witness with a new key, and print the public key."`
	Follow     witnessFollowCommand     `cmd:"" help:"Add a cluster's log key to a stopped witness, so that the witness cosigns that cluster's checkpoints."`
	Serve      witnessServeCommand      `cmd:"" default:"withargs" help:"Cosign checkpoints over HTTP, with the C2SP tlog-witness protocol."`
	Status     witnessStatusCommand     `cmd:"" help:"Print the public key and how far each log is cosigned. The exit code is 3 if a log has signed two conflicting histories (a fork)."`
	Checkpoint witnessCheckpointCommand `cmd:"" help:"Print the checkpoint that was cosigned last, to save as the file for coffer verify snapshot --pin, which checks that a snapshot continues it."`
	Request    witnessRequestCommand    `cmd:"" help:"Offline step 1, on the node: print the request to carry to a witness."`
	Cosign     witnessCosignCommand     `cmd:"" help:"Offline step 2, on the witness: cosign a request and print the reply."`
	Accept     witnessAcceptCommand     `cmd:"" help:"Offline step 3, on the node: store the cosignature from a reply."`
}

type witnessDir struct {
	Dir string `env:"COFFER_WITNESS_DIR" default:"./coffer-witness" placeholder:"DIR" help:"Directory of the witness's key and state."`
}

func (d witnessDir) use(work func(*witness.Witness) error) error {
	w, err := witness.Open(d.Dir)
	if err != nil {
		return err
	}
	return errors.Join(work(w), w.Close())
}

type witnessInitCommand struct {
	witnessDir
	Name string `arg:"" help:"Permanent name of the witness, such as auditor.example.org/w1."`
}

func (c *witnessInitCommand) Run() error {
	key, err := witness.Init(c.Dir, c.Name)
	if err == nil {
		visible.Println(key)
	}
	return err
}

type witnessFollowCommand struct {
	witnessDir
	Key string `arg:"" help:"The cluster's public log key, from a line that begins with log in the output of coffer audit policy."`
}

func (c *witnessFollowCommand) Run() error {
	return c.use(func(w *witness.Witness) error {
		origin, err := w.Follow(c.Key)
		if err == nil {
			visible.Println("following", origin)
		}
		return err
	})
}

type witnessServeCommand struct {
	witnessDir
	HTTPAddr string `name:"http-addr" env:"COFFER_WITNESS_ADDR" default:"127.0.0.1:7380" placeholder:"HOST:PORT" help:"Address to listen on. It uses plain HTTP, because all messages are public and signed."`
}

func (c *witnessServeCommand) Run(ctx context.Context) error {
	return c.use(func(w *witness.Witness) error {
		listener, err := net.Listen("tcp", c.HTTPAddr)
		if err != nil {
			return fmt.Errorf("--http-addr: %w", err)
		}
		logger := slog.New(slog.NewJSONHandler(visible.JSON(os.Stderr), nil))
		logger.Info("ready", "url", "http://"+listener.Addr().String())
		return w.Serve(ctx, listener, logger)
	})
}

type witnessStatusCommand struct{ witnessDir }

func (c *witnessStatusCommand) Run() error {
	state, err := witness.ReadState(c.Dir)
	if err != nil {
		return err
	}
	visible.Println(state.Key)
	for _, origin := range slices.Sorted(maps.Keys(state.Logs)) {
		log := state.Logs[origin]
		visible.Printf("%s is cosigned up to size %d\n", origin, log.Size())
		for _, signed := range log.Fork {
			_, _ = visible.WriteLines(os.Stdout, "\n"+signed)
			err = coded{exit.ExitRefused, fmt.Errorf("%s has signed two different histories of the same length (a fork). Keep the conflicting checkpoints above as evidence", origin)}
		}
	}
	return err
}

type witnessCheckpointCommand struct {
	witnessDir
	Origin string `arg:"" help:"Origin of the log, which is the first line of its checkpoints."`
}

func (c *witnessCheckpointCommand) Run() error {
	state, err := witness.ReadState(c.Dir)
	if err != nil {
		return err
	}
	log := state.Logs[c.Origin]
	if log == nil || log.Checkpoint == "" {
		return fmt.Errorf("this witness has cosigned no checkpoint of %s. To see the logs that it follows, run coffer witness status", c.Origin)
	}
	_, err = fmt.Print(log.Checkpoint)
	return err
}
