package pgp

import (
	"bytes"
	"testing"
	"time"

	"github.com/ProtonMail/go-crypto/openpgp/packet"
	openpgp "github.com/ProtonMail/go-crypto/openpgp/v2"

	"coffer/http/service/bank/banklink/linktest"
)

// onePart returns an RSA key without subkeys, whose self-signature has no usage flags.
func onePart(t *testing.T) *openpgp.Entity {
	entity, err := openpgp.NewEntity("bank", "", "", &packet.Config{RSABits: 2048})
	check(t, err)
	entity.Subkeys = nil
	setFlags(t, entity, false)
	return entity
}

func setFlags(t *testing.T, entity *openpgp.Entity, stated bool) {
	signature, err := entity.PrimarySelfSignature(time.Time{}, nil)
	check(t, err)
	signature.FlagsValid = stated
}

func TestKeysWithoutUsageFlagsSignAndEncrypt(t *testing.T) {
	shop, bank := onePart(t), onePart(t)
	file, err := Seal([]byte(statement), &OwnKey{bank}, &BankKey{shop})
	check(t, err)
	keys{&OwnKey{shop}, &BankKey{bank}}.wantStatement(t, file, true)

	// The same file is now one for a primary key that is meant only for signing.
	setFlags(t, shop, true)
	keys{&OwnKey{shop}, &BankKey{bank}}.wantStatement(t, file, true)
	wantError(t, (&BankKey{shop}).Check(), "usage flags allow encryption")
}

func TestAKeyThatCannotBeUsedNamesItsOneCause(t *testing.T) {
	t.Parallel()
	g := linktest.NewGPG(t)
	g.Generate("short@example.org", "Key-Type: rsa\nKey-Length: 1024\nSubkey-Type: rsa\nSubkey-Length: 1024\n")
	g.Generate("dsa@example.org", "Key-Type: dsa\nKey-Length: 1024\nSubkey-Type: 16\nSubkey-Length: 1024\n")
	g.Generate("old@example.org", linktest.Ed25519+"Expire-Date: 1y\n", "--faked-system-time=20200101T000000!")
	for name, cause := range map[string]string{"short@": "is too weak", "dsa@": "is too weak", "old@": "has expired"} {
		key, err := ReadBankKey(g.Public(name))
		check(t, err)
		wantError(t, key.Check(), cause)
	}
}

func TestAKeyKnowsWhenItExpires(t *testing.T) {
	made := time.Now().Add(-time.Hour).Truncate(time.Second)
	const day = 24 * 60 * 60
	for lifetime, want := range map[uint32]time.Time{0: {}, 60: made.Add(61 * time.Second), day: made.Add((day + 1) * time.Second)} {
		config := &packet.Config{Algorithm: packet.PubKeyAlgoEdDSA, KeyLifetimeSecs: lifetime, Time: func() time.Time { return made }}
		entity, err := openpgp.NewEntity("bank", "", "", config)
		check(t, err)
		var public bytes.Buffer
		check(t, entity.Serialize(&public))
		key, err := ReadBankKey(public.Bytes())
		check(t, err)
		if got := key.Expiry(); got.Sub(want).Abs() > time.Second {
			t.Errorf("a key for %d s expires at %v, want %v", lifetime, got, want)
		}
	}
}
