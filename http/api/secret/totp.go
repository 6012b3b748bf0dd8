package secret

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha1" // as RFC 6238 has it; what breaks SHA-1 does not break HMAC
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"time"
)

// appSecrets are written as apps take them.
var appSecrets = base32.StdEncoding.WithPadding(base32.NoPadding)

// NewAppSecret draws the secret that an app makes codes of: 160 bits, as RFC 4226 asks.
func NewAppSecret() string {
	bits := make([]byte, 20)
	_, _ = rand.Read(bits) // never fails: the runtime stops the program instead
	return appSecrets.EncodeToString(bits)
}

const (
	codeSeconds = 30
	codeDrift   = 1 // steps that the clock of an app may be wrong
)

// AppStep returns the step of time (RFC 6238) at which an app with a secret shows a code,
// if that is now, just was, or is about to be. Of two steps with one code the later counts.
func AppStep(appSecret, code string, now time.Time) (step uint64, ok bool) {
	key, err := appSecrets.DecodeString(appSecret)
	if err != nil {
		return 0, false
	}
	present := uint64(now.Unix()) / codeSeconds
	for drift := range uint64(2*codeDrift + 1) {
		at := present - codeDrift + drift
		if Equal(appCode(key, at), code) {
			step, ok = at, true
		}
	}
	return step, ok
}

// appCode is what an app shows at a step (RFC 4226, section 5.3).
func appCode(key []byte, step uint64) string {
	mac := hmac.New(sha1.New, key)
	_, _ = mac.Write(binary.BigEndian.AppendUint64(nil, step))
	sum := mac.Sum(nil)
	at := sum[len(sum)-1] & 0xf
	return fmt.Sprintf("%06d", binary.BigEndian.Uint32(sum[at:])&0x7fff_ffff%1_000_000)
}

// AppCode is what an app with a secret shows at a time.
func AppCode(appSecret string, at time.Time) (string, error) {
	key, err := appSecrets.DecodeString(appSecret)
	if err != nil {
		return "", fmt.Errorf("secret of an app: %w", err)
	}
	return appCode(key, uint64(at.Unix())/codeSeconds), nil
}

// NewRecoveryCode draws a code for who has lost the app: 50 bits in two groups.
func NewRecoveryCode() string {
	text := rand.Text()
	return text[:5] + "-" + text[5:10]
}
