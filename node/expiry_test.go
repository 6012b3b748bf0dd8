//go:build unix

package node

import (
	"crypto/tls"
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/node/offsite/offsitetest"
	"coffer/node/operator"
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
	noError(t, operator.ShowAlarmsAndRemedies(t.Context(), h.dir.Path, &table, &remedies))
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

	address := strings.Replace(vault.URL, "/transit", "/auth/token/create", 1)
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, address, strings.NewReader(`{"policies":["default"],"period":"48h"}`))
	noError(t, err)
	request.Header.Set("X-Vault-Token", offsitetest.VaultToken)
	response, err := http.DefaultClient.Do(request)
	noError(t, err)
	var created struct {
		Auth struct {
			Token string `json:"client_token"`
		}
	}
	noError(t, json.NewDecoder(response.Body).Decode(&created))
	noError(t, response.Body.Close())
	periodic := lookUp(created.Auth.Token)
	if periodic.Lifetime != 48*time.Hour || (time.Until(periodic.Expires)-48*time.Hour).Abs() > time.Hour || periodic.HasLimitedUses {
		t.Errorf("a token for two days is %+v", periodic)
	}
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
