package bankfile

import "cmp"

// routedInstruction is the PmtInf of a batch by the rules of its route. Its payouts are of one kind,
// so the first stands for all in the charges and the characters.
func (b *Batch) routedInstruction(version string) instruction {
	r := b.Payouts[0].routeFrom(b.Debtor)
	order := b.instruction(version, r.sepa)
	order.Debtor = party{Name: r.name(b.Debtor.Name)}
	if !r.sepa {
		order.ChargeBearer = r.chargeBearer()
	}
	if b.Payouts[0].isACH(r) && !b.legacyOmitsACHLevel() {
		order.Level = given(nonUrgent)
	}
	onlyBIC := r.sepa && !isSwiss(r.from)
	order.DebtorAgent = *cmp.Or(r.holderBank(b.Debtor.Number, b.Debtor.BIC).in(version, onlyBIC), &agent{Other: given(notProvided)})
	for _, p := range b.Payouts {
		// Of the payouts in a SEPA file, only those that leave the EEA bring the holder's address.
		order.Debtor.Address = cmp.Or(order.Debtor.Address, p.routeFrom(b.Debtor).address(b.Debtor.Address))
		order.Transfers = append(order.Transfers, b.routedPainTransfer(p, version))
	}
	return order
}

// routedPainTransfer leaves out what SEPA and the Swiss schema have no element for.
func (b *Batch) routedPainTransfer(p Payout, version string) painTransfer {
	p.To = p.To.Electronic()
	r, t := p.routeFrom(b.Debtor), p.routedTransfer(b.Debtor)
	if r.sepa || isSwiss(r.from) {
		t.Creditor.Organisation = nil
		t.Creditor.Person = nil
		t.CreditorAccount.Type = nil
		t.Purpose = nil
	}
	out := painTransfer{
		EndToEnd: t.EndToEnd, Amount: t.Amount, Payer: p.ultimateDebtor(r), CreditorAgent: t.CreditorAgent.in(version, r.sepa),
		Creditor: t.Creditor, CreditorAccount: t.CreditorAccount, Purpose: t.Purpose, Remittance: remittanceOf(r.spell(p.To.Note)),
	}
	if isQRIBAN(p.To.Number) {
		reference, _ := readQRReference(p.To.Note) // Choose has checked it
		out.Remittance = &remittance{OwnType: given("QRR"), Reference: &reference}
	}
	return out
}
