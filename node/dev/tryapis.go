package dev

import (
	"crypto/rand"
	"net/http"
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/http/api"
	"coffer/node/adminsocket"
)

func starters() []starter {
	return []starter{ledgerStarter(), aevionStarter(), qashStarter(), vaultsPayStarter(), virtuOZStarter(), myPayVerseStarter()}
}

// inventPerson sets EMAIL and PASSWORD for an account that is about to be registered.
func (t *trial) inventPerson() {
	t.values["EMAIL"] = "ann-" + t.values["TAG"] + "@example.org"
	t.values["PASSWORD"] = rand.Text()
}

// emailAndPassword is the body of a login.
const emailAndPassword = `{"email":"$EMAIL","password":"$PASSWORD"}`

// firstOf returns the first item of a list that is separated by commas.
func firstOf(list string) string {
	first, _, _ := strings.Cut(strings.TrimLeft(list, ", "), ",")
	return strings.TrimSpace(first)
}

// tryLedger is the ledger that --try creates.
const tryLedger = "try"

func ledgerStarter() starter {
	return starter{
		name:   book.Platform,
		about:  "KEY is an API key of the ledger " + tryLedger + ", which has the accounts bank and customers:ann in EUR.",
		create: createTryLedger,
		shown:  []string{api.LedgerKeyName},
		first:  get("/ledger/v1/accounts").as(api.LedgerKeyName).saying("List the accounts."),
	}
}

// createTryLedger only adds a key if the ledger exists. Opening an account again changes nothing.
func createTryLedger(t *trial) error {
	v := t.host.Latest()
	_, exists := book.Find(v, tryLedger)
	v.Close()
	var made admin.LedgerKey
	var err error
	if exists {
		wanted := admin.NewLedgerKey{Scopes: []string{book.Read, book.Write, book.Close}}
		err = adminsocket.NewCaller(t.host.DataDir).Call(t.ctx, http.MethodPost, "/admin/v1/ledgers/"+tryLedger+"/keys", wanted, &made)
	} else {
		made, err = createLedger(t.ctx, t.host.DataDir, tryLedger, "UTC")
	}
	if err != nil {
		return err
	}
	t.values[api.LedgerKeyName] = made.Key
	return t.walk(
		post("/ledger/v1/accounts", `{"name":"bank","type":"asset","currency":"EUR"}`).as(api.LedgerKeyName),
		post("/ledger/v1/accounts", `{"name":"customers:ann","type":"liability","currency":"EUR"}`).as(api.LedgerKeyName),
	)
}

func aevionStarter() starter {
	return starter{
		name:  identity.AEVION,
		about: "TOKEN belongs to a user whose wallet started with 10,000.00 KZT. ZTIDE_SERVICE_KEY reports reputation events.",
		given: func(h TryHost) map[string]string {
			return map[string]string{"ZTIDE_SERVICE_KEY": h.Secret("ZTIDE_SERVICE_KEY")}
		},
		create: func(t *trial) error {
			t.inventPerson()
			return t.walk(
				post("/api/auth/register", `{"email":"$EMAIL","password":"$PASSWORD","name":"Ann Example"}`).keeping("TOKEN", "token"),
				post("/api/qpaynet/wallets", `{"currency":"KZT"}`).as("TOKEN").keeping("WALLET", "id"),
				post("/api/qpaynet/deposit", `{"walletId":"$WALLET","amountKzt":1000000}`).as("TOKEN"),
			)
		},
		signIn: post("/api/auth/login", emailAndPassword).keeping("TOKEN", "token").saying("When TOKEN has expired, this call returns a new one."),
		shown:  []string{"EMAIL", "PASSWORD", "TOKEN", "WALLET", "ZTIDE_SERVICE_KEY"},
		first:  get("/api/qpaynet/wallets/$WALLET").as("TOKEN").saying("Read the wallet."),
	}
}

