package operator

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"os"

	"coffer/http/service/bank/bankcopy"
	"coffer/node/exit"
)

// ReadCopy returns the content of a bank file, up to a number of bytes. The node decrypts a bank connection's copy.
func (o *Operator) ReadCopy(ctx context.Context, path string, limit int64) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, exit.Usage{Err: err}
	}
	defer func() { _ = file.Close() }() // It was only read.
	start, err := io.ReadAll(io.LimitReader(file, bankcopy.HeadBytes))
	if err != nil {
		return nil, exit.Usage{Err: err}
	}
	content := io.MultiReader(bytes.NewReader(start), file)
	if bankcopy.KeyOf(start) != "" {
		response, err := o.stream(ctx, http.MethodPost, "/admin/v1/link/open", content)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		defer func() { _ = response.Body.Close() }()
		content = response.Body
	}
	return io.ReadAll(io.LimitReader(content, limit))
}

func isEncryptedCopy(file io.ReaderAt) bool {
	start := make([]byte, bankcopy.HeadBytes)
	count, _ := file.ReadAt(start, 0) // A file that cannot be read is no copy.
	return bankcopy.KeyOf(start[:count]) != ""
}
