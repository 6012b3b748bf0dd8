//go:build linux

package release

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"coffer/node/tools/rig"
	"coffer/node/tools/testenv"
)

// recordedEnvironment has secrets that guard nothing but fixtures.
var recordedEnvironment = []string{
	"AUTH_JWT_SECRET=token-key-of-a-recorded-release-not-for-production",
	"VEILNETX_SALT=chain-salt-of-a-recorded-release-not-for-production",
	"COFFER_DATA_KEY=data-key-of-a-recorded-release-not-for-production",
	"COFFER_CHAIN_KEY=000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f",
	"QASH_ADMIN_TOKEN=ana:" + qashOperator,
	"QASH_BANK_ACCOUNT=Qash SAS;00987654321;COLOCOBM",
	"VAULTSPAY_CLIENT_ID=operator",
	"VAULTSPAY_CLIENT_SECRET=" + vaultsPaySecret,
	"VIRTUOZ_BANK_ACCOUNT=Escrow Ltd;DE89370400440532013000;COBADEFFXXX",
	"AEVION_TRUST_PROXY=1",
	"FRONTEND_URL=https://pay.example.org",
	// Tokens and idempotency keys must outlive every test that reads them.
	"AUTH_JWT_EXPIRES_IN=36500d",
	"COFFER_REQUEST_RETENTION=36500d",
	// MyPayVerse then uses its built-in chain, and VaultsPay takes calls in plain.
	"COFFER_SANDBOX=1",
	// Recorded calls cannot hold a one-time code.
	"MYPAYVERSE_REQUIRE_MFA=0",
}

const (
	qashOperator    = "operator-token-of-a-recorded-release"
	vaultsPaySecret = "client-secret-of-a-recorded-release"
)

// recordData lets the program fill a directory, with an archived ledger, by the tour and then under
// serve, and records it killed, stopped, backed up, shipped offsite, exported and as the survivor of a cluster.
func recordData(t *testing.T, folder string) {
	file := func(name string) string { return filepath.Join(folder, name) }
	writeLines(t, file("environment.txt"), recordedEnvironment)
	dir := filepath.Join(shortDir(t), "data")
	archive := shortDir(t)
	p := programFor(t, folder).with("COFFER_DATA_DIR="+dir, "COFFER_ARCHIVE_DIR="+archive)
	founder := p.start("dev", dir, "--ledger-id", "bank.example/main")
	market := archiveLedger(p, founder)
	founder.stop()
	pack(t, file(archiveFixture), archive)

	tour := p.start("dev", dir, "--tour")
	tour.await(regexp.MustCompile(`(The console): `))
	// The tour's link has absolute paths. A copy of the directory must not look for files there.
	p.run("payment", "link", "stop", "--tenant", "tour")
	issueBackEndCredential(tour)
	tour.stop()

	provider, singleSignOn := startProvider(t)
	offsite := shortDir(t)
	p.run("backup", "init", "file://"+offsite)
	shipping := p.with("COFFER_OFFSITE=file://" + offsite)
	s := shipping.with(singleSignOn...).start("serve", dir, "--flush-interval", "1m")
	s.await(regexp.MustCompile(`(base proven)`))
	p.run("archive") // This uploads the files that are older than the store.
	s.kept["MARKET"] = market
	s.kept["BACK_END"], s.kept["BACK_END_SECRET"] = tour.kept["BACK_END"], tour.kept["BACK_END_SECRET"]
	signInStaff(s, provider)
	for _, token := range regexp.MustCompile(`(?m)^(ANN|BOB)=(\S+)$`).FindAllSubmatch(read(t, tour.output), -1) {
		s.kept[string(token[1])] = string(token[2])
	}
	calls := fill(p, s)
	recordStatements(p, s, folder)
	s.kill()
	pack(t, file("killed.tar.gz"), dir)

	kept := s.kept
	s = shipping.start("serve", dir)
	s.kept = kept
	scratch := t.TempDir()
	p.run("audit", "export", filepath.Join(scratch, "export"))
	pack(t, file("export.tar.gz"), filepath.Join(scratch, "export"))
	write(t, file("policy.txt"), p.run("audit", "policy"))
	receipt, _ := s.send(call{Request: "GET /api/veilnetx-ledger/entries/$ENTRY/proof", Header: bearer("ANN")})
	write(t, file("receipt.tlog-proof"), receipt)
	p.run("backup", "create", filepath.Join(scratch, "backup"))
	write(t, file("backup.coffer.gz"), read(t, filepath.Join(scratch, "backup")))
	s.stop()
	pack(t, file("stopped.tar.gz"), dir)
	pack(t, file(offsiteFixture), offsite)

	pack(t, file("survivor.tar.gz"), loseQuorum(p, dir, kept))
	recordAnswers(t, folder, calls)
	first, second := reports(t, folder), reports(t, folder)
	for name := range first {
		first[name].keepShared(second[name])
	}
	writeJSON(t, file("reports.json.gz"), first)
}

