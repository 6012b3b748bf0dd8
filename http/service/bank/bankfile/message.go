package bankfile

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"

	"coffer/fsm/payment"
)

// MessageID is the MsgId of a batch in pain.001 and pacs.008, and the PmtInfId of its only
// PmtInf. A bank knows by it a file that it has had, and names it in its status reports.
func MessageID(b payment.Batch) string {
	return cmp.Or(b.Message, fmt.Sprintf("%s%s-%d", messagePrefix(b.Tenant), b.At.Std().Format("20060102"), b.Number))
}

func messagePrefix(tenant string) string { return payment.MessagePrefix(tenant) + "-" }

var messageForm = regexp.MustCompile(`^.{1,8}-\d{8}-([1-9]\d{0,11})$`)

// BatchNumber returns the number in a MessageID. Other senders may write ids of the same form,
// so compare the id with the MessageID of the batch that has this number.
func BatchNumber(messageID string) (number uint64, ok bool) {
	parts := messageForm.FindStringSubmatch(messageID)
	if parts == nil {
		return 0, false
	}
	number, err := strconv.ParseUint(parts[1], 10, 64)
	return number, err == nil
}
