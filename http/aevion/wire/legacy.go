package wire

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"io"
	"strings"
)

// legacyNames are the members that answers carry under an older name too while
// AEVION_COMPAT is legacy, by the start of their paths.
var legacyNames = []struct {
	below string
	names map[string]string
}{
	{"/api/qpaynet", map[string]string{
		"amountKzt": "amount", "amountCents": "amount", "feeKzt": "fee", "feeCents": "fee", "balanceKzt": "balance", "balanceCents": "balance",
		"newBalanceKzt": "newBalance", "newBalanceCents": "newBalance", "transactionId": "txId",
	}},
	{"/api/veilnetx-ledger/chain", legacyHead},
	{"/api/veilnetx-ledger/head", legacyHead},
	{"/api/veilnetx/chain", legacyHead},
}

var legacyHead = map[string]string{"hash": "head", "headHash": "head", "height": "length", "valid": "verified"}

// appendLegacy appends a body in which members stand under their older names too.
func appendLegacy(dst, body []byte, path string) ([]byte, error) {
	for _, answers := range legacyNames {
		if strings.HasPrefix(path+"/", answers.below+"/") {
			return appendRenamed(dst, body, answers.names)
		}
	}
	return append(dst, body...), nil
}

// appendRenamed repeats the members of all objects that have another name. Metadata is the
// client's own, and stays as it was given.
func appendRenamed(dst, body []byte, names map[string]string) ([]byte, error) {
	renamed := bytes.NewBuffer(dst)
	from, to := jsontext.NewDecoder(bytes.NewReader(body)), jsontext.NewEncoder(renamed)
	for {
		token, err := from.ReadToken()
		if errors.Is(err, io.EOF) {
			return bytes.TrimSuffix(renamed.Bytes(), []byte("\n")), nil
		}
		if err != nil {
			return dst, err
		}
		legacy, metadata := "", false
		if in, members := from.StackIndex(from.StackDepth()); in == '{' && members%2 == 1 {
			legacy, metadata = names[token.String()], token.String() == "metadata"
		}
		if err := to.WriteToken(token); err != nil {
			return dst, err
		}
		if legacy == "" && !metadata {
			continue
		}
		value, err := from.ReadValue()
		if err != nil {
			return dst, err
		}
		if err = to.WriteValue(value); !metadata {
			err = errors.Join(err, to.WriteToken(jsontext.String(legacy)), to.WriteValue(value))
		}
		if err != nil {
			return dst, err
		}
	}
}