// loseQuorum makes a cluster of two voters from a stopped node and kills both. It
// returns the directory of the node that joined, whose log ends with a transfer.
func loseQuorum(p program, dir string, kept map[string]string) string {
	p = p.with("COFFER_PROBATION=0.5s", "COFFER_FLUSH_INTERVAL=1m")
	joined, first, second := filepath.Join(shortDir(p.t), "joined"), testenv.Address(p.t), testenv.Address(p.t)
	p.run("init")
	leader := p.start("serve", dir, "--cluster-addr", first)
	token := strings.TrimSpace(string(p.run("token", "create")))
	p.run("join", "--data-dir", joined, "--token", token, "--peer", first, "--cluster-addr", second, "--node-id", "node-joined")
	follower := p.start("serve", joined, "--cluster-addr", second)
	rig.Eventually(p.t, "the second node has a vote", func() bool {
		_, err := p.try("cluster", "promote", "node-joined")
		return err == nil
	})
	follower.stop() // This flushes its state, so that only the transfer is in the tail.
	follower = p.start("serve", joined, "--cluster-addr", second)
	follower.kept = kept
	follower.send(transfer("before-the-loss", 700))
	follower.kill()
	leader.kill()
	return joined
}

// recordAnswers makes the calls on copies of the stopped and the killed directory,
// and keeps what both answer alike.
func recordAnswers(t *testing.T, folder string, calls []call) {
	p := programFor(t, folder)
	stopped := p.start("serve", unpack(t, filepath.Join(folder, "stopped.tar.gz")))
	var exchanges []exchange
	for _, c := range calls {
		e := exchange{call: c, Answer: stopped.ask(c)}
		if c.Request == oldTokenRequest {
			e.NotBefore = time.Now()
		}
		exchanges = append(exchanges, e)
	}
	killed := p.start("serve", unpack(t, filepath.Join(folder, "killed.tar.gz")))
	for _, e := range exchanges {
		e.Answer.keepShared(killed.ask(e.call))
		if len(e.Keep) > 0 {
			clear(e.Answer) // A sign-in has to succeed, but its token is new each time.
		}
	}
	writeJSON(t, filepath.Join(folder, "answers.json.gz"), exchanges)
}

// unstable matches members that two runs today have alike, and a run in ten years need
// not: a duration, sums of the month, the status of a card that expires, and the lists
// of checks and tables, which later releases extend.
var unstable = regexp.MustCompile(`^(msToVerify|monthlyOutgoingKzt|remainingKztBeforeKycRequired|data\.0\.(cardText|status|statusReason|updatedAt)|(checks|rows)\..*)$`)

// keepShared removes the members that depend on the clock or on chance.
func (a answer) keepShared(other answer) {
	maps.DeleteFunc(a, func(path, value string) bool { return other[path] != value || unstable.MatchString(path) })
}

func bearer(name string) map[string]string {
	return map[string]string{"Authorization": "Bearer $" + name}
}

func keep(name, path string) map[string]string { return map[string]string{name: path} }

func merged(headers ...map[string]string) map[string]string {
	all := map[string]string{}
	for _, header := range headers {
		maps.Copy(all, header)
	}
	return all
}

// fill writes something through each API. It returns the calls that read it back, with
// ids and lasting credentials filled in. Tokens that expire soon are fetched anew by those calls.
func fill(p program, s *server) (calls []call) {
	for _, surface := range []func(program, *server) []call{fillLedger, fillQash, fillVaultsPay, fillVirtuOZ, fillMyPayVerse, fillAEVION} {
		reads := surface(p, s)
		lasting := server{kept: maps.Clone(s.kept)}
		for _, c := range reads {
			for name := range c.Keep {
				delete(lasting.kept, name)
			}
			c.Request, c.Body, c.Header = lasting.expand(c.Request), lasting.expand(c.Body), maps.Clone(c.Header)
			for name, value := range c.Header {
				c.Header[name] = lasting.expand(value)
			}
			calls = append(calls, c)
		}
	}
	return calls
}

