package folder

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/crypto/ssh"
)

const (
	maxAddressBytes = 1000
	maxNameBytes    = 255
)

// location is a parsed address. That of a directory on this machine has only a path.
type location struct {
	path    string
	server  string // host:port
	user    string
	hostKey ssh.PublicKey
}

var errAddress = errors.New("the address of the bank's folder must be file:///path or sftp://user@host[:port]/path")

// Check says what is wrong with an address, without reaching it. Only SFTP needs the host key.
// The error never repeats the address, which might hold a password.
func Check(address, hostKey string) error {
	_, err := parse(address, hostKey)
	return err
}

func parse(address, hostKey string) (location, error) {
	if len(address) > maxAddressBytes {
		return location{}, fmt.Errorf("the address of the bank's folder is longer than the limit of %d bytes", maxAddressBytes)
	}
	u, err := url.Parse(address)
	if err != nil || !path.IsAbs(u.Path) || strings.ContainsAny(address, "?#") {
		return location{}, errAddress
	}
	if !isPrintable(u.User.Username() + u.Host + u.Path) {
		return location{}, errors.New("the address of the bank's folder has a character that cannot be printed")
	}
	if u.Scheme == "sftp" {
		return parseSFTP(u, hostKey)
	}
	if u.Scheme != "file" || u.Host != "" || u.User != nil {
		return location{}, errAddress
	}
	if filepath.VolumeName(u.Path[1:]) != "" { // Windows writes file:///C:/path.
		u.Path = u.Path[1:]
	}
	return location{path: path.Clean(u.Path)}, nil
}

func parseSFTP(u *url.URL, hostKey string) (location, error) {
	_, hasPassword := u.User.Password()
	if hasPassword {
		return location{}, errors.New("the address of the bank's folder must have no password, because the bank connection signs in with an SSH key (COFFER_LINK_SSH_KEY)")
	}
	if u.User.Username() == "" || u.Hostname() == "" {
		return location{}, errAddress
	}
	port := cmp.Or(u.Port(), "22")
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil || number == 0 {
		return location{}, errors.New("the port in the sftp:// address must be from 1 to 65535")
	}
	key, err := parseHostKey(hostKey)
	if err != nil {
		return location{}, err
	}
	return location{path: path.Clean(u.Path), server: net.JoinHostPort(u.Hostname(), port), user: u.User.Username(), hostKey: key}, nil
}

func parseHostKey(line string) (ssh.PublicKey, error) {
	line = strings.TrimSpace(line)
	if line == "" {
		return nil, errors.New("SFTP needs the host key of the bank's server (--host-key)")
	}
	key, _, _, _, err := ssh.ParseAuthorizedKey([]byte(line))
	if err != nil || strings.Contains(line, "\n") {
		return nil, errors.New("the host key of the bank's server (--host-key) must be one public key, such as 'ssh-ed25519 AAAA...'")
	}
	return key, nil
}

// isPlain reports whether a name stays inside its folder. Banks name their files in any encoding.
func isPlain(name string) bool {
	staysInside := name != "." && filepath.IsLocal(name) && !strings.ContainsAny(name, "/\\\x00")
	return staysInside && len(name) <= maxNameBytes
}

func isPrintable(text string) bool {
	return utf8.ValidString(text) && !strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsGraphic(r) })
}