func qashStarter() starter {
	const staff = "X-Admin-Token: $STAFF_TOKEN"
	partner := []string{"X-Api-Key: $KEY", "X-Api-Secret: $SECRET"}
	signIn := post("/api/v1/partner/auth/token", `{"userId":"$USER_ID"}`).with(partner...).keeping("USER_TOKEN", "accessToken")
	return starter{
		name:  identity.Qash,
		about: "KEY and SECRET belong to a partner. USER_TOKEN acts for its verified user, whose account started with 1,500.00 USD.",
		given: func(h TryHost) map[string]string {
			token := firstOf(h.Secret("QASH_ADMIN_TOKEN"))
			if _, withoutName, named := strings.Cut(token, ":"); named {
				token = withoutName
			}
			return map[string]string{"STAFF_TOKEN": token}
		},
		create: func(t *trial) error {
			return t.walk(
				post("/api/v1/admin/qash/partners", `{"name":"Example $TAG"}`).with(staff).keeping("PARTNER", "data.partner.id"),
				post("/api/v1/admin/qash/partners/$PARTNER/keys", `{}`).with(staff).keeping("KEY", "data.apiKey", "SECRET", "data.apiSecret"),
				post("/api/v1/partner/users", `{"userType":"personal","email":"ann@example.org","countryCode":"CO"}`).with(partner...).keeping("USER_ID", "data.user.id"),
				post("/api/v1/partner/kyc", `{"userId":"$USER_ID","firstName":"Ann","lastName":"Example","email":"ann@example.org"}`).with(partner...),
				signIn,
				post("/api/v1/user/accounts", `{"description":"Dollars","asset":"USD"}`).as("USER_TOKEN").with(partner...).keeping("ACCOUNT", "id"),
				post("/api/v1/user/deposit", `{"toAccountId":"$ACCOUNT","amount":150000,"currency":"USD","provider":"irisbank","description":"Test money"}`).
					as("USER_TOKEN").with(partner...),
			)
		},
		signIn: signIn.saying("USER_TOKEN lasts an hour. This call returns a new one."),
		shown:  []string{"STAFF_TOKEN", "PARTNER", "KEY", "SECRET", "USER_ID", "USER_TOKEN", "ACCOUNT"},
		first:  get("/api/v1/user/balance").as("USER_TOKEN").with(partner...).saying("Read the balance of the user."),
	}
}

func vaultsPayStarter() starter {
	device := []string{"x-device-os: SAAS", "x-device-id: $APP", "x-enable-encryption: false"}
	send := func(path, body string) tryCall { return post(path, body).as("ACCESS").with(device...) }
	signIn := post("/as/api/v1/saas-login", `{"clientId":"$CLIENT_ID","clientSecret":"$CLIENT_SECRET"}`).with(device...).keeping("ACCESS", "data.accessToken")
	return starter{
		name:  identity.VaultsPay,
		about: "ACCESS belongs to the first app. Its verified user has a virtual card, whose account started with 1,000.00 AED.",
		given: func(h TryHost) map[string]string {
			v := h.Latest()
			defer v.Close()
			return map[string]string{
				"APP":           strconv.FormatInt(settings.FirstApp.Of(v), 10),
				"CLIENT_ID":     h.Secret("VAULTSPAY_CLIENT_ID"),
				"CLIENT_SECRET": h.Secret("VAULTSPAY_CLIENT_SECRET"),
			}
		},
		create: func(t *trial) error {
			return t.walk(
				signIn,
				send("/as/api/v1/users", `{"firstName":"Ann","lastName":"Example","status":"ACTIVE","email":"ann-$TAG@example.org"}`).keeping("USER_ID", "data.id"),
				send("/us/api/v1/kyc/personal", `{"userId":$USER_ID,"firstName":"Ann","lastName":"Example","dob":"1990-05-04","gender":"FEMALE",
					"nationality":"PAK","countryOfResidence":"PAK"}`),
				send("/us/api/v1/kyc/addresses", `{"userId":$USER_ID,"type":"MAILING","countryId":167,"stateId":3169,"cityId":85475,"addressLine1":"1 Main Street"}`),
				send("/us/api/v1/kyc/identification", `{"userId":$USER_ID,"documents":[{"type":"PASSPORT","number":"$TAG","issuingCountry":"PAK",
					"expiryDate":"2099-01-01","front":{"fileName":"passport.pdf","mimeType":"application/pdf","content":"JVBERi0xLjQK"}}]}`),
				send("/be/api/v1/accounts", `{"userId":$USER_ID,"currencyCode":"AED","accountType":"DIGITAL"}`).keeping("ACCOUNT", "data.id"),
				send("/sim/api/v1/account-funding", `{"accountId":$ACCOUNT,"amount":100000,"reference":"try-$TAG"}`),
				send("/pcs/api/v1/cards", `{"cardTierId":1,"customerId":$USER_ID,"accountId":$ACCOUNT,"cardType":"VIRTUAL","cardHolderName":"ANN EXAMPLE"}`).
					keeping("CARD", "data.id"),
			)
		},
		signIn: signIn.saying("ACCESS lasts an hour. This call returns a new one."),
		shown:  []string{"APP", "CLIENT_ID", "CLIENT_SECRET", "ACCESS", "USER_ID", "ACCOUNT", "CARD"},
		first:  get("/be/api/v1/accounts/$ACCOUNT").as("ACCESS").with(device...).saying("Read the account. Only the sandbox accepts calls without encryption."),
	}
}

