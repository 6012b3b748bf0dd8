package upgrade

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/settings"
	"coffer/http/api/personal"
	"coffer/store"
)

// ErrFieldKey is returned for KYC data that 8e3049b has encrypted under a key that was not given.
var ErrFieldKey = errors.New("release 8e3049b has encrypted KYC data: set QPAYNET_ENCRYPTION_KEY to the value that it had under that release")

// submission makes a case of a user's KYC data. Deleted users are treated as if they had
// left under this program: who was verified is retained for auditors, the others are erased.
func (c *converter) submission(old *oldKYC) error {
	u, _ := identity.Get(c.batch, identity.AEVION, old.User)
	if u.DeletedAt != 0 {
		if old.Status != kyc.Verified {
			return nil
		}
		retained := identity.DataKey{User: u.ID, LockedAt: u.DeletedAt, DestroyAt: u.DeletedAt.Add(settings.Retention.Of(c.batch))}
		if _, err := c.draw(retained); err != nil {
			return err
		}
	}
	if err := c.decrypt(old); err != nil {
		return err
	}
	key, err := c.keyOf(old.User)
	if err != nil {
		return err
	}
	k := kyc.Case{
		ID: newCaseID(), Tenant: identity.AEVION, Platform: identity.AEVION, User: old.User, Status: old.Status,
		FullName: key.Seal(old.FullName), Number: key.Seal(old.IIN), Address: key.Seal(old.Address), Reason: key.Seal(old.Reason),
		CreatedAt: old.SubmittedAt, SubmittedAt: old.SubmittedAt, VerifiedAt: old.VerifiedAt, RejectedAt: old.RejectedAt,
	}
	for _, d := range old.Documents {
		k.Documents = append(k.Documents, kyc.Document{Type: key.Seal(d.Type), Reference: key.Seal(d.Reference)})
	}
	if u.DeletedAt == 0 {
		if k.Person, err = c.person(old); err != nil {
			return err
		}
	}
	if err := put(c, "kyc.cases", k); err != nil {
		return err
	}
	return put(c, "kyc.standings", kycStatus{User: k.User, Tenant: k.Tenant, Case: k.ID, Status: k.Status})
}

// person is the hash by which a case names its person. 8e3049b has verified one number for
// any number of users: they all stay verified, and the first holds the number.
func (c *converter) person(old *oldKYC) (string, error) {
	hash, err := c.personal.Hash(c.ctx, personal.Number, old.IIN)
	if err != nil || old.Status != kyc.Verified {
		return hash, err
	}
	if c.persons[hash] {
		c.warn("user %s stays verified, although another verified user has the same IIN (national identification number)", old.User)
		return "", nil
	}
	c.persons[strings.Clone(hash)] = true
	return hash, nil
}

func newCaseID() store.ID {
	var random [16]byte
	// crypto/rand never fails: the runtime stops the program instead.
	_, _ = rand.Read(random[:])
	return store.ID("inq_" + hex.EncodeToString(random[:]))
}

// decrypt brings the fields of a submission into clear, in place.
func (c *converter) decrypt(old *oldKYC) (err error) {
	if c.Trial {
		return nil
	}
	open := func(name string, field *string) {
		if err == nil {
			*field, err = decryptField(c.FieldKey, *field, "identity.kyc/"+string(old.User)+"/"+name)
		}
	}
	open("fullName", &old.FullName)
	open("iin", &old.IIN)
	open("address", &old.Address)
	for i := range old.Documents {
		open("document", &old.Documents[i].Reference)
	}
	return err
}

// decryptField reads a field of 8e3049b: "enc:v1:" and the base64 of nonce, tag and
// ciphertext under AES-256-GCM, bound to its place. The key is 64 hexadecimal digits, or
// a passphrase whose SHA-256 counts. A field without that mark was stored in clear.
func decryptField(key, stored, place string) (string, error) {
	const nonceLength, tagLength = 12, 16
	encoded, marked := strings.CutPrefix(stored, "enc:v1:")
	if !marked {
		return stored, nil
	}
	if key == "" {
		return "", fmt.Errorf("%w; the variable is not set", ErrFieldKey)
	}
	packed, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil || len(packed) < nonceLength+tagLength {
		return "", fmt.Errorf("%s is not a valid encrypted field", place)
	}
	bits, err := hex.DecodeString(key)
	if err != nil || len(bits) != sha256.Size {
		sum := sha256.Sum256([]byte(key))
		bits = sum[:]
	}
	block, err := aes.NewCipher(bits)
	if err != nil {
		return "", err
	}
	aead, err := cipher.NewGCM(block)
	if err != nil {
		return "", err
	}
	nonce, tag, text := packed[:nonceLength], packed[nonceLength:nonceLength+tagLength], packed[nonceLength+tagLength:]
	opened, err := aead.Open(nil, nonce, slices.Concat(text, tag), []byte(place))
	if err != nil {
		return "", fmt.Errorf("%w; the current value does not decrypt %s", ErrFieldKey, place)
	}
	return string(opened), nil
}