// importStatement lets the bank report money that came in under a reference.
func importStatement(p program, tenant, currency, reference string, amountMinor int64) {
	path := filepath.Join(p.t.TempDir(), "statement.csv")
	check(p.t, os.WriteFile(path, fmt.Appendf(nil, "reference,amount_minor,currency,details\nB1,%d,%s,%s\n", amountMinor, currency, reference), 0o600))
	p.run("payment", "import", "--tenant", tenant, path)
}

func transfer(key string, amount int) call {
	return call{
		Request: "POST /api/qpaynet/transfer", Header: merged(bearer("ANN"), map[string]string{"Idempotency-Key": key}),
		Body: fmt.Sprintf(`{"fromWalletId":"$ANNS","toWalletId":"$BOBS","amountKzt":%d,"memo":"%s"}`, amount, key),
	}
}

// oldTokenRequest is the call that shows the token which the tour was given.
const oldTokenRequest = "GET /api/auth/me"

func fillAEVION(p program, s *server) []call {
	ann, bob := bearer("ANN"), bearer("BOB")
	s.send(call{Request: "GET /api/qpaynet/wallets", Header: ann, Keep: keep("ANNS", "wallets.0.id")})
	s.send(call{Request: "GET /api/qpaynet/wallets", Header: bob, Keep: keep("BOBS", "wallets.0.id")})
	p.run("user", "verify", "bob@example.org")
	s.send(call{Request: "POST /api/qpaynet/kyc/submit", Header: ann, Body: `{"fullName":"Ann Smith","iin":"123456789012"}`})
	inTheTail := transfer("in-the-tail", 1200)
	inTheTail.Keep = keep("ENTRY", "ledgerEntryId")
	s.send(inTheTail)
	ofTheTour := transfer("tour-transfer-1", 0)
	ofTheTour.Body = `{"fromWalletId":"$ANNS","toEmail":"bob@example.org","amountKzt":250000,"memo":"first transfer"}`
	return []call{
		{Request: oldTokenRequest, Header: ann},
		{Request: "POST /api/auth/login", Body: `{"email":"ann@example.org","password":"correct horse"}`, Keep: keep("ANN", "token")},
		{Request: "GET /api/qpaynet/wallets", Header: ann},
		{Request: "GET /api/qpaynet/transactions", Header: ann},
		{Request: "GET /api/qpaynet/kyc/status", Header: ann},
		{Request: "GET /api/ztide/me", Header: ann},
		{Request: "GET /api/veilnetx-ledger/entries/$ENTRY", Header: ann},
		{Request: "GET /api/veilnetx-ledger/chain/head"},
		{Request: "GET /api/veilnetx-ledger/chain/verify"},
		ofTheTour,
		transfer("in-the-tail", 1200),
		transfer("after-the-upgrade", 3400),
		{Request: "POST /api/auth/login", Body: `{"email":"bob@example.org","password":"battery staple"}`, Keep: keep("BOB", "token")},
		{Request: "GET /api/qpaynet/wallets", Header: bob},
	}
}

