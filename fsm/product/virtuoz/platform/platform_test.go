package platform_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

const texts, policy = platform.TextsPurpose, platform.PolicyPurpose

func newBank(t testing.TB) *bank.Bank {
	b := bank.New(t, fsmtest.Options{})
	b.As(bank.Visitor)
	return b
}

func translated(b *bank.Bank, key string, locales ...string) string {
	var text platform.Text
	b.Read(func(v *store.View) { text, _ = platform.Translate(v, key, locales...) })
	return text.Words
}

func TestTheVectorOfTheContractHoldsOnce(t *testing.T) {
	b := newBank(t)
	b.Set("VIRTUOZ_OPERATOR_KEYS", "rfc:11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo")
	b.Set("VIRTUOZ_CLUSTER_ID", "virtuoz-test")
	vector := platform.Signed{
		Key: "rfc", Algorithm: "Ed25519", Signature: "Q8TdZV3uDuf3UEGevcMNbYDJJCclZ1tac87DQQqSm4-inb8rPV9OrTqZqJGnGrFaAAcEI4j545JoXGGxBT1_CQ",
		Payload: "eyJhdWRpZW5jZSI6InZpcnR1b3otdGVzdCIsImJvZHkiOnsiYnVuZGxlcyI6eyJlbiI6eyJncmVldGluZyI6IkhlbGxvIHtuYW1lfSJ9fSwibW9kZSI6Im1lcmdlIiwic291cmNlIjoiaW5saW5lIn0sImV4cGlyZXNfYXQiOiIyMDI2LTAxLTA1VDEwOjA1OjAwWiIsImlzc3VlZF9hdCI6IjIwMjYtMDEtMDVUMTA6MDA6MDBaIiwibm9uY2UiOiJuLTAwMDAwMDAwMDAwMDAwMDAwMSIsInB1cnBvc2UiOiJpMThuLnJlbG9hZCJ9",
	}
	b.Clock = store.TimeOf(time.Date(2026, 1, 5, 10, 0, 0, 0, time.UTC))
	for offset, holds := range map[int64]bool{-store.Minute - 1: false, -store.Minute: true, 5 * store.Minute: true, 5*store.Minute + 1: false} {
		b.Read(func(v *store.View) {
			_, err := vector.Verify(v, texts, b.Clock.Add(offset))
			b.Equal(err == nil, holds)
		})
	}
	unknown, other, forged := vector, vector, vector
	unknown.Key, other.Algorithm, forged.Signature = "ops", "none", "R"+vector.Signature[1:]
	for _, bad := range []platform.Signed{unknown, other, forged} {
		fsmtest.Rejects(b.Machine, platform.ReloadTexts, bad, platform.ErrSignature)
	}
	fsmtest.Rejects(b.Machine, platform.ReloadPolicy, vector, platform.ErrSignature)
	b.Equal(fsmtest.Must(b.Machine, platform.ReloadTexts, vector).Bundle, int64(1))
	b.Equal(translated(b, "greeting", "tr-TR"), "Hello {name}")
	fsmtest.Rejects(b.Machine, platform.ReloadTexts, vector, platform.ErrNonceUsed)
}

func TestEveryMemberOfAPayloadMustHold(t *testing.T) {
	b := newBank(t)
	for member, spoil := range map[string]func(*platform.Payload){
		"purpose":    func(p *platform.Payload) { p.Purpose = policy },
		"audience":   func(p *platform.Payload) { p.Audience = "" },
		"issued_at":  func(p *platform.Payload) { p.IssuedAt = p.ExpiresAt },
		"expires_at": func(p *platform.Payload) { p.ExpiresAt = p.ExpiresAt.Add(time.Second) },
		"nonce":      func(p *platform.Payload) { p.Nonce = p.Nonce[:15] },
	} {
		p := b.Payload(texts, `{"bundles":{}}`)
		spoil(&p)
		named, _ := fsmtest.Rejects(b.Machine, platform.ReloadTexts, b.Sign(texts, p), platform.ErrSignature).Detail("field")
		b.Equal(named.Text, member)
	}
}

