package banklink

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/banklink/folder"
	"coffer/http/service/bank/banklink/pgp"
	"coffer/store"
)

// Values is a configuration as an operator writes it. What is empty has its default.
type Values struct {
	Send        string `json:"send" validate:"required,max=2000"`
	Fetch       string `json:"fetch" validate:"required,max=2000"`
	HostKey     string `json:"hostKey,omitempty" validate:"max=2000"`
	Trust       string `json:"trust,omitempty" validate:"max=100"`
	Every       string `json:"every,omitempty" validate:"max=100"`
	Silence     string `json:"silence,omitempty" validate:"max=100"`
	Cutoff      string `json:"cutoff,omitempty" validate:"max=2000"`
	Zone        string `json:"zone,omitempty" validate:"max=100"`
	Days        string `json:"days,omitempty" validate:"max=100"`
	Closed      string `json:"closed,omitempty" validate:"max=10000"`
	FetchOnly   string `json:"fetchOnly,omitempty" validate:"max=10000" doc:"Patterns of names, separated by commas"`
	Format      string `json:"format,omitempty" validate:"max=100"`
	InitiatorID string `json:"initiatorId,omitempty" validate:"max=1000"`
	FileName    string `json:"fileName,omitempty" validate:"max=1000"`
	Upload      string `json:"upload,omitempty" validate:"max=100"`
}

// Config reads the values. It refuses with link.ErrInvalid, and leaves the limits to link.Set.
func (v *Values) Config(tenant string, bankKey []byte) (c link.Config, err error) {
	c = link.Config{Tenant: tenant, Send: v.Send, Fetch: v.Fetch, HostKey: strings.TrimSpace(v.HostKey), BankKey: bankKey, Trust: link.Trust(v.Trust)}
	if err := folder.Check(c.Send, c.HostKey); err != nil {
		return c, link.Invalid("--send: %v", err)
	}
	if err := folder.Check(c.Fetch, c.HostKey); err != nil {
		return c, link.Invalid("--fetch: %v", err)
	}
	if len(bankKey) > 0 {
		key, err := pgp.ReadBankKey(bankKey)
		if err == nil {
			err = key.Check()
		}
		if err != nil {
			return c, link.Invalid("--pgp: %v", err)
		}
	}
	err = v.readOptions(&c)
	return c, err
}

// readOptions reads the values that concern neither the folders nor the keys.
func (v *Values) readOptions(c *link.Config) (err error) {
	c.FetchOnly, err = readPatterns(v.FetchOnly)
	if err != nil {
		return err
	}
	if err := v.readFormat(c); err != nil {
		return err
	}
	every, everyErr := time.ParseDuration(cmp.Or(v.Every, "5m"))
	silence, silenceErr := time.ParseDuration(cmp.Or(v.Silence, defaultSilence(v.Format)))
	if everyErr != nil || silenceErr != nil {
		return link.Invalid("--every and --silence must be durations such as 5m")
	}
	c.Every = every.Microseconds()
	c.Silence = silence.Microseconds()
	c.Calendar.Zone = cmp.Or(v.Zone, "UTC")
	_, err = calendarOf(c.Calendar)
	return cmp.Or(err, readCutoffs(v.Cutoff, &c.Calendar), readDays(cmp.Or(v.Days, "mon-fri"), &c.Calendar), readClosed(v.Closed, &c.Calendar))
}

// defaultSilence is longer for NACHA, where the first answer is a debit. That of a Friday's file is stated on the
// Wednesday morning, if the Monday is a holiday.
func defaultSilence(format string) string {
	if format == bankfile.NACHA {
		return "132h"
	}
	return "4h"
}

func items(list string) []string {
	return strings.FieldsFunc(strings.ToLower(list), func(r rune) bool { return r == ',' || r == ' ' })
}

func readCutoffs(list string, into *link.Calendar) error {
	for _, item := range items(list) {
		at, err := time.Parse(time.TimeOnly, item)
		if err != nil {
			at, err = time.Parse("15:04", item)
		}
		if err != nil {
			return link.Invalid("--cutoff %q is not a time of day such as 09:00 or 15:30:00", item)
		}
		into.Cutoffs = append(into.Cutoffs, int64(at.Hour()*3600+at.Minute()*60+at.Second()))
	}
	slices.Sort(into.Cutoffs)
	into.Cutoffs = slices.Compact(into.Cutoffs)
	return nil
}

var weekdays = []string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"}