func fillQash(p program, s *server) []call {
	operator := map[string]string{"X-Admin-Token": qashOperator}
	partner := map[string]string{"X-Api-Key": "$KEY", "X-Api-Secret": "$SECRET"}
	user := merged(partner, bearer("MARIA"))
	signIn := call{Request: "POST /api/v1/partner/auth/token", Header: partner, Body: `{"userId":"$USER"}`, Keep: keep("MARIA", "accessToken")}
	s.send(call{"POST /api/v1/admin/qash/partners", operator, `{"name":"Acme"}`, keep("PARTNER", "data.partner.id")})
	s.send(call{"POST /api/v1/admin/qash/partners/$PARTNER/keys", operator, "", map[string]string{"KEY": "data.apiKey", "SECRET": "data.apiSecret"}})
	s.send(call{"GET /api/v1/partner/settlement", partner, "", keep("PAYIN", "data.payIn.reference")})
	s.kept["FUNDING"] = s.kept["PAYIN"]
	importStatement(p, "qash", "COP", s.kept["PAYIN"], 10_000_000)
	s.send(call{"POST /api/v1/partner/users", partner, `{"userType":"personal","email":"maria@example.org","countryCode":"CO"}`, keep("USER", "data.user.id")})
	s.send(call{"POST /api/v1/partner/kyc", partner, `{"userId":"$USER","firstName":"Maria","lastName":"Example","email":"maria@example.org"}`, nil})
	s.send(signIn)
	s.send(call{"POST /api/v1/user/accounts", user, `{"description":"household","asset":"COP"}`, keep("ACCOUNT", "id")})
	s.send(call{"POST /api/v1/user/deposit", user, `{"toAccountId":"$ACCOUNT","amount":6000000,"currency":"COP","provider":"cobre","description":"wages"}`, nil})
	return []call{
		{Request: "GET /api/v1/partner/settlement", Header: partner},
		{Request: "GET /api/v1/partner/users/$USER", Header: partner},
		signIn,
		{Request: "GET /api/v1/user/balance", Header: user},
		{Request: "GET /api/v1/user/transactions", Header: user},
	}
}

// issueBackEndCredential makes a credential of VaultsPay that may work with cards. In production that would need an approver.
func issueBackEndCredential(s *server) {
	s.send(call{
		"POST /as/api/v1/credentials", s.enterVaultsPay("operator", vaultsPaySecret),
		`{"name":"back end","scopes":["read","issuing","transfer","kyc","treasury","network"]}`,
		map[string]string{"BACK_END": "data.clientId", "BACK_END_SECRET": "data.clientSecret"},
	})
}

func fillVaultsPay(_ program, s *server) []call {
	device := map[string]string{"X-Device-Os": "SAAS", "X-Device-Id": "17", "X-Enable-Encryption": "false", "X-Forwarded-Proto": "https"}
	app := merged(device, bearer("APP"))
	signIn := call{"POST /as/api/v1/saas-login", device, `{"clientId":"$BACK_END","clientSecret":"$BACK_END_SECRET"}`, keep("APP", "data.accessToken")}
	for _, c := range []call{
		signIn,
		{"POST /as/api/v1/users", app, `{"firstName":"Lina","lastName":"Example","status":"ACTIVE","email":"lina@example.org"}`, keep("LINA", "data.id")},
		{"POST /us/api/v1/kyc/personal", app, `{"userId":$LINA,"firstName":"Lina","lastName":"Example","dob":"1990-05-04","gender":"FEMALE","nationality":"PAK","countryOfResidence":"PAK"}`, nil},
		{"POST /us/api/v1/kyc/addresses", app, `{"userId":$LINA,"type":"MAILING","countryId":167,"stateId":3169,"cityId":85475,"addressLine1":"1 Main Street"}`, nil},
		{"POST /us/api/v1/kyc/identification", app, `{"userId":$LINA,"documents":[{"type":"PASSPORT","number":"AB123456","issuingCountry":"PAK","expiryDate":"2099-01-01",` +
			`"front":{"fileName":"passport.pdf","mimeType":"application/pdf","content":"JVBERi0xLjQK"}}]}`, nil},
		{"POST /be/api/v1/accounts", app, `{"userId":$LINA,"currencyCode":"AED","accountType":"DIGITAL"}`, keep("ACCOUNT", "data.id")},
		{"POST /sim/api/v1/account-funding", app, `{"accountId":$ACCOUNT,"amount":100000,"reference":"salary-1"}`, nil},
		{"POST /pcs/api/v1/cards", app, `{"cardTierId":1,"customerId":$LINA,"accountId":$ACCOUNT,"cardType":"VIRTUAL","cardHolderName":"LINA EXAMPLE"}`, keep("CARD", "data.id")},
		{"POST /cn/api/v1/authorizations", app, `{"networkReference":"order-1","cardId":$CARD,"transactionType":"PURCHASE","entryMode":"ECOM","amount":5000,"currencyCode":"AED",` +
			`"threeDs":{"status":"Y"},"merchant":{"name":"Books","mcc":"5942","city":"Dubai","countryCode":"ARE"}}`, nil},
		{"POST /cn/api/v1/clearings", app, `{"networkReference":"clearing-1","originalReference":"order-1","amount":4000}`, nil},
	} {
		s.send(c)
	}
	return []call{
		signIn,
		{Request: "GET /as/api/v1/users/$LINA", Header: app},
		{Request: "GET /be/api/v1/accounts/$ACCOUNT", Header: app},
		{Request: "GET /pcs/api/v1/cards?userId=$LINA", Header: app},
		{Request: "GET /tme/api/v1/transactions?accountId=$ACCOUNT", Header: app},
	}
}

