package bankfile

// A batch gives the same file for ever, because the bank may have had it. So the functions of this file ask for the version at
// which the batch was made, and never for the one in force.

// legacyOmitsReferences reports whether the batch's CSV has no column for the payouts' references, and its pacs.008 may cut them.
// That is so for a batch from before version 2.
func (b *Batch) legacyOmitsReferences() bool { return b.Version < 2 }

// legacySettlesOnDayOfExport reports whether the batch's pacs.008 has the day of the export, even if that is no business day.
// That is so for a batch from before version 2.
func (b *Batch) legacySettlesOnDayOfExport() bool { return b.Version < 2 }

// legacyIgnoresRoutes reports whether the batch's files have one layout, wherever a payout goes. That is so for a batch from
// before version 3, and for an Unaddressed one, which could be made before version 7.
func (b *Batch) legacyIgnoresRoutes() bool { return b.Version < 3 || b.Unaddressed }

// legacyOmitsACHLevel reports whether the batch's pain.001 lacks the service level that tells ACH from a wire. That is so for a
// batch from before version 5.
func (b *Batch) legacyOmitsACHLevel() bool { return b.Version < 5 }

// legacyNumbersOffsetsLast reports whether the offsets of a balanced NACHA file have the trace numbers after those of all its
// payouts. That is so for a batch from before version 6.
func (b *Batch) legacyNumbersOffsetsLast() bool { return b.Version < 6 }

// legacyKeepsSeparators reports whether the addenda of the batch's NACHA file may have the separators of ANSI X12. That is so for
// a batch from before version 7.
func (b *Batch) legacyKeepsSeparators() bool { return b.Version < 7 }

// legacyInstruction is the PmtInf of a batch for which legacyIgnoresRoutes holds.
func (b *Batch) legacyInstruction(version string) instruction {
	sepa := b.Payouts[0].isSEPA(b.Debtor)
	order := b.instruction(version, sepa)
	for _, p := range b.Payouts {
		t := p.painTransfer(version, sepa)
		t.Payer = p.ultimateDebtor(p.routeFrom(b.Debtor))
		order.Transfers = append(order.Transfers, t)
	}
	return order
}