func readDays(list string, into *link.Calendar) error {
	for _, item := range items(list) {
		from, to, isRange := strings.Cut(item, "-")
		if !isRange {
			to = from
		}
		first := slices.Index(weekdays, from)
		last := slices.Index(weekdays, to)
		if first < 0 || last < 0 {
			return link.Invalid("--days %q is not a weekday or a range such as sat or mon-fri", item)
		}
		for day := first; day != last; day = (day + 1) % len(weekdays) {
			into.Weekdays |= 1 << day
		}
		into.Weekdays |= 1 << last
	}
	return nil
}

// The calendars that --closed can name.
const (
	target = "target"
	fed    = "fed"
)

func readClosed(list string, into *link.Calendar) error {
	for _, item := range items(list) {
		into.Target = into.Target || item == target
		into.Fed = into.Fed || item == fed
		if item == target || item == fed {
			continue
		}
		day, err := time.Parse(time.DateOnly, item)
		if err != nil {
			return link.Invalid("--closed %q must be target (the euro area's TARGET holidays), fed (the US Federal Reserve's holidays) or a date such as 2027-12-24", item)
		}
		into.Closed = append(into.Closed, payment.DayOf(store.TimeOf(day)))
	}
	slices.Sort(into.Closed)
	into.Closed = slices.Compact(into.Closed)
	return nil
}

// Flags writes a configuration as the flags that set it. The bank's key appears as its fingerprint.
func Flags(c *link.Config) string {
	var flags []string
	for _, flag := range flagsOf(c) {
		if flag.value != "" {
			flags = append(flags, fmt.Sprintf("--%s %q", flag.name, flag.value))
		}
	}
	return strings.Join(flags, " ")
}

// DroppedFlags returns the flags that before has, and that after has only at their defaults. It leaves out --host-key,
// which SFTP demands anyway.
func DroppedFlags(before, after *link.Config) (dropped []string) {
	had, has := flagsOf(before), flagsOf(after)
	defaultsBefore, defaultsAfter := defaultFlags(before.Format), defaultFlags(after.Format)
	for i, flag := range had {
		if flag.name != "host-key" && flag != has[i] && flag != defaultsBefore[i] && has[i] == defaultsAfter[i] {
			dropped = append(dropped, "--"+flag.name)
		}
	}
	return dropped
}

// defaultFlags returns the flags of a connection for which only the folders are given. The default of --silence depends on
// the format.
func defaultFlags(format string) []flag {
	values := Values{Silence: defaultSilence(format)}
	var c link.Config
	_ = values.readOptions(&c) // The defaults are valid.
	return flagsOf(&c)
}

type flag struct{ name, value string }

// flagsOf returns all flags of a configuration, always in the same order.
func flagsOf(c *link.Config) []flag {
	var cutoffs, days, closed []string
	for _, second := range c.Calendar.Cutoffs {
		cutoffs = append(cutoffs, time.Unix(second, 0).UTC().Format(time.TimeOnly))
	}
	for day, name := range weekdays {
		if c.Calendar.Weekdays&(1<<day) != 0 {
			days = append(days, name)
		}
	}
	if c.Calendar.Target {
		closed = append(closed, target)
	}
	if c.Calendar.Fed {
		closed = append(closed, fed)
	}
	for _, day := range c.Calendar.Closed {
		closed = append(closed, day.String())
	}
	upload := ""
	if c.Direct {
		upload = uploadDirect
	}
	return []flag{
		{"send", c.Send}, {"fetch", c.Fetch}, {"host-key", c.HostKey}, {"pgp", fingerprint(c.BankKey)}, {"trust", string(c.Trust)},
		{"every", durationOf(c.Every).String()}, {"silence", durationOf(c.Silence).String()}, {"cutoff", strings.Join(cutoffs, ",")},
		{"zone", c.Calendar.Zone}, {"days", strings.Join(days, ",")}, {"closed", strings.Join(closed, ",")},
		{"fetch-only", strings.Join(c.FetchOnly, ",")}, {"format", c.Format}, {"initiator-id", c.Initiator}, {"file-name", c.FileName}, {"upload", upload},
	}
}

func fingerprint(bankKey []byte) string {
	if len(bankKey) == 0 {
		return ""
	}
	key, err := pgp.ReadBankKey(bankKey)
	if err != nil {
		return err.Error()
	}
	return key.Fingerprint()
}

func durationOf(microseconds int64) time.Duration {
	return time.Duration(microseconds) * time.Microsecond
}