func virtuOZStarter() starter {
	return starter{
		name:  identity.VirtuOZ,
		about: "TOKEN belongs to a customer with test money. SERVICE_KEY is the credential of the signer for crypto custody.",
		given: func(h TryHost) map[string]string {
			return map[string]string{"SERVICE_KEY": firstOf(h.Secret("VIRTUOZ_SERVICE_KEY"))}
		},
		create: func(t *trial) error {
			t.inventPerson()
			return t.walk(post("/api/v1/auth/register", `{"email":"$EMAIL","password":"$PASSWORD","display_name":"Ann Example"}`))
		},
		signIn: post("/api/v1/auth/login", emailAndPassword).keeping("TOKEN", "access_token").saying("TOKEN lasts 15 minutes. This call returns a new one."),
		shown:  []string{"EMAIL", "PASSWORD", "TOKEN", "SERVICE_KEY"},
		first:  get("/api/v1/wallet/balances").as("TOKEN").saying("Read the balances of the customer."),
	}
}

func myPayVerseStarter() starter {
	signIn := post("/api/auth/login", emailAndPassword).keeping("TOKEN", "token")
	return starter{
		name:  identity.MyPayVerse,
		about: "TOKEN belongs to an administrator. KEY requests payouts for a customer on the built-in blockchain, which has the user ann.",
		create: func(t *trial) error {
			t.inventPerson()
			if err := t.walk(post("/api/auth/register", `{"email":"$EMAIL","password":"$PASSWORD","country":"India","mobile":"+919876543210"}`)); err != nil {
				return err
			}
			if err := t.changeUser(identity.MyPayVerse, "verify", ""); err != nil {
				return err
			}
			if err := t.changeUser(identity.MyPayVerse, "grant", "admin"); err != nil {
				return err
			}
			return t.walk(
				signIn,
				post("/api/v1/customers/create", `{"name":"Example $TAG","rpcUrl":"https://rpc.tokens.example/"}`).as("TOKEN").keeping("CUSTOMER", "result.customerId"),
				post("/api/v1/customers/$CUSTOMER/access", `{"name":"back end","role":"payer"}`).as("TOKEN").keeping("KEY", "result.token"),
				post("/api/v1/customers/wallet", `{"userId":"ann"}`).as("KEY"),
			)
		},
		signIn: signIn.saying("TOKEN lasts seven days. This call returns a new one."),
		shown:  []string{"EMAIL", "PASSWORD", "TOKEN", "CUSTOMER", "KEY"},
		first:  get("/api/v1/customers/$CUSTOMER/status").as("KEY").saying("Read the state of the hot wallet."),
	}
}
