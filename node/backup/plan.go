package backup

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"filippo.io/age"

	"coffer/node/envelope"
)

// Plan says when a node makes backups by itself, and which it keeps.
type Plan struct {
	Dir        string        `name:"backup-dir" env:"COFFER_BACKUP_DIR" placeholder:"DIR" help:"Existing directory for scheduled backups. Without it, no backups are scheduled. This directory and the data directory each need free space of twice the size of state.db, on top of four times --disk-reserve."`
	Every      time.Duration `name:"backup-every" env:"COFFER_BACKUP_EVERY" default:"24h" help:"Interval between scheduled backups, and between the base backups in the offsite store, counted from midnight UTC. It must divide 24h evenly."`
	Keep       int           `name:"backup-keep" env:"COFFER_BACKUP_KEEP" default:"7" help:"How many of the newest scheduled backups to keep. Older ones are deleted only once the current interval has a verified backup."`
	Weeks      int           `name:"backup-weeks" env:"COFFER_BACKUP_WEEKS" default:"4" help:"Also keep the first backup of each week, for this many weeks."`
	Months     int           `name:"backup-months" env:"COFFER_BACKUP_MONTHS" default:"3" help:"Also keep the first backup of each month, for this many months."`
	Recipients []string      `name:"backup-recipient" env:"COFFER_BACKUP_RECIPIENT" placeholder:"KEY" help:"Public key, as printed by coffer backup key, to which the backups of this node are encrypted instead of under the data key."`
}

// Check refuses a plan that cannot be carried out.
func (p Plan) Check() error {
	if p.Dir == "" {
		return nil
	}
	_, _, err := p.keys()
	return errors.Join(err, p.CheckSchedule())
}

// CheckSchedule checks what scheduled backups share with the bases of an offsite store.
func (p Plan) CheckSchedule() (err error) {
	switch {
	case p.Every < time.Minute:
		err = fmt.Errorf("--backup-every %v is below the minimum of 1m", p.Every)
	case p.Every > 24*time.Hour:
		err = fmt.Errorf("--backup-every %v is above the maximum of 24h", p.Every)
	case 24*time.Hour%p.Every != 0:
		err = fmt.Errorf("--backup-every %v does not divide 24h evenly; use an interval such as 30m, 6h or 24h", p.Every)
	}
	if p.Keep < 1 || min(p.Weeks, p.Months) < 0 || max(p.Keep, p.Weeks, p.Months) > 1000 {
		err = errors.Join(err, errors.New("--backup-keep must be between 1 and 1000, and --backup-weeks and --backup-months between 0 and 1000"))
	}
	return err
}

// keys adds a key for one file to the recipients. With it the node verifies what it has
// encrypted; it is stored nowhere.
func (p Plan) keys() (recipients, secrets []string, err error) {
	if len(p.Recipients) == 0 {
		return nil, nil, nil
	}
	if err := envelope.CheckEncryptionAllowed(); err != nil {
		return nil, nil, err
	}
	given, err := age.ParseRecipients(strings.NewReader(strings.Join(p.Recipients, "\n")))
	if err == nil {
		_, err = age.Encrypt(io.Discard, given...)
	}
	if err != nil { // it may quote a secret key given by mistake
		return nil, nil, errors.New("--backup-recipient must be a public key in age format, as printed by coffer backup key; if you give several keys, all must be of the same type")
	}
	generate := envelope.GenerateKey
	if _, classic := given[0].(*age.X25519Recipient); classic {
		generate = generateClassicKey
	}
	secret, recipient, err := generate()
	return append(slices.Clone(p.Recipients), recipient), []string{secret}, err
}

func generateClassicKey() (secret, recipient string, err error) {
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return "", "", fmt.Errorf("generate a backup key: %w", err)
	}
	return key.String(), key.Recipient().String(), nil
}

// Expired picks what the rule does not keep of backups, oldest first. Only weeks and
// months with a backup count, so that no outage and no jump of a clock expires them all.
func (p Plan) Expired(made []time.Time) []time.Time {
	weekly := slices.CompactFunc(slices.Clone(made), sameWeek)
	monthly := slices.CompactFunc(slices.Clone(made), sameMonth)
	kept := slices.Concat(lastTimes(made, p.Keep), lastTimes(weekly, p.Weeks), lastTimes(monthly, p.Months))
	return slices.DeleteFunc(slices.Clone(made), func(at time.Time) bool { return slices.ContainsFunc(kept, at.Equal) })
}

func lastTimes(times []time.Time, count int) []time.Time { return times[max(0, len(times)-count):] }

func sameWeek(a, b time.Time) bool {
	const week = 7 * 24 * time.Hour // the zero time is a Monday
	return a.Truncate(week).Equal(b.Truncate(week))
}

func sameMonth(a, b time.Time) bool { return a.Year() == b.Year() && a.Month() == b.Month() }
