package secret

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
)

// cheap is a cost for tests.
var cheap = Cost{MemoryKiB: 64, Passes: 1, Threads: 1}

func passwords(t testing.TB, o PasswordOptions) *Passwords {
	t.Helper()
	if o.Cost == (Cost{}) {
		o.Cost = cheap
	}
	p, err := NewPasswords(o)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestPasswordsVerifyWhatTheyHash(t *testing.T) {
	p, ctx := passwords(t, PasswordOptions{}), context.Background()
	for _, password := range []string{"", "correct horse", strings.Repeat("x", MaxPassword), "пароль", "a\x00b"} {
		encoded, err := p.Hash(ctx, Caller{}, password)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasPrefix(encoded, "$argon2id$v=19$m=64,t=1,p=1$") {
			t.Fatalf("encoded as %s", encoded)
		}
		if ok, stale, err := p.Verify(ctx, Caller{}, encoded, password); !ok || stale || err != nil {
			t.Fatalf("the right password: %v %v %v", ok, stale, err)
		}
		if ok, _, err := p.Verify(ctx, Caller{}, encoded, password+"x"); ok || err != nil {
			t.Fatalf("a wrong password: %v %v", ok, err)
		}
	}
}

// The vector is of the reference implementation:
// echo -n password | argon2 somesalt -id -t 2 -m 16 -p 1 -l 32.
func TestPasswordsReadOtherImplementations(t *testing.T) {
	const vector = "$argon2id$v=19$m=65536,t=2,p=1$c29tZXNhbHQ$CTFhFdXPJO1aFaMaO6Mm5c8y7cJHAph8ArZWb2GRPPc"
	p, ctx := passwords(t, PasswordOptions{}), context.Background()
	if ok, stale, err := p.Verify(ctx, Caller{}, vector, "password"); !ok || !stale || err != nil {
		t.Fatalf("the vector: %v %v %v", ok, stale, err)
	}
	if ok, _, err := p.Verify(ctx, Caller{}, vector, "Password"); ok || err != nil {
		t.Fatalf("a wrong password: %v %v", ok, err)
	}
}

func TestSaltsDiffer(t *testing.T) {
	p, ctx := passwords(t, PasswordOptions{}), context.Background()
	one, _ := p.Hash(ctx, Caller{}, "same")
	two, _ := p.Hash(ctx, Caller{}, "same")
	if one == two {
		t.Fatal("two hashes of one password are equal")
	}
}

func TestPasswordsRefuse(t *testing.T) {
	p, ctx := passwords(t, PasswordOptions{}), context.Background()
	long := strings.Repeat("x", MaxPassword+1)
	if _, err := p.Hash(ctx, Caller{}, long); !errors.Is(err, ErrPasswordTooLong) {
		t.Fatalf("a long password: %v", err)
	}
	encoded, _ := p.Hash(ctx, Caller{}, "")
	if ok, _, err := p.Verify(ctx, Caller{}, encoded, long); ok || err != nil {
		t.Fatalf("a long password against the hash of none: %v %v", ok, err)
	}
	for _, damaged := range []string{
		"", "$", "plain", strings.Replace(encoded, "argon2id", "argon2i", 1), strings.Replace(encoded, "v=19", "v=16", 1),
		strings.Replace(encoded, "m=64", "m=4294967295", 1), strings.Replace(encoded, "m=64", "m=7", 1),
		strings.Replace(encoded, "m=64", "m=064", 1), strings.Replace(encoded, "t=1", "t=0", 1),
		strings.Replace(encoded, "t=1", "t=17", 1), strings.Replace(encoded, "p=1", "p=0", 1),
		strings.Replace(encoded, "p=1", "p=256", 1), encoded + "$", encoded + "=", encoded[:len(encoded)-30],
	} {
		if ok, _, err := p.Verify(ctx, Caller{}, damaged, ""); ok || err == nil {
			t.Errorf("damaged hash %q: %v %v", damaged, ok, err)
		}
	}
	for _, cost := range []Cost{{8, 1, 2}, {64, 0, 1}, {maxMemoryKiB + 1, 1, 1}, {64, 1, 0}} {
		if _, err := NewPasswords(PasswordOptions{Cost: cost}); err == nil {
			t.Errorf("cost %+v is accepted", cost)
		}
	}
}

// The cost of an unknown user must be that of a known one: both run argon2id
// once with the same parameters, which the encoded hash of nobody names.
func TestNobodyCostsTheSame(t *testing.T) {
	p := passwords(t, PasswordOptions{})
	cost, salt, sum, err := decode(p.nobody)
	if err != nil || cost != p.options.Cost || len(salt) != saltLength || len(sum) != sumLength {
		t.Fatalf("the hash of nobody: %+v %d %d %v", cost, len(salt), len(sum), err)
	}
	if err := p.VerifyNobody(context.Background(), Caller{}, "x"); err != nil {
		t.Fatal(err)
	}
}

func TestTokens(t *testing.T) {
	key := bytes.Repeat([]byte{7}, 32)
	tokens, err := NewTokens(key, nil)
	if err != nil {
		t.Fatal(err)
	}
	one, err := tokens.New("qpn_live_", 24)
	if err != nil || !strings.HasPrefix(one, "qpn_live_") || len(one) != len("qpn_live_")+32 {
		t.Fatalf("token %q: %v", one, err)
	}
	two, _ := tokens.New("qpn_live_", 24)
	if one == two {
		t.Fatal("two tokens are equal")
	}
	hash := tokens.Hash(one)
	if len(hash) != 64 || !tokens.Matches(hash, one) || tokens.Matches(hash, two) || tokens.Matches("", one) {
		t.Fatal("the hash does not tell tokens apart")
	}
	other, _ := NewTokens(bytes.Repeat([]byte{8}, 32), nil)
	if other.Hash(one) == hash {
		t.Fatal("the hash does not depend on the key")
	}
	if strings.Contains(fmt.Sprintf("%+v %#v", tokens, tokens), string(key)) {
		t.Fatal("printing shows the key")
	}
	if _, err := NewTokens(key[:31], nil); err == nil {
		t.Fatal("a short key is accepted")
	}
	if _, err := tokens.New("", 15); err == nil {
		t.Fatal("a short token is made")
	}
	failing, _ := NewTokens(key, strings.NewReader("too short"))
	if _, err := failing.New("", 32); err == nil {
		t.Fatal("a failing source of randomness is ignored")
	}
}

func TestEqual(t *testing.T) {
	for _, c := range []struct {
		one, two string
		want     bool
	}{{"", "", true}, {"a", "a", true}, {"a", "b", false}, {"a", "ab", false}, {"", "a", false}} {
		if got := Equal(c.one, c.two); got != c.want {
			t.Errorf("Equal(%q, %q) is %v", c.one, c.two, got)
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add("$argon2id$v=19$m=64,t=1,p=1$c29tZXNhbHQ$CTFhFdXPJO1aFaMaO6Mm5c8y7cJHAph8ArZWb2GRPPc")
	f.Add("$argon2id$v=19$m=64,t=1,p=1$$")
	f.Add("$argon2id$v=19$m=10,t=1,p=1$00000000000$00000000000000\r000000000")
	f.Fuzz(func(t *testing.T, encoded string) {
		cost, salt, sum, err := decode(encoded)
		if err == nil && encode(cost, salt, sum) != encoded {
			t.Fatalf("%q is read as %q", encoded, encode(cost, salt, sum))
		}
	})
}

func BenchmarkHash(b *testing.B) {
	p, err := NewPasswords(PasswordOptions{})
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		if _, err := p.Hash(context.Background(), Caller{}, "correct horse"); err != nil {
			b.Fatal(err)
		}
	}
}
