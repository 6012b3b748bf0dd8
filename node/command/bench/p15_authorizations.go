//go:build measure

package bench

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	random "math/rand/v2"
	"time"
)

// authorizations is P15: online purchases with number, CVV and 3-D Secure, on one card and
// account for each wallet. Three settings, three lists and four limits judge each, and its
// hold is durable before the answer. Targets: 3,000/s alone; p99 of 100 ms at 500/s beside
// as many transfers; 250 us more for an encrypted call, or 10 ms if its key needs RSA.
var authorizations = benchmark{id: "P15", environment: issuerEnvironment, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	app, err := newIssuer(ctx, b, firstCredential)
	if err != nil {
		return nil, err
	}
	beside, err := app.besideTransfers(ctx)
	if err != nil {
		return nil, err
	}
	var phases []measured
	for _, of := range []func() stream{app.plain, app.encrypted(keptKey), app.encrypted(freshKey)} {
		p := b.singles()
		p.stream = of
		m, err := b.load(ctx, p)
		if err != nil {
			return nil, err
		}
		phases, app.approved = append(phases, m), app.approved+m.acknowledged
	}
	cost := func(what string, m measured, maxMicros float64) figure {
		return figure{what: what, value: m.server - phases[0].server, unit: "us", atMost: maxMicros, note: number(m.perSecond) + "/s"}
	}
	figures := append(phases[0].rate("card authorizations, durable", 3_000),
		cost("  more when encrypted, with a kept key", phases[1], 250), cost("  more when encrypted, with a fresh key each", phases[2], 10_000))
	return append(figures, beside...), app.checkHolds(ctx)
}}

// besideTransfers measures authorizations at two steady rates, each beside as many transfers. A machine that cannot
// keep the higher rate shows only its backlog, so the target is for the lower one.
func (app *issuer) besideTransfers(ctx context.Context) ([]figure, error) {
	var figures []figure
	for _, rate := range []struct {
		perSecond int
		maxMillis float64
	}{{perSecond: 2_000}, {perSecond: 500, maxMillis: 100}} {
		latencies, err := app.latenciesBesideTransfers(ctx, rate.perSecond)
		if err != nil {
			return nil, err
		}
		what := fmt.Sprintf("%s/s card authorizations beside transfers, p99", whole(float64(rate.perSecond)))
		figures = append(figures,
			figure{what: what, value: millis(percentile(latencies, 99)), unit: "ms", atMost: rate.maxMillis},
			figure{what: "  p50", value: millis(percentile(latencies, 50)), unit: "ms"})
	}
	return figures, nil
}

func (app *issuer) latenciesBesideTransfers(ctx context.Context, perSecond int) ([]time.Duration, error) {
	transferred := make(chan error)
	go func() {
		_, err := app.steady(ctx, perSecond, app.singleTransfers)
		transferred <- err
	}()
	latencies, err := app.steady(ctx, perSecond, app.plain)
	app.approved += int64(len(latencies))
	return latencies, errors.Join(err, <-transferred)
}

const (
	authorizationPath = "/cn/api/v1/authorizations"
	purchased         = 100 // minor units each time
)

// appendPurchase renders one with any card. References count up, as those of networks do.
func (app *issuer) appendPurchase(to []byte) []byte {
	card := &app.cards[random.IntN(len(app.cards))]
	return fmt.Appendf(to, `{"networkReference":"%012d","pan":"%s","expiryDate":"%s","cvv":"%s","amount":%d,"currencyCode":"AED",`+
		`"transactionType":"PURCHASE","entryMode":"ECOM","threeDs":{"status":"Y"},`+
		`"merchant":{"name":"Corner Shop","mcc":"5411","city":"Dubai","countryCode":"ARE","acceptorId":"SHOP1"}}`,
		app.references.Add(1), card.PAN, card.Expiry, card.CVV, purchased)
}

func (app *issuer) plain() stream {
	var request, body []byte
	return func() ([]byte, string) {
		body = app.appendPurchase(body[:0])
		request = appendRequest(request[:0], "POST", authorizationPath, app.token, body, device, unencrypted)
		return request, `"responseCode":"00"`
	}
}

// Whether a client draws a key for each call, as the contract has it, or only a nonce.
const keptKey, freshKey = false, true

// encrypted leaves its answers unopened: checkHolds proves that they approve.
func (app *issuer) encrypted(fresh bool) func() stream {
	return func() stream {
		var request, body []byte
		var key cipher.AEAD
		var wrapped string
		return func() ([]byte, string) {
			if key == nil || fresh {
				key, wrapped = app.drawKey()
			}
			nonce := randomBytes(key.NonceSize())
			sealed := key.Seal(nil, nonce, app.appendPurchase(body[:0]), nil)
			body = append(base64.StdEncoding.AppendEncode(append(body[:0], `{"encryptedData":"`...), sealed), `"}`...)
			request = appendRequest(request[:0], "POST", authorizationPath, app.token, body,
				device, wrapped, "X-Session-Nonce: "+base64.StdEncoding.EncodeToString(nonce))
			return request, `"encryptedData":"`
		}
	}
}

// drawKey returns a session key and the header that carries it. No step fails with 32 bytes.
func (app *issuer) drawKey() (cipher.AEAD, string) {
	secret := randomBytes(32)
	block, _ := aes.NewCipher(secret)
	key, _ := cipher.NewGCM(block)
	wrapped, _ := rsa.EncryptOAEP(sha256.New(), rand.Reader, app.publicKey, secret, nil)
	return key, "X-Auth-Signature: " + base64.StdEncoding.EncodeToString(wrapped)
}

func randomBytes(count int) []byte {
	drawn := make([]byte, count)
	_, _ = rand.Read(drawn) // it never fails
	return drawn
}
