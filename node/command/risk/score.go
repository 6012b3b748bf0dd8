package risk

import (
	"bufio"
	"context"
	"fmt"
	"io"

	"coffer/node/exit"
)

// Score writes a model's raw sum for each row of a file, in the order of the file. A row with stored inputs is scored
// with those. For the others, each report counts from seven days after its charge.
func Score(ctx context.Context, chargesPath, modelPath string, out io.Writer) error {
	model, err := ReadModel(modelPath)
	if err != nil {
		return err
	}
	h, err := readFile(ctx, chargesPath, func(int) {})
	if err != nil {
		return err
	}
	if h.currency != "" && h.currency != model.Currency {
		return exit.Usage{Err: fmt.Errorf("the charges are in %.16q, and the model is for %s", h.currency, model.Currency)}
	}
	sums := make([]int64, len(h.charges))
	for i := range h.charges {
		c := &h.charges[i]
		sums[c.row] = model.Sum(&c.inputs)
	}
	lines := bufio.NewWriter(out)
	for _, sum := range sums {
		_, _ = lines.WriteString(decimal(sum) + "\n") // Flush returns the first error.
	}
	return lines.Flush()
}
