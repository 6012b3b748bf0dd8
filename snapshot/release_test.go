package snapshot

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"

	"coffer/store"
)

func TestAStreamThatIsTooNewNamesItsRelease(t *testing.T) {
	one, _ := pair(t, 20, 0)
	container, _ := one.backup(t)
	later := func() []part { return rehead(func(h *Header) { h.Version, h.Program = 3, "v9" })(split(t, container)) }
	oneMore := func(parts []part) []byte {
		parts[0].payload[0]++
		parts[0].payload = append(parts[0].payload, 23, 1)
		return join(parts)
	}
	format := func(number string, stream []byte) []byte {
		return slices.Concat([]byte(title+number+"\n"), stream[len(firstLine):])
	}
	for name, c := range map[string]struct {
		stream []byte
		writer string
	}{
		"a higher version":              {join(later()), `release "v9"`},
		"an unknown member":             {oneMore(later()), `release "v9"`},
		"an unknown member and no name": {oneMore(split(t, container)), "a later release"},
		"a higher format":               {format("3", join(later())), `release "v9"`},
		"a format of two digits":        {format("12", join(later())), `release "v9"`},
		"a format with other frames":    {[]byte(title + "2\nsomething else"), "a later release"},
	} {
		_, err := Verify(t.Context(), bytes.NewReader(c.stream), one.verification())
		if !errors.Is(err, ErrNewer) || !strings.Contains(err.Error(), "too new, "+c.writer) || strings.Contains(err.Error(), "damaged") {
			t.Errorf("%s: %v", name, err)
		}
	}
	for bit := range 8 {
		_, err := Verify(t.Context(), bytes.NewReader(format(string([]byte{'1' ^ 1<<bit}), container)), one.verification())
		if _, damaged := errors.AsType[*DamageError](err); !damaged {
			t.Errorf("bit %d of the format is flipped: %v", bit, err)
		}
	}
}

func TestOnlyStreamsPastTheFirstVersionNameTheirProgram(t *testing.T) {
	one, _ := pair(t, 20, 0)
	source := one.source()
	source.Program = "v9"
	for version, want := range []string{1: "", 2: "v9"} {
		commit(one.db, one.db.Begin(), store.Applied{Index: one.db.Published() + 1, Term: 2, Version: uint32(version)})
		must(t, one.db.Flush())
		e, err := one.db.Export()
		must(t, err)
		var stream bytes.Buffer
		_, err = Write(t.Context(), &stream, e, source)
		e.Close()
		must(t, err)
		members := split(t, stream.Bytes())[0].payload[0] & 0x1f
		h, err := Inspect(&stream)
		if err != nil || h.Program != want || want == "" && members != 12 { // as b52b99c wants it
			t.Errorf("version %d: %d members name %q: %v", version, members, h.Program, err)
		}
	}
}

func TestALegacyStreamNeedsAMigration(t *testing.T) {
	one, _ := pair(t, 20, 0)
	container, _ := one.backup(t)
	parts := rehead(func(h *Header) { h.Clock, h.Elapsed = 0, 0 })(split(t, container))
	parts[0].payload[0] -= 2
	parts[0].payload = parts[0].payload[:len(parts[0].payload)-4]
	h, err := Inspect(bytes.NewReader(join(parts)))
	if err != nil || !h.Legacy || h.Elapsed != h.Time {
		t.Errorf("%+v: %v", h, err)
	}
	if _, err := Verify(t.Context(), bytes.NewReader(join(parts)), one.verification()); !errors.Is(err, ErrOlder) {
		t.Error(err)
	}
}
