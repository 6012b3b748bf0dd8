package hotwallet

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/settings"
	"coffer/store"
)

// Tokens is a number of whole tokens as digits with an optional point. Empty is no number.
type Tokens string

// finest is how many decimals Tokens, and a token, may have.
const finest = 36

// Valid tells that it is a number.
func (t Tokens) Valid() bool {
	_, ok := custody.ParseNative(string(t), finest)
	return ok
}

// Above compares two limits, of which none is the highest.
func (t Tokens) Above(other Tokens) bool {
	return other != "" && (t == "" || t.units(finest).Compare(other.units(finest)) > 0)
}

// units rounds down to a token's smallest unit.
func (t Tokens) units(decimals uint8) custody.Native {
	n, _ := custody.ParseNative(string(t), finest)
	return n[:max(0, len(n)-finest+int(decimals))]
}

// Bounds of settings.
const (
	MaxAutoLimit    Tokens = "100"
	MaxDestinations        = 1000
)

// Settings are what owners decide.
type Settings struct {
	RPC            string   `cbor:"1,keyasint"` // the URL, encrypted
	Token          string   `cbor:"2,keyasint,omitempty"`
	AutoLimit      Tokens   `cbor:"3,keyasint"`
	DailyUserLimit Tokens   `cbor:"4,keyasint,omitempty"`
	DailyLimit     Tokens   `cbor:"5,keyasint,omitempty"`
	Destinations   []string `cbor:"6,keyasint,omitempty"`
	SweepMinimum   Tokens   `cbor:"7,keyasint,omitempty"`
}

// Loosens tells that these settings make theft easier than the ones before.
func (s Settings) Loosens(before Settings) bool {
	added := slices.ContainsFunc(s.Destinations, func(to string) bool { return !slices.Contains(before.Destinations, to) })
	emptied := len(s.Destinations) == 0 && len(before.Destinations) > 0
	return added || emptied || s.RPC != before.RPC || s.AutoLimit.Above(before.AutoLimit) ||
		s.DailyUserLimit.Above(before.DailyUserLimit) || s.DailyLimit.Above(before.DailyLimit)
}

func (s Settings) check() error {
	switch {
	case s.Token != "" && !isAddress(s.Token):
		return invalid("tokenAddress")
	case !s.AutoLimit.Valid() || s.AutoLimit.Above(MaxAutoLimit):
		return invalid("autoLimit")
	case s.DailyUserLimit != "" && !s.DailyUserLimit.Valid():
		return invalid("dailyUserLimit")
	case s.DailyLimit != "" && !s.DailyLimit.Valid():
		return invalid("dailyLimit")
	case len(s.Destinations) > MaxDestinations || !every(s.Destinations, isAddress):
		return invalid("destinations")
	case s.SweepMinimum != "" && !s.SweepMinimum.Valid():
		return invalid("sweepMinimum")
	}
	return nil
}

// Opening is the input of Open.
type Opening struct {
	Customer string `cbor:"1,keyasint"`
	BuiltIn  bool   `cbor:"2,keyasint,omitempty"`
	RPC      string `cbor:"3,keyasint"`
	Token    string `cbor:"4,keyasint,omitempty"`
	Hot      Key    `cbor:"5,keyasint"` // of HotName(0)
}

// Open gives a new tenant its hot wallet and the default limits. It may answer ErrInvalid.
func Open(ctx *fsm.Context, o Opening) (Customer, error) {
	s := Settings{RPC: o.RPC, Token: o.Token, AutoLimit: MaxAutoLimit}
	if settings.Mode.Of(ctx) == settings.Production {
		s.DailyUserLimit, s.DailyLimit = "1000", "10000"
	}
	if !isWord(o.Customer) || customers.Has(ctx, store.Text(o.Customer)) {
		return Customer{}, invalid("customerId")
	}
	customers.Put(ctx, Customer{ID: o.Customer, BuiltIn: o.BuiltIn, Settings: s, Hot: o.Hot.Address, Epoch: lastEpoch(ctx).Epoch, CreatedAt: ctx.Now})
	return change(ctx, o.Customer, func(b *books) (Customer, error) {
		if !b.addWallet(o.Hot, HotName(0), "") {
			return Customer{}, invalid("hotwalletAddress")
		}
		if b.BuiltIn {
			b.openBuiltIn()
		}
		return b.Customer, s.check()
	})
}

// Configure replaces the settings. It may answer ErrInvalid and ErrTokenFixed.
func Configure(ctx *fsm.Context, customer string, s Settings) (Customer, error) {
	return change(ctx, customer, func(b *books) (Customer, error) {
		if err := s.check(); err != nil {
			return Customer{}, err
		}
		if b.Settings.Token != "" && s.Token != b.Settings.Token {
			return Customer{}, ErrTokenFixed
		}
		if s.RPC != b.Settings.RPC { // another node may not know the tag
			b.Unfinal = 0
		}
		narrowed := !slices.Equal(s.Destinations, b.Settings.Destinations)
		if b.Settings = s; narrowed {
			b.reconsider(b.barred)
		}
		b.sweepDue()
		return b.Customer, nil
	})
}

func isAddress(text string) bool { return isHex(text, 40) }
func isHash(text string) bool    { return isHex(text, 64) }

func isHex(text string, digits int) bool {
	rest, ok := strings.CutPrefix(text, "0x")
	return ok && len(rest) == digits && strings.Trim(rest, "0123456789abcdef") == ""
}

// isWord tells that a text can be part of a key.
func isWord(text string) bool {
	return text != "" && len(text) <= 1024 && !strings.Contains(text, "\x00")
}

func every[T any](list []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(list, func(item T) bool { return !holds(item) })
}
