package address

import (
	"errors"
	"strings"
	"testing"

	"github.com/btcsuite/btcd/address/v2/bech32"
	"github.com/btcsuite/btcd/btcutil/v2/hdkeychain"
	"github.com/btcsuite/btcd/chaincfg/v2"
)

var vectors = map[string][]string{
	Bitcoin:  {"bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu", "bc1qnjg0jd8228aq7egyzacy8cys3knf9xvrerkf9g", "bc1qp59yckz4ae5c4efgw2s5wfyvrz0ala7rgvuz8z"},
	Ethereum: {"0x9858EfFD232B4033E47d90003D41EC34EcaEda94", "0x6Fac4D18c912343BF86fa7049364Dd4E424Ab9C0", "0xb6716976A3ebe8D39aCEB04372f22Ff8e6802D7A"},
	Tron:     {"TUEZSdKsoDHQMeZwihtdoBiN46zxhGWYdH", "TSeJkUh4Qv67VNFwY8LaAxERygNdy6NQZK", "TYJPRrdB5APNeRs4R7fYZSwW3TcrTKw2gx"},
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestTheTestKeysGiveThePublishedAddresses(t *testing.T) {
	for network, addresses := range vectors {
		for i, want := range addresses {
			if got, err := Derive(network, TestKey(network), uint32(i)); got != want {
				t.Errorf("%s %d: %q, %v; want %s", network, i, got, err, want)
			}
		}
		if got, err := Derive(network, TestKey(network), 1<<31); err == nil {
			t.Errorf("%s: a hardened index gives %s", network, got)
		}
	}
}

func TestAnAddressHasOneSpelling(t *testing.T) {
	for _, c := range []struct{ network, text, want string }{
		{Bitcoin, strings.ToUpper(vectors[Bitcoin][0]), vectors[Bitcoin][0]},
		{Bitcoin, "1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa", ""},
		{Bitcoin, "3J98t1WpEZ73CNmQviecrnyiWrnqRhWNLy", ""},
		{Bitcoin, "bc1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3qccfmv3", ""},
		{Bitcoin, "bc1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqzk5jj0", ""},
		{Ethereum, "0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed", "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"},
		{Ethereum, "0xFB6916095CA1DF60BB79CE92CE3EA74C37C5D359", "0xfB6916095ca1df60bB79Ce92cE3Ea74c37c5d359"},
		{Ethereum, vectors[Ethereum][0], ""},
		{Tron, vectors[Tron][0], ""},
	} {
		if c.want == "" {
			c.want = c.text
		}
		if got, err := Parse(c.network, c.text); got != c.want {
			t.Errorf("%s: %q, %v; want %s", c.text, got, err, c.want)
		}
	}
}

func TestAddressesThatWouldLoseMoneyAreRefused(t *testing.T) {
	for name, c := range map[string]struct{ network, text string }{
		"test network":          {Bitcoin, "tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsx"},
		"bech32 in mixed case":  {Bitcoin, "bc1Qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu"},
		"bare public key":       {Bitcoin, "0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"},
		"anchor":                {Bitcoin, "bc1pfeessrawgf"},
		"short taproot program": {Bitcoin, must(bech32.EncodeM("bc", append([]byte{1}, make([]byte, 32)...)))},
		"tron on bitcoin":       {Bitcoin, vectors[Tron][0]},
		"bitcoin on tron":       {Tron, "1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa"},
		"ethereum on tron":      {Tron, vectors[Ethereum][0]},
		"one letter's case":     {Ethereum, "0x9858efFD232B4033E47d90003D41EC34EcaEda94"},
		"no prefix":             {Ethereum, "5aaeb6053f3e94c9b9a09f33669435e7ef1beaed"},
		"a byte short":          {Ethereum, "0x5aaeb6053f3e94c9b9a09f33669435e7ef1bea"},
		"unknown network":       {"solana", vectors[Tron][0]},
	} {
		if got, err := Parse(c.network, c.text); !errors.Is(err, ErrInvalid) {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
}

func TestOneMistypedCharacterIsNoticed(t *testing.T) {
	for network, addresses := range vectors {
		right := addresses[0]
		for i := range right {
			typed := right[:i] + "2" + right[i+1:]
			if _, err := Parse(network, typed); err == nil && typed != right {
				t.Errorf("%s passes for %s", typed, right)
			}
		}
	}
}

func TestOnlyPublicKeysOfTheMainNetworkCount(t *testing.T) {
	private := must(hdkeychain.NewMaster(make([]byte, 32), &chaincfg.MainNetParams))
	public := must(private.Neuter())
	for name, c := range map[string]struct {
		network, key string
		want         error
	}{
		"xpub":             {Bitcoin, public.String(), nil},
		"xprv":             {Bitcoin, private.String(), ErrKeyPrivate},
		"tpub":             {Bitcoin, must(public.CloneWithVersion(chaincfg.TestNet3Params.HDPublicKeyID[:])).String(), ErrKeyInvalid},
		"zpub on ethereum": {Ethereum, TestKey(Bitcoin), ErrKeyInvalid},
		"mistyped":         {Tron, strings.Replace(TestKey(Tron), "A", "B", 1), ErrKeyInvalid},
		"unknown network":  {"solana", public.String(), ErrKeyInvalid},
	} {
		if err := CheckKey(c.network, c.key); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
	if IsTestKey(public.String()) {
		t.Error("another key passes for a test key")
	}
}

func TestATestKeyIsKnownInEitherSpelling(t *testing.T) {
	zpub := must(hdkeychain.NewKeyFromString(TestKey(Bitcoin)))
	xpub := must(zpub.CloneWithVersion(chaincfg.MainNetParams.HDPublicKeyID[:]))
	for _, key := range []string{zpub.String(), xpub.String(), TestKey(Ethereum), TestKey(Tron)} {
		if !IsTestKey(key) {
			t.Errorf("%s is not known", key)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, addresses := range vectors {
		f.Add(addresses[0])
	}
	f.Add("T\xff€")
	f.Fuzz(func(t *testing.T, text string) {
		for _, network := range networks {
			canonical, err := Parse(network, text)
			if err != nil {
				continue
			}
			if again, _ := Parse(network, canonical); again != canonical || !strings.EqualFold(canonical, text) {
				t.Errorf("%s: %q becomes %q, then %q", network, text, canonical, again)
			}
		}
	})
}

func FuzzDerive(f *testing.F) {
	for _, network := range networks {
		f.Add(TestKey(network), uint32(1<<31-1))
	}
	f.Add("xpub\xff€", uint32(0))
	f.Fuzz(func(t *testing.T, key string, index uint32) {
		for _, network := range networks {
			derived, err := Derive(network, key, index)
			if err != nil {
				continue
			}
			if parsed, err := Parse(network, derived); parsed != derived {
				t.Errorf("%s: %q is read as %q, %v", network, derived, parsed, err)
			}
		}
	})
}
