package folder

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"
)

// keyExchanges returns all that the library holds to be sound, which is more than it offers by default.
// The last one, with SHA-1, stays because released links may depend on it.
func keyExchanges() []string {
	return append(ssh.SupportedAlgorithms().KeyExchanges, ssh.InsecureKeyExchangeDH14SHA1)
}

// algorithmsOf makes a server with several keys show the pinned one.
func algorithmsOf(key ssh.PublicKey) []string {
	if key.Type() == ssh.KeyAlgoRSA {
		return []string{ssh.KeyAlgoRSASHA512, ssh.KeyAlgoRSASHA256}
	}
	return []string{key.Type()}
}

// explainMismatch says why client and server have no algorithm in common. It returns ErrHostKey
// only if the server has no key of the pinned kind.
func explainMismatch(mismatch *ssh.AlgorithmNegotiationError, pinned ssh.PublicKey) error {
	if mismatch.What != "host key" {
		offered := strings.Join(mismatch.RequestedAlgorithms, ",")
		return fmt.Errorf("the bank's SFTP server offers no %s that Coffer supports, only %.300q: ask the bank to enable a current algorithm", mismatch.What, offered)
	}
	signsWithSHA1 := pinned.Type() == ssh.KeyAlgoRSA && slices.Contains(mismatch.RequestedAlgorithms, ssh.KeyAlgoRSA)
	if signsWithSHA1 {
		return errors.New("the RSA host key of the bank's SFTP server signs only with SHA-1 (ssh-rsa): ask the bank for rsa-sha2-256, or for another kind of host key")
	}
	return fmt.Errorf("%w: the server offers no key of the type %v. Ask the bank for its current host key", ErrHostKey, algorithmsOf(pinned))
}
