package bankfile

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"

	"coffer/fsm/payment"
)

// After a restore, a sent file must tell its tenant and its batch number without the books. As a rule, the reference code
// of a NACHA file names the tenant, and the discretionary data has the number. If the bank prescribes the discretionary
// data, the eight characters of the reference code have to do both jobs. They then hold the number plus an offset that
// depends on the tenant. With the offset of another tenant, about 656 of 657 files yield a number that no batch can have.
// Sender.Fits refuses the rest.
const (
	referenceLength = 8
	referenceBase   = 36
	referenceCodes  = 2_821_109_907_456 // referenceBase to the power of referenceLength
	// maxReferencedBatch is reached in the year 2106, because a restore continues the numbers from the seconds since 1970.
	maxReferencedBatch = 1<<32 - 1
)

// referenceCode returns the last field of the batch's file header.
func (b *Batch) referenceCode() string {
	if b.ACH.Profile.Discretionary == "" {
		return payment.MessagePrefix(b.Tenant)
	}
	value := (b.Number + referenceOffset(b.Tenant, &b.ACH)) % referenceCodes
	code := strings.ToUpper(strconv.FormatUint(value, referenceBase))
	return strings.Repeat("0", referenceLength-len(code)) + code
}

// batchInReference returns the batch number in a reference code. It reports false if the code holds none of this tenant.
func batchInReference(tenant string, file *payment.ACHFile, code string) (number uint64, isBatch bool) {
	value, err := strconv.ParseUint(code, referenceBase, 64)
	if err != nil || len(code) != referenceLength {
		return 0, false
	}
	number = (value + referenceCodes - referenceOffset(tenant, file)) % referenceCodes
	return number, number >= 1 && number <= maxReferencedBatch
}

// referenceOffset differs from file to file, so that no two tenants have offsets that are always close to each other. It
// uses only what the file header states.
func referenceOffset(tenant string, file *payment.ACHFile) uint64 {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %s %d", payment.MessagePrefix(tenant), file.Created.Std().Format("0601021504"), file.OfDay))
	return binary.BigEndian.Uint64(sum[:]) % referenceCodes
}
