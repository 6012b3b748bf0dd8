package dev

import (
	"fmt"
	"hash/crc32"
	"regexp"

	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/testbed"
	"coffer/store"
)

// testRouting has a fitting check digit, and no bank has it.
const testRouting = "123456780"

// testUSAccountOf is testAccountOf in the US. The number is also the ledger's company id.
func testUSAccountOf(name string) settings.Account {
	return settings.Account{Name: "Test Inc", Number: fmt.Sprintf("%010d", crc32.ChecksumIEEE([]byte(name))), BIC: testRouting}
}

// setACHProfile gives a bank account in the US a profile, unless it has one.
func (t *Testbed) setACHProfile(c testbed.Call, tenant string) error {
	var hasProfile bool
	err := t.read(c, func(v *store.View) error {
		_, hasProfile = payment.OriginatorOf(v, tenant)
		return nil
	})
	if err != nil || hasProfile {
		return err
	}
	id := testUSAccountOf(tenant).Number
	profile := payment.ACHProfile{Routing: testRouting, CompanyID: id, Origin: id, Description: "PAYOUT"}
	_, err = payment.SetACH.Submit(asOperator{c}, t.Node, payment.ACHSetting{Tenant: tenant, Profile: profile})
	return err
}

// formatOf is NACHA for a payout that such a file of its bank account can carry, and pain.001 for any other.
func (t *Testbed) formatOf(v *store.View, p *payment.Payment) string {
	trial := bankfile.NewTrial(v, p.Tenant, 0)
	order := bankfile.Payout{Amount: p.Amount, Currency: p.Currency, Method: p.Method, To: bankexport.PayeeOf(v, t.Importer.Personal.In(v), p)}
	if trial.CheckFormat(bankfile.NACHA) == nil && trial.Fault(bankfile.NACHA, &order) == "" {
		return bankfile.NACHA
	}
	return bankfile.Pain001
}

// handOver lets the bank read the NACHA file of a payout, if there is one, so that it can answer the entry.
func (t *Testbed) handOver(c testbed.Call, bank *double.Bank, p *testPayout) error {
	if p.batch.ACH.Profile.Routing == "" || bank.PaidByACH(p.endToEnd()) {
		return nil
	}
	var file []byte
	err := t.read(c, func(v *store.View) (err error) {
		file, err = bankexport.File(v, t.Importer.Personal, p.batch, bankfile.NACHA)
		return err
	})
	if err != nil {
		return err
	}
	if bank.US == nil {
		double.NewUS(bank, double.US{})
	}
	profile := &p.batch.ACH.Profile
	bank.US.Routing = profile.Routing
	bank.US.Destination = profile.Destination
	bank.US.CompanyID = profile.CompanyID
	bank.US.WantsBalance = profile.Balanced
	order, err := bank.ReadOrder(file)
	if err == nil {
		bank.Keep(order)
	}
	return err
}

var achReturnCode = regexp.MustCompile(`^R\d\d$`)

// codeFor returns the code with which the bank gives a payout back, in the words of its rail.
func codeFor(isACH bool, reason string) (string, error) {
	switch {
	case isACH && reason == "":
		return "R02", nil
	case reason == "":
		return "AC04", nil
	case isACH && !achReturnCode.MatchString(reason):
		return "", api.Invalid("reason", "must be the code of an ACH return, such as R03")
	case !isACH && achReturnCode.MatchString(reason):
		return "", api.Invalid("reason", "must be a code of ISO 20022, such as AC04")
	}
	return reason, nil
}

// CorrectPayout has the payee's bank send a notification of change for a payout that has gone by ACH.
func (t *Testbed) CorrectPayout(c testbed.Call, id store.ID, details payment.CorrectedDetails) error {
	p, err := t.findPayout(c, id)
	if err != nil {
		return err
	}
	if p.State.Out.ACH.Trace == "" {
		return refusal("The payout is in no NACHA file. Submit or settle it first, at a test bank account that was added with ach.")
	}
	_, err = t.atBank(c, p.State.Tenant, p.State.Currency, func(b *playedBank) (string, error) {
		if err := t.handOver(c, b.Account, &p); err != nil {
			return "", err
		}
		code := map[string]int{"checking": 22, "savings": 32}[details.AccountType]
		b.Account.Correct(p.endToEnd(), double.Correction{Routing: details.BankCode, Account: details.Number, Code: code})
		return "", nil
	})
	return err
}
