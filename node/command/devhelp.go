package command

// Help describes a development node, --try, the sample company and the tour's bank.
func (*devCommand) Help() string {
	return `A development node generates its own secrets, serves plain HTTP on loopback, and simulates the bank. It never opens the books of production, or a configuration of coffer setup.

The flag --try creates what the first calls of an API need, such as a partner, a verified user and an account with test money. It works
on any development directory, and keeps the credentials in the folder secrets there. A later start prints the same ones with
a new token. If they have been revoked, it creates others.

The company of --sample has fees, holds, refunds, daily statements, weekly payouts, one returned payout and two closed months.
Only a new data directory gets the sample, because a node's time never goes back. If the load is interrupted, coffer dev refuses
the directory until you remove it. Each start prints the same API key, which is kept in the file sample.json there. The links to
the console work until the node stops. You cannot combine --sample with --tour or --nodes.

The ledger of --tour is called tour. Its account savings-bank mirrors a simulated bank, and only its accounts whose names begin
with savers: are safeguarded. To simulate a deposit, create a file in the folder tour-bank/deposits of the data directory, and name
it after the payer. Write into it the amount in euros, with a decimal point, and the account's deposit reference.`
}
