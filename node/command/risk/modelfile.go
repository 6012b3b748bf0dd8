package risk

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"coffer/fsm/product/aevion/risk"
	"coffer/http/service/bank/statement"
	"coffer/node/exit"
)

const (
	modelFormat = "coffer-risk-model/1"
	// MaxModelBytes is the largest file of a model.
	MaxModelBytes = 1 << 20
)

// modelFile is a model as JSON.
type modelFile struct {
	Format string `json:"format"`
	// InputNames tell a reader what the numbers in the trees' inputs mean.
	InputNames []string `json:"inputNames"`
	risk.Model
}

func writeModel(out io.Writer, m *risk.Model) error {
	encoder := json.NewEncoder(out)
	encoder.SetIndent("", " ")
	return encoder.Encode(modelFile{Format: modelFormat, InputNames: risk.InputNames[:], Model: *m})
}

// ReadModel reads and checks the file of a model, in whichever encoding a shell has saved it.
func ReadModel(path string) (*risk.Model, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, exit.Usage{Err: err}
	}
	defer func() { _ = file.Close() }() // It was only read.
	m, err := decodeModel(file)
	if err != nil {
		return nil, exit.Usage{Err: fmt.Errorf("%s is not a usable model: %w", path, err)}
	}
	return m, nil
}

func decodeModel(in io.Reader) (*risk.Model, error) {
	saved, err := io.ReadAll(io.LimitReader(in, MaxModelBytes+1))
	switch {
	case err != nil:
		return nil, err
	case len(saved) == 0:
		return nil, errors.New("the file is empty, probably because coffer risk train failed: train the model again")
	case len(saved) > MaxModelBytes:
		return nil, fmt.Errorf("the file is larger than %d bytes", MaxModelBytes)
	}
	if !json.Valid(saved) {
		saved, err = asUTF8(saved)
		if err != nil {
			return nil, err
		}
	}
	var file modelFile
	err = json.Unmarshal(saved, &file)
	if err != nil {
		return nil, fmt.Errorf("its JSON is damaged or cut short: %w", err)
	}
	if file.Format != modelFormat {
		return nil, fmt.Errorf("its format is %.40q, and this release reads %s", file.Format, modelFormat)
	}
	return &file.Model, file.Check()
}

func asUTF8(saved []byte) ([]byte, error) {
	var text bytes.Buffer
	err := statement.EachLine(bytes.NewReader(saved), func(_ int, line string) error {
		text.WriteString(line + "\n")
		return nil
	})
	return text.Bytes(), err
}