func TestAFaultyReloadChangesNoText(t *testing.T) {
	b := newBank(t)
	first := b.Signed(texts, `{"bundles":{"TR-tr":{"a":"bir"},"tr":{"a":"tek","b":"iki"}}}`)
	b.Equal(fsmtest.Must(b.Machine, platform.ReloadTexts, first).Locales, []string{"en", "tr", "tr-TR"})
	var many strings.Builder
	for i := range 100 {
		fmt.Fprintf(&many, `"es-%03d":{"a":"uno"},`, i)
	}
	for _, bundles := range []string{`null`, `{"tr":{"a":1}}`, `{"tr":{"":"x"}}`, `{` + many.String() + `"en":{}}`} {
		fsmtest.Rejects(b.Machine, platform.ReloadTexts, b.Signed(texts, `{"mode":"replace","bundles":`+bundles+`}`), platform.ErrBody)
	}
	b.Equal(translated(b, "a", "tr-TR")+translated(b, "b", "\x00", "tr-TR"), "biriki")
}

func FuzzBodies(f *testing.F) {
	f.Add(`{"bundles":{"zh-hant":{"a":"\u0000\ud800"}},"mode":"replace"}`)
	f.Add(`{"version":1,"required":[]}`)
	f.Fuzz(func(t *testing.T, body string) {
		if !json.Valid([]byte(body)) {
			return
		}
		b := newBank(t)
		b.Equal(fsm.ErrInternal.Is(bank.Submit(b, platform.ReloadTexts, b.Signed(texts, body))), false)
		b.Equal(fsm.ErrInternal.Is(bank.Submit(b, platform.ReloadPolicy, b.Signed(policy, body))), false)
	})
}

// refusalsOf are those of any signed command, which takes the good body.
func refusalsOf(command fsm.Command[platform.Signed, platform.State], purpose, good string) []bank.Refusal {
	on := func(r *fsm.Rejection, sign func(*bank.Bank) platform.Signed) bank.Refusal {
		return bank.On(command.Name, r.Code, func(b *bank.Bank) error {
			b.As(bank.Visitor)
			signed := sign(b)
			return cmp.Or(bank.Submit(b, command, signed), bank.Submit(b, command, signed))
		})
	}
	return []bank.Refusal{
		on(platform.ErrNoKeys, func(*bank.Bank) platform.Signed { return platform.Signed{} }),
		on(platform.ErrSignature, func(b *bank.Bank) platform.Signed { return b.Signed("another", good) }),
		on(platform.ErrNonceUsed, func(b *bank.Bank) platform.Signed { return b.Signed(purpose, good) }),
		on(platform.ErrBody, func(b *bank.Bank) platform.Signed { return b.Signed(purpose, `{}`) }),
		on(platform.ErrMember, func(b *bank.Bank) platform.Signed { return b.Signed(purpose, `{"Mode":"merge"}`) }),
	}
}

func TestEveryRejectionIsReached(t *testing.T) {
	cases := append(refusalsOf(platform.ReloadTexts, texts, `{"bundles":{}}`), refusalsOf(platform.ReloadPolicy, policy, `{"version":1,"required":[]}`)...)
	bank.CheckRefusals(t, "platform.", append(cases,
		bank.On(platform.ReloadPolicy.Name, platform.ErrOldPolicy.Code, func(b *bank.Bank) error {
			b.As(bank.Visitor)
			return bank.Submit(b, platform.ReloadPolicy, b.Signed(policy, `{"version":0,"required":[]}`))
		}),
		bank.On(platform.RaiseEpoch.Name, identity.ErrForbidden.Code, func(b *bank.Bank) error {
			b.Staff("audrey", rbac.Auditor)
			return bank.Submit(b, platform.RaiseEpoch, platform.Invalidation{})
		}),
		bank.On(platform.RaiseEpoch.Name, identity.ErrWeakSession.Code, func(b *bank.Bank) error {
			b.Set("VIRTUOZ_ADMIN_EMAILS", "ada")
			b.Set("VIRTUOZ_STAFF_MFA_REQUIRED", "true")
			b.LogIn(fsm.Actor{ID: string(b.Join("ada"))})
			return bank.Submit(b, platform.RaiseEpoch, platform.Invalidation{})
		}),
	))
}
