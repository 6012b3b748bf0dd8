package pgp

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"coffer/http/service/bank/banklink/linktest"
)

// parties has the keys of a bank and of its customer in gpg, and as the link reads them.
type parties struct {
	*linktest.GPG
	keys
}

func newParties(t *testing.T, kind string) parties {
	t.Parallel()
	g := linktest.NewGPG(t)
	g.Generate("bank@example.org", kind)
	g.Generate("shop@example.org", kind)
	own, err := ReadOwnKey(g.Private("shop@"))
	check(t, err)
	bank, err := ReadBankKey(g.Public("bank@"))
	check(t, err)
	return parties{g, keys{own, bank}}
}

// file is the statement as gpg writes it with these arguments.
func (p parties) file(arguments string) []byte {
	return p.Must([]byte(statement), strings.Fields(arguments)...)
}

var signedForms = []string{
	"-u bank@ -r shop@ --sign --encrypt",
	"-u bank@ -r shop@ --sign --encrypt --armor",
	"-u bank@ -R bank@ -R shop@ --sign --encrypt --compress-algo bzip2",
	"-u bank@ --sign --compress-algo none",
	"-u bank@ -u shop@ --sign",
	"-u bank@ --sign --armor",
	"-u bank@ --clear-sign",
}

func TestGPGAndTheLinkReadEachOther(t *testing.T) {
	t.Parallel()
	for name, kind := range map[string]string{"RSA": linktest.RSA, "Ed25519": linktest.Ed25519} {
		t.Run(name, func(t *testing.T) {
			p := newParties(t, kind)
			sealed, err := Seal([]byte(statement), p.own, p.bank)
			check(t, err)
			content, err := p.Open(sealed, "shop@example.org")
			if err != nil || string(content) != statement {
				t.Errorf("gpg reads %q, %v", content, err)
			}
			for _, form := range signedForms {
				file := p.file(form)
				p.wantStatement(t, file, true)
				keys{own: p.own}.wantStatement(t, file, false)
			}
			p.wantStatement(t, p.file("-r shop@ --encrypt"), false)
			p.wantStatement(t, p.file("--store --compress-algo none"), false)
			fromWindows := byteOrderMark + strings.ReplaceAll("\n"+string(p.file(signedForms[1])), "\n", "\r\n")
			p.wantStatement(t, []byte(fromWindows), true)
		})
	}
}

func TestBadFilesOfGPGAreRefusedWithTheirCause(t *testing.T) {
	p := newParties(t, linktest.Ed25519)
	p.Generate("stranger@example.org", linktest.Ed25519)
	for arguments, cause := range map[string]string{
		"-u stranger@ -r shop@ --sign --encrypt":               "not by the bank's key",
		"-u stranger@ --clear-sign":                            "not by the bank's key",
		"-u shop@ -r shop@ --sign --encrypt":                   "not by the bank's key",
		"-u bank@ -r stranger@ --sign --encrypt":               "cannot be decrypted",
		"-u bank@ --sign --digest-algo SHA1":                   "weak hash",
		"-u bank@ --sign --faked-system-time 20990101T000000!": "in the future",
		"-u bank@ --detach-sign":                               "damaged",
		"--passphrase secret --symmetric":                      "cannot be decrypted",
	} {
		p.wantRefusal(t, p.file(arguments), cause)
	}
	keys{}.wantRefusal(t, p.file(signedForms[0]), "cannot be decrypted")
	for _, form := range []string{"-u bank@ --clear-sign", "-u bank@ --sign --compress-algo none"} {
		p.wantRefusal(t, bytes.Replace(p.file(form), []byte("10.00"), []byte("99.00"), 1), "does not match")
	}
	for _, form := range signedForms {
		file := p.file(form)
		for size := 16; size < len(file)-40; size += 7 {
			p.wantRefusal(t, file[:size], "")
		}
	}
	for _, form := range []string{signedForms[0], signedForms[1], "-u bank@ --sign --compress-algo none", "-u bank@ --clear-sign"} {
		p.wantRefusal(t, slices.Repeat(p.file(form), 2), "")
	}
	bomb := p.Must(make([]byte, 8*limit), strings.Fields(signedForms[0])...)
	p.wantRefusal(t, bomb, "too large")
}

func TestAnExpiredKeyNeitherSignsNorEncrypts(t *testing.T) {
	p := newParties(t, linktest.Ed25519)
	const then = "--faked-system-time=20200101T000000!"
	p.Generate("old@example.org", linktest.Ed25519+"Expire-Date: 1y\n", then)
	bank, err := ReadBankKey(p.Public("old@"))
	check(t, err)
	own, err := ReadOwnKey(p.Private("old@"))
	check(t, err)
	keys{bank: bank}.wantRefusal(t, p.file(then+" -u old@ --sign"), "has expired")
	wantError(t, errorOf(Seal(nil, p.own, bank)), "the bank's key has expired")
	wantError(t, errorOf(Seal(nil, own, p.bank)), "own OpenPGP key has expired")
	wantError(t, errorOf(Seal(nil, nil, p.bank)), "COFFER_LINK_PGP_KEY")
}

func TestKeysOfGPGAreReadOrRefusedWithTheirCause(t *testing.T) {
	p := newParties(t, linktest.Ed25519)
	binary, err := ReadBankKey(p.Must(nil, "--export", "bank@"))
	check(t, err)
	listed := p.Must(nil, "--with-colons", "--list-keys", "bank@")
	if !bytes.Contains(listed, []byte("fpr:::::::::"+binary.Fingerprint()+":")) {
		t.Errorf("the fingerprint is %s, and gpg lists:\n%s", binary.Fingerprint(), listed)
	}
	wantError(t, errorOf(ReadBankKey(p.Private("bank@"))), "is a private key")
	wantError(t, errorOf(ReadBankKey(p.Public("example.org"))), "not several")
	wantError(t, errorOf(ReadBankKey(append(p.Public("bank@"), p.Public("shop@")...))), "not several")
	wantError(t, errorOf(ReadBankKey([]byte(statement))), "not an OpenPGP key")
	wantError(t, errorOf(ReadBankKey(make([]byte, MaxKeyBytes+1))), "256 KiB")
	wantError(t, errorOf(ReadOwnKey(p.Public("shop@"))), "is a public key")
	p.Must(nil, "--passphrase", "secret", "--quick-generate-key", "locked@example.org", "ed25519")
	wantError(t, errorOf(ReadOwnKey(p.Must(nil, "--passphrase", "secret", "--export-secret-keys", "locked@"))), "has a passphrase")
}
