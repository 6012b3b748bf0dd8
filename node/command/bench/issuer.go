//go:build measure

package bench

import (
	"cmp"
	"context"
	"crypto/rsa"
	"crypto/x509"
	"fmt"
	"sync/atomic"
)

const (
	clientID, clientSecret = "bench-client", "correct-horse-battery-staple-of-the-bench"
	device, unencrypted    = "X-Device-Os: SAAS\r\nX-Device-Id: 17", "X-Enable-Encryption: false"
	cardsPerUser           = 10
)

// issuerEnvironment has the usual limits of purchases, but out of reach.
var issuerEnvironment = []string{
	"VAULTSPAY_CLIENT_ID=" + clientID, "VAULTSPAY_CLIENT_SECRET=" + clientSecret, "VAULTSPAY_RATE_LIMIT_RPM=0",
	`VAULTSPAY_TIERS=[{"id":1,"title":"Bench","cardLimit":9000000}]`,
	fmt.Sprintf(`VAULTSPAY_LIMITS=[{%[1]s:"ONE_TIME","limitType":"LIMIT"},{%[1]s:"DAILY","limitType":"LIMIT"},`+
		`{%[1]s:"MONTHLY","limitType":"LIMIT"},{%[1]s:"DAILY","limitType":"COUNT"}]`,
		`"transactionType":"PURCHASE","limit":9000000000,"allowedLimit":9000000000,"frequency"`),
}

// issuer is the first app of VaultsPay, with cards.
type issuer struct {
	*bank
	token      string
	publicKey  *rsa.PublicKey
	cards      []issuedCard
	references atomic.Int64
	approved   int64 // purchases so far
}

type issuedCard struct {
	ID               int64
	PAN, Expiry, CVV string
	account          int64
}

// errand is plain calls of the app in a row. The first that fails ends it.
type errand struct {
	client *client
	token  string
	err    error
}

func (e *errand) call(method, path string, in object, data any) {
	if e.err == nil {
		e.err = e.client.call(method, path, e.token, in, &struct{ Data any }{data}, device, unencrypted)
	}
}

// errands runs so many, shared among all clients.
func (app *issuer) errands(ctx context.Context, times int, do func(e *errand, i int)) error {
	return app.each(ctx, times, func(c *client, i int) error {
		e := errand{client: c, token: app.token}
		do(&e, i)
		return e.err
	})
}

// credential is what an app logs in with.
type credential struct{ ClientID, ClientSecret string }

// firstCredential may do everything in development mode only.
var firstCredential = credential{clientID, clientSecret}

// newCredential lets the first credential create one for all the work of an issuer. In production, staff would have to approve it.
func newCredential(ctx context.Context, b *bank) (created credential, err error) {
	app := &issuer{bank: b}
	err = app.errands(ctx, 1, func(e *errand, _ int) {
		app.logIn(e, firstCredential)
		e.token = app.token
		e.call("POST", "/as/api/v1/credentials", object{"name": "bench", "scopes": []string{"issuing", "reveal", "kyc", "treasury", "network"}}, &created)
	})
	return created, err
}

func newIssuer(ctx context.Context, b *bank, as credential) (*issuer, error) {
	users := max(1, b.Wallets/cardsPerUser)
	app := &issuer{bank: b, cards: make([]issuedCard, users*cardsPerUser)}
	if err := app.errands(ctx, 1, func(e *errand, _ int) { app.logIn(e, as) }); err != nil {
		return nil, err
	}
	return app, app.errands(ctx, users, func(e *errand, i int) {
		user := e.verifiedUser(i)
		for j := range cardsPerUser {
			card := e.fundedCard(user)
			e.restrict(card.ID)
			app.cards[i*cardsPerUser+j] = card
		}
	})
}

