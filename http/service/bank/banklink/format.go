package banklink

import (
	"bytes"
	"cmp"
	"regexp"
	"strings"

	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// The values of --upload.
const (
	uploadByRename = "rename"
	uploadDirect   = "direct"
)

// idMark stands for the MsgId in --file-name.
const idMark = "{id}"

var (
	fileNameForm  = regexp.MustCompile(`^([A-Za-z0-9_][A-Za-z0-9._-]{0,79})?\{id\}[A-Za-z0-9._-]{0,80}$`)
	initiatorForm = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9/?:().,'+ -]{0,34}$`)
)

// readFormat reads the values that say how a batch reaches the bank.
func (v *Values) readFormat(into *link.Config) error {
	switch {
	case v.Upload != "" && v.Upload != uploadByRename && v.Upload != uploadDirect:
		return link.Invalid("--upload must be %s or %s", uploadByRename, uploadDirect)
	case v.FileName != "" && !fileNameForm.MatchString(v.FileName):
		return link.Invalid("--file-name must have %s once, with up to 80 letters, digits, dots, hyphens and underscores before and after it, as in PAY_%[1]s.dat", idMark)
	case v.InitiatorID != "" && !initiatorForm.MatchString(v.InitiatorID):
		return link.Invalid("--initiator-id must have up to 35 of the characters that SEPA allows")
	case v.InitiatorID != "" && !bankfile.IsPain(cmp.Or(v.Format, bankfile.Pain001)):
		return link.Invalid("--initiator-id is only for pain.001: leave it out, or change --format")
	}
	into.Format = v.Format
	into.Initiator = v.InitiatorID
	into.FileName = v.FileName
	into.Direct = v.Upload == uploadDirect
	return nil
}

// CheckFormat refuses a format that is unknown, or in which the tenant's bank account can have no file.
func CheckFormat(r store.Reader, c *link.Config) error {
	trial := bankfile.NewTrial(r, c.Tenant, 0)
	if trial.Debtor.Number == "" {
		return nil // link.Set says that there is no bank account.
	}
	if err := trial.CheckFormat(cmp.Or(c.Format, bankfile.Pain001)); err != nil {
		return link.Invalid("--format: %v", err)
	}
	return nil
}

// endings are those of the copies in sent/.
var endings = []string{".xml", ".csv", ".ach"}

// endingOf goes by the content, because nothing else has the format of a batch that a restore has lost.
func endingOf(content []byte) string {
	switch {
	case bytes.HasPrefix(content, []byte("<")):
		return ".xml"
	case bankfile.IsNACHA(content):
		return ".ach"
	}
	return ".csv"
}

// nameAtBank is that of a batch's file in the bank's folder. A name that was set is used as it is, encrypted or not.
func nameAtBank(c *link.Config, message string, content []byte) string {
	switch {
	case c.FileName != "":
		return strings.Replace(c.FileName, idMark, message, 1)
	case len(c.BankKey) > 0:
		return message + endingOf(content) + ".pgp"
	}
	return message + endingOf(content)
}

// messageAtBank returns what stands for the MsgId in the name of a file in the bank's folder.
func messageAtBank(c *link.Config, name string) string {
	before, after, _ := strings.Cut(c.FileName, idMark)
	rest, hasStart := strings.CutPrefix(name, before)
	message, hasEnd := strings.CutSuffix(rest, after)
	if c.FileName != "" && hasStart && hasEnd {
		return message
	}
	return messageOf(name)
}
