package bankfile

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"coffer/fsm/payment"
)

// MaxSentBytes is how large a file for ReadSent may be: more than any batch that Write makes.
const MaxSentBytes = 32 << 20

// These match only where Write puts an id, never in a text that a customer has chosen.
var (
	sentMessage = regexp.MustCompile(`<(?:\w+:)?MsgId>\s*([^<\s]{1,35})\s*<`)
	sentPayout  = regexp.MustCompile(`<(?:\w+:)?EndToEndId>\s*([0-9a-fA-F]{32})\s*<`)
	sentCount   = regexp.MustCompile(`<(?:\w+:)?NbOfTxs>\s*(\d+)\s*<`)
	sentRow     = regexp.MustCompile(`(?m)^"?([^,;\t"\r\n]*)"?[,;\t]"?[a-z]+_([0-9a-f]{32})"?[,;\t]`)
)

var errForeign = errors.New("check that the file belongs to this ledger")

// IsForeign reports whether ReadSent has refused a file because it is not one of the tenant's.
func IsForeign(err error) bool { return errors.Is(err, errForeign) }

// ReadSent finds the batch and the payouts in a file that Write has made for a tenant, in any
// format. It refuses a file of which it can tell that it is not whole.
func ReadSent(tenant string, file []byte) (sent payment.Sent, err error) {
	if len(file) > MaxSentBytes {
		return sent, fmt.Errorf("has more than %d MiB, so it cannot be a payout file that Coffer has written", MaxSentBytes>>20)
	}
	switch message := sentMessage.FindSubmatch(file); {
	case IsNACHA(file): // A payee's text in it may look like XML.
		sent, err = sentNACHA(tenant, file)
	case message != nil:
		sent, err = sentXML(tenant, string(message[1]), file)
	default:
		sent, err = sentCSV(file)
	}
	switch {
	case err != nil:
		return sent, err
	case len(sent.Payouts) == 0:
		return sent, errors.New("names no payout: it must be a file that coffer payment export has written, or the bank connection's copy in sent/")
	case len(sent.Payouts) > payment.MaxBatch:
		return sent, fmt.Errorf("has more than %d payouts, so it cannot be a payout file that Coffer has written", payment.MaxBatch)
	}
	return sent, nil
}

func sentXML(tenant, message string, file []byte) (payment.Sent, error) {
	if trialMessage.MatchString(message) {
		return payment.Sent{}, errTrialFile
	}
	number, ok := BatchNumber(message)
	sent := payment.Sent{Number: number, Message: message}
	if !ok || !strings.HasPrefix(message, messagePrefix(tenant)) {
		return sent, fmt.Errorf("has the MsgId %q, which is not that of a batch of %s: %w", message, payment.LedgerOf(tenant), errForeign)
	}
	for _, found := range sentPayout.FindAllSubmatch(file, payment.MaxBatch+1) {
		sent.Payouts = append(sent.Payouts, strings.ToLower(string(found[1])))
	}
	if count := sentCount.FindSubmatch(file); count == nil || string(count[1]) != strconv.Itoa(len(sent.Payouts)) {
		return sent, fmt.Errorf("is incomplete: its NbOfTxs differs from the %d payouts that it contains. Use an unchanged copy of the file", len(sent.Payouts))
	}
	return sent, nil
}

func sentCSV(file []byte) (sent payment.Sent, err error) {
	for _, row := range sentRow.FindAllSubmatch(file, payment.MaxBatch+1) {
		number, err := strconv.ParseUint(string(row[1]), 10, 39) // which has at most 12 digits, like BatchNumber
		otherBatch := sent.Number != 0 && number != sent.Number
		if err != nil || number == 0 || otherBatch {
			return sent, errors.New("must have the same batch number in the first column of every row: use an unchanged copy of the file")
		}
		sent.Number = number
		sent.Payouts = append(sent.Payouts, string(row[2]))
	}
	return sent, nil
}