func fillVirtuOZ(p program, s *server) []call {
	const password = `"password":"YourStrongPassw0rd!"`
	for _, name := range []string{"seller", "buyer"} {
		s.send(call{Request: "POST /api/v1/auth/register", Body: `{"email":"` + name + `@example.org",` + password + `,"display_name":"` + name + `"}`})
		p.run("user", "verify", "--tenant", "virtuoz", name+"@example.org")
	}
	buyer := bearer("BUYER")
	signIn := call{Request: "POST /api/v1/auth/login", Body: `{"email":"buyer@example.org",` + password + `}`, Keep: keep("BUYER", "access_token")}
	s.send(signIn)
	s.send(call{"GET /api/v1/wallet/balances", buyer, "", keep("PAYIN", "pay_in.reference")})
	importStatement(p, "virtuoz", "USD", s.kept["PAYIN"], 900_000)
	s.send(call{"POST /api/v1/escrow", buyer, `{"title":"Eight servers","currency":"USD","counterparty_email":"seller@example.org","amount":"1000.00"}`, keep("TRADE", "escrow_id")})
	s.send(call{Request: "POST /api/v1/escrow/$TRADE/fund", Header: buyer})
	s.send(call{Request: "POST /api/v1/escrow/$TRADE/release", Header: buyer})
	return []call{
		signIn,
		{Request: "GET /api/v1/me", Header: buyer},
		{Request: "GET /api/v1/wallet/balances", Header: buyer},
		{Request: "GET /api/v1/wallet/activity", Header: buyer},
		{Request: "GET /api/v1/escrow/contracts/$TRADE", Header: buyer},
	}
}

func fillMyPayVerse(p program, s *server) []call {
	for _, name := range []string{"ada", "abe"} {
		account := `"email":"` + name + `@example.org","password":"a long way to the chain"`
		s.send(call{Request: "POST /api/auth/register", Body: `{` + account + `,"country":"India","mobile":"+919876543210"}`})
		p.run("user", "verify", "--tenant", "mypayverse", name+"@example.org")
		p.run("user", "grant", "--tenant", "mypayverse", name+"@example.org", "admin")
		s.send(call{"POST /api/auth/login", nil, `{` + account + `}`, keep(strings.ToUpper(name), "token")})
	}
	ada, payer := bearer("ADA"), bearer("PAYER")
	payout := call{
		Request: "POST /api/v1/assetsTransaction/WithdrawAsset", Header: merged(payer, map[string]string{"Idempotency-Key": "order-0001"}),
		Body: `{"userId":"ann","walletAddress":"0x1234567890abcdef1234567890abcdef12345678","amount":"50"}`,
	}
	s.send(call{"POST /api/v1/customers/create", ada, `{"name":"Shop","rpcUrl":"https://chain.invalid/"}`, keep("SHOP", "result.customerId")})
	// A key that pays takes two administrators. The second one gets its secret.
	s.send(call{"POST /api/v1/customers/$SHOP/access", ada, `{"name":"back end","role":"payer"}`, nil})
	s.send(call{"POST /api/v1/customers/$SHOP/access", bearer("ABE"), `{"name":"back end","role":"payer"}`, keep("PAYER", "result.token")})
	s.send(call{"POST /api/v1/customers/wallet", payer, `{"userId":"ann"}`, nil})
	payout.Keep = keep("PAYOUT", "result._id")
	s.send(payout)
	payout.Keep = nil
	return []call{
		{Request: "GET /api/v1/customers/wallet/details?userId=ann", Header: payer},
		{Request: "GET /api/v1/assetsTransaction/transactions/$PAYOUT", Header: payer},
		payout,
		{Request: "GET /api/v1/customers/$SHOP/status", Header: payer},
	}
}
