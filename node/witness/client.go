package witness

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
)

// Ask sends an add-checkpoint request to the witness at a URL. It returns signature
// lines that nobody has verified yet, or a Refusal.
func Ask(ctx context.Context, client *http.Client, url string, body []byte) (lines []byte, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url+addPath, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(io.LimitReader(response.Body, MaxMessage))
	if err != nil {
		return nil, err
	}
	switch status := response.StatusCode; status {
	case http.StatusOK:
		return answer, nil
	case http.StatusConflict:
		size, err := strconv.ParseUint(string(bytes.TrimSpace(answer)), 10, 64)
		if err != nil {
			return nil, errors.New("the witness responded with HTTP status 409, but without the size of its last cosigned checkpoint")
		}
		return nil, Refusal{Status: status, Size: size}
	case http.StatusBadRequest, http.StatusForbidden, http.StatusNotFound, http.StatusUnprocessableEntity:
		return nil, Refusal{Status: status}
	}
	return nil, fmt.Errorf("the witness responded with HTTP status %d", response.StatusCode)
}

// Label names a witness in logs and metrics: the name and the id of its key.
func Label(key string) string {
	name, rest, _ := strings.Cut(key, "+")
	id, _, _ := strings.Cut(rest, "+")
	return name + "+" + id
}
