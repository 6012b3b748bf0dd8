//go:build unix

package node

import (
	"context"
	"crypto/tls"
	"net/http"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/node/alarm"
	"coffer/node/command/help"
	"coffer/node/command/operator"
	"coffer/node/offsite/offsitetest"
	"coffer/node/transit"
)

func TestACertificateThatExpiresSoonRaisesAnAlarmUntilItIsRenewed(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	certificate, key := pair(t, dir, 1, time.Now().Add(29*24*time.Hour))
	h := mustHost(t, filepath.Join(dir, "data"), func(c *Config) { c.TLSCert, c.TLSKey = certificate, key })
	defer h.end(t)
	h.expiryWatcher().Step(t.Context())
	var table, remedies strings.Builder
	noError(t, operator.ShowAlarmsAndRemedies(t.Context(), h.dir.Path, &table, &remedies, help.Completer{}))
	if !strings.Contains(table.String(), "/api-certificate") || !strings.Contains(remedies.String(), "Renew or replace") {
		t.Errorf("the list is:\n%s%s", &table, &remedies)
	}
	if reasons := h.Reasons(""); len(reasons) > 0 {
		t.Errorf("the node is not ready: %v", reasons)
	}
	pair(t, dir, 2, time.Now().Add(90*24*time.Hour))
	eventually(t, "the alarm ends", func() bool {
		h.expiryWatcher().Step(t.Context())
		return !h.hasAlarm(fsm.Expiring)
	})
}

func TestVaultSaysWhenItsTokenExpires(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	vault := offsitetest.StartVault(t)
	lookUp := func(token string) transit.Token {
		service, err := transit.New(vault.URL, token, "")
		noError(t, err)
		found, err := service.LookupToken(t.Context())
		noError(t, err)
		return found
	}
	if root := lookUp(offsitetest.VaultToken); !root.Expires.IsZero() {
		t.Errorf("the root token expires at %v", root.Expires)
	}

	periodic := lookUp(vault.Token(`"period":"48h"`))
	if periodic.Lifetime != 48*time.Hour || (time.Until(periodic.Expires)-48*time.Hour).Abs() > time.Hour || periodic.HasLimitedUses {
		t.Errorf("a token for two days is %+v", periodic)
	}
	if limited := lookUp(vault.Token(`"num_uses":3`)); !limited.HasLimitedUses || limited.Uses != 2 {
		t.Errorf("after one use of three a token is %+v", limited)
	}
}

func TestVaultRenewsTheTokenAndItsRefusalRaisesAnAlarm(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	vault := offsitetest.StartVault(t)
	line := offsitetest.NewLine(t, vault.Endpoint)
	service, err := transit.New(line.URL+"/v1/transit", vault.Token(`"period":"48h"`), "")
	noError(t, err)
	var calls atomic.Int64
	line.Set(func(*http.Request) offsitetest.Trouble {
		return []offsitetest.Trouble{{}, offsitetest.SlowDown, {Cut: offsitetest.InAnswer}}[calls.Add(1)%3]
	})
	wrapped, err := service.Wrap(t.Context(), "coffer", []byte("the data key"))
	noError(t, err)
	line.Mend()

	var token string
	watch := &transit.Watch{Clock: time.Now, Warn: func(string) {}, Needs: func() (transit.KeyService, []transit.Wrapped, error) {
		service, err := transit.New(line.URL+"/v1/transit", token, "")
		return service, []transit.Wrapped{{Source: "COFFER_DATA_KEY", Line: wrapped}}, err
	}}
	h := mustHost(t, t.TempDir())
	defer h.end(t)
	watcher := h.expiryWatcher()
	watcher.Sources = append(watcher.Sources, func(context.Context) []alarm.Credential { return tokenCredential(watch.Status()) })
	step := func() transit.Status {
		watch.Step(t.Context())
		watcher.Step(t.Context())
		return watch.Status()
	}

	token = vault.Token(`"ttl":"48h"`)
	vault.Post("auth/token/renew", `{"token":"`+token+`","increment":"1h"}`) // It is as if 47 hours had passed.
	if renewed := step(); renewed.Token.TTL < 47*time.Hour || len(h.alarms()) > 0 {
		t.Errorf("the token is %+v, with the alarms %v", renewed, h.alarms())
	}
	token = vault.Token(`"ttl":"48h"`)
	vault.Post("auth/token/revoke", `{"token":"`+token+`"}`)
	step()
	h.awaitAlarm(t, fsm.RestartBlocked, "COFFER_DATA_KEY cannot be unwrapped: the key service responded with HTTP status 403")
	token = vault.Token(`"ttl":"48h"`)
	if replaced := step(); replaced.Failure != nil || len(h.alarms()) > 0 || len(h.Reasons("")) > 0 {
		t.Errorf("with a new token the watch has %+v, and the node the alarms %v", replaced, h.alarms())
	}
	vault.Post("transit/keys/coffer/rotate", "{}")
	vault.Post("transit/keys/coffer/config", `{"min_decryption_version":2}`)
	token = vault.Token(`"ttl":"48h"`)
	step()
	h.awaitAlarm(t, fsm.RestartBlocked, "responded with HTTP status 400")
}

func TestTheCertificateOfAnIssuerCountsIfItExpiresFirst(t *testing.T) {
	t.Parallel()
	load := func(expires time.Time) tls.Certificate {
		loaded, err := tls.LoadX509KeyPair(pair(t, t.TempDir(), 1, expires))
		noError(t, err)
		return loaded
	}
	end := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	chain := load(end.AddDate(1, 0, 0))
	chain.Certificate = append(chain.Certificate, load(end).Certificate[0], load(end.AddDate(9, 0, 0)).Certificate[0])
	if first := firstToExpire(&chain); !first.Expires.Equal(end) || !strings.Contains(first.What, "issuer") {
		t.Errorf("the first to expire is %+v", first)
	}
}