func (app *issuer) logIn(e *errand, as credential) {
	var told struct {
		AccessToken string
		PublicKey   []byte
	}
	e.call("GET", "/as/api/v1/encryption-key", nil, &told)
	e.call("POST", "/as/api/v1/saas-login", object{"clientId": as.ClientID, "clientSecret": as.ClientSecret}, &told)
	key, err := x509.ParsePKIXPublicKey(told.PublicKey)
	if e.err = cmp.Or(e.err, err); e.err == nil {
		app.token, app.publicKey = told.AccessToken, key.(*rsa.PublicKey)
	}
}

func (e *errand) verifiedUser(i int) int64 {
	var user struct{ ID int64 }
	e.call("POST", "/as/api/v1/users", object{"firstName": "Lina", "lastName": "Example", "status": "ACTIVE", "email": fmt.Sprintf("lina-%d@example.org", i)}, &user)
	e.call("POST", "/us/api/v1/kyc/personal", object{
		"userId": user.ID, "firstName": "Lina", "lastName": "Example", "dob": "1990-01-02", "gender": "FEMALE", "nationality": "PAK", "countryOfResidence": "PAK",
	}, nil)
	e.call("POST", "/us/api/v1/kyc/addresses", object{
		"userId": user.ID, "type": "MAILING", "countryId": 167, "stateId": 3169, "cityId": 85475, "addressLine1": "1 Example Road",
	}, nil)
	e.call("POST", "/us/api/v1/kyc/identification", object{"userId": user.ID, "documents": []object{{
		"type": "PASSPORT", "number": fmt.Sprintf("P%08d", i), "issuingCountry": "PAK", "expiryDate": "2099-01-01",
		"front": object{"fileName": "passport.pdf", "mimeType": "application/pdf", "content": []byte("%PDF-1.4\n%%EOF\n")},
	}}}, nil)
	return user.ID
}

func (e *errand) fundedCard(user int64) issuedCard {
	var account struct{ ID int64 }
	e.call("POST", "/be/api/v1/accounts", object{"userId": user, "currencyCode": "AED", "accountType": "DIGITAL"}, &account)
	e.call("POST", "/sim/api/v1/account-funding", object{"accountId": account.ID, "amount": deposited, "reference": fmt.Sprint("funding-", account.ID)}, nil)
	card := issuedCard{account: account.ID}
	e.call("POST", "/pcs/api/v1/cards", object{
		"cardTierId": 1, "customerId": user, "accountId": account.ID, "cardType": "VIRTUAL", "cardHolderName": "LINA EXAMPLE",
	}, &card)
	for _, part := range []string{"pan", "expiry", "cvv"} {
		e.call("POST", "/pcs/api/v1/get-card-"+part, object{"cardId": card.ID}, &card)
	}
	return card
}

// restrict turns on all that an online purchase at home can pass.
func (e *errand) restrict(card int64) {
	var settings []struct {
		ID                     int64
		Title, TransactionType string
	}
	e.call("GET", fmt.Sprint("/re/api/v1/card-security?cardId=", card), nil, &settings)
	for _, s := range settings {
		if s.Title != "Block Purchase Transactions" {
			e.call("PUT", "/re/api/v1/card-security", object{"cardId": card, "id": s.ID, "transactionType": s.TransactionType, "value": "1"}, nil)
		}
	}
	e.call("PUT", "/re/api/v1/card-controls", object{
		"cardId": card, "mccBlocklist": []string{"7995", "6051"}, "countryAllowlist": []string{"SAU", "ARE"}, "merchantBlocklist": []string{"CASINO1"},
	}, nil)
}

// checkHolds fails unless the accounts hold exactly what was acknowledged.
func (app *issuer) checkHolds(ctx context.Context) error {
	var held atomic.Int64
	err := app.errands(ctx, len(app.cards), func(e *errand, i int) {
		var account struct{ BalanceOnHold int64 }
		e.call("GET", fmt.Sprint("/be/api/v1/accounts/", app.cards[i].account), nil, &account)
		held.Add(account.BalanceOnHold)
	})
	if err == nil && held.Load() != app.approved*purchased {
		return fmt.Errorf("accounts hold %d for %d purchases of %d", held.Load(), app.approved, purchased)
	}
	return err
}
