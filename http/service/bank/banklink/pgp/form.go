package pgp

import (
	"bytes"
	"slices"
)

const (
	armorStart       = "-----BEGIN PGP "
	clearSignedStart = armorStart + "SIGNED MESSAGE-----"
	byteOrderMark    = "\xef\xbb\xbf"
	headBytes        = 4096 // are enough to tell the form of a file
)

// withoutPadding drops what editors and gateways put before armor.
func withoutPadding(head []byte) []byte {
	return bytes.TrimLeft(bytes.TrimPrefix(head, []byte(byteOrderMark)), " \t\r\n")
}

// firstPackets are the tags of the packets that can begin a message, each with the values
// that the first byte of its body can have (RFC 9580, section 5).
var firstPackets = map[byte][]byte{
	1:  {3, 6},          // a session key for a public key
	2:  {3, 4, 5, 6},    // a signature
	3:  {4, 5, 6},       // a session key for a passphrase
	4:  {3, 6},          // a one-pass signature
	8:  {0, 1, 2, 3},    // compressed data
	10: {'P'},           // a marker
	11: {'b', 't', 'u'}, // literal data
}

// isBinary reports whether a file begins with a packet. The tag alone does not show that, because a text
// that begins with an accented letter has one too.
func isBinary(head []byte) bool {
	if len(head) < 7 || head[0]&0x80 == 0 {
		return false
	}
	tag, lengthBytes := packetHeader(head)
	return slices.Contains(firstPackets[tag], head[1+lengthBytes])
}

func packetHeader(head []byte) (tag byte, lengthBytes int) {
	isLegacy := head[0]&0x40 == 0
	tag = head[0] & 0x3f
	switch {
	case isLegacy:
		return tag >> 2, []int{1, 2, 4, 0}[tag&3]
	case head[1] == 255:
		return tag, 5
	case head[1] >= 192 && head[1] < 224:
		return tag, 2
	}
	return tag, 1
}
