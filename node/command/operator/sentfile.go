package operator

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/http/admin"
	"coffer/http/service/bank/bankfile"
	"coffer/node/exit"
)

// readSent reads a payout file that one of the given tenants has sent. If they are several, it finds out which.
func (o *Operator) readSent(ctx context.Context, senders []string, path string) (admin.SentFile, error) {
	data, err := o.ReadCopy(ctx, path, bankfile.MaxSentBytes+1) // That is enough to be refused as too large.
	if err != nil {
		return admin.SentFile{}, err
	}
	var readings []admin.SentFile
	var refusal error
	for _, tenant := range senders {
		file, err := parseSent(tenant, path, data)
		if err != nil {
			refusal = moreTelling(refusal, err)
			continue
		}
		if len(senders) > 1 {
			file.BankAccount = payment.BankAccountOf(tenant)
		}
		readings = append(readings, file)
	}
	if len(readings) == 0 {
		return admin.SentFile{}, exit.Usage{Err: fmt.Errorf("%s %w%s", path, refusal, adviceForLostAccount(senders[0], refusal))}
	}
	if len(senders) == 1 {
		return readings[0], nil
	}
	readings = slices.DeleteFunc(readings, func(file admin.SentFile) bool { return !o.mayHaveSent(ctx, senders[0], file) })
	if len(readings) != 1 {
		return admin.SentFile{}, exit.Usage{Err: fmt.Errorf("%s does not say which of the ledger's bank accounts has sent it: "+
			"resume each bank account by itself, with --bank-account NAME and its own files or --none-sent", path)}
	}
	return readings[0], nil
}

// moreTelling prefers an error about the file itself to one that says only that the file is another sender's.
func moreTelling(before, err error) error {
	if before != nil && bankfile.IsForeign(before) && !bankfile.IsForeign(err) {
		return err
	}
	return cmp.Or(before, err)
}

func adviceForLostAccount(tenant string, refusal error) string {
	isPaymentAPI := slices.Contains([]string{identity.AEVION, identity.Qash, identity.VaultsPay, identity.VirtuOZ}, tenant)
	if isPaymentAPI || !bankfile.IsForeign(refusal) {
		return ""
	}
	return ". If it is from a bank account that was added after the backup, first add that account again under its old name, with coffer payment bind. " +
		"If you have added it under another name, remove that with coffer payment unbind"
}

// mayHaveSent reports whether the bank account that a reading names may really be the file's sender. A CSV file has no sign of its
// sender, unless it is a bank connection's copy and so is named after its MsgId. For a NACHA file whose header proves nothing,
// the node compares the batch number and the ACH profile.
func (o *Operator) mayHaveSent(ctx context.Context, ledger string, file admin.SentFile) bool {
	tenant := payment.TenantOf(ledger, file.BankAccount)
	if file.Message != "" {
		return strings.HasPrefix(file.Message, payment.MessagePrefix(tenant)+"-")
	}
	if file.Sender == nil {
		return true
	}
	trial := admin.Resume{Tenant: tenant, Files: []admin.SentFile{file}, Preview: true}
	return o.Call(ctx, http.MethodPost, resumePath, trial, new(admin.Resumed)) == nil
}

func parseSent(tenant, path string, data []byte) (admin.SentFile, error) {
	sent, err := bankfile.ReadSent(tenant, data)
	if err != nil {
		return admin.SentFile{}, err
	}
	// A CSV or NACHA file has no MsgId, but a link's copy of one is named after it.
	name := strings.TrimSuffix(strings.TrimSuffix(filepath.Base(path), ".csv"), ".ach")
	if number, _ := bankfile.BatchNumber(name); sent.Message == "" && number == sent.Number {
		sent.Message = name
	}
	return admin.SentFile{
		Number: int64(sent.Number), Message: sent.Message, Payouts: sent.Payouts, Terms: bankfile.SentTerms(data),
		ACH: admin.SentACHOf(&sent), Sender: bankfile.UnprovenSender(tenant, data),
	}, nil
}
