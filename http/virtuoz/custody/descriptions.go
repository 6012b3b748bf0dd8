package custody

// requestDescription explains a request for a withdrawal in the OpenAPI document.
const requestDescription = "Amount and fee are held until the chain has confirmed the withdrawal, or it is rolled back.\n\n" +
	"`to_address` is checked now and at each signature. These destinations get `address_invalid`:\n\n" +
	"* an address of another network, or with a wrong checksum\n" +
	"* an address of your own, such as a customer's deposit address\n" +
	"* an address whose bytes are zero except for the last two, such as the zero address, Ethereum's precompiled contracts and `0x…dEaD`\n" +
	"* a well-known burn address: `1BitcoinEater…`, `0xdEad…0000`, `0xEeee…EEeE`, `0xFFfF…FFfF`, and Tron's black hole\n" +
	"* the contract of a supported token, whichever asset is sent: USDT and USDC on Ethereum, and USDT on Tron\n\n" +
	"A withdrawal that can no longer be signed keeps its money on hold until it is rolled back or expires."

// ingestDescription explains the signer's reports in the OpenAPI document.
const ingestDescription = "Reports may come again and in any order: of two that contradict each other, `observed_at` decides. A report on a withdrawal that a " +
	"restore has lost is recorded and flagged, and `withdrawal` is null then. The record is a transaction of 0 with the withdrawal's id and " +
	"`txid`, and the money is back in the customer's wallet until staff debit it. A withdrawal that the backup has as unsigned may have been " +
	"sent since, so a rollback, rejection or expiry only makes it `cancelling`.\n\n" +
	"A transfer is final when it is reported as `finalized`. Without that member, it is final after 3 confirmations on Bitcoin, 32 on " +
	"Ethereum and 20 on Tron. Send `true` for blocks up to the one that your blockchain node calls finalized, or on Tron solidified. Send " +
	"`false` for later blocks, and while you cannot get that block from the node. Leave the member out only if your node does not know the " +
	"tag.\n\n" +
	"After a restore, new addresses come from a new branch, `<account key>/<branch>/i`, with `i` from 0. Neither number is hardened. The " +
	"branch is `2 + (t mod 2147483646)`, where `t` is the time of the network's first report or new address after the restore, in " +
	"milliseconds since 1970. If a later restore and the signer have both lost a branch, search for it by trying as `t` each millisecond " +
	"after the restore that began it.\n\n" +
	"Without `address_branch` and `address_index`, Coffer recognizes only the 1,000 addresses that follow the last address in the backup, " +
	"and answers `address_invalid` for others. Coins on an address that a restore has lost are flagged and booked to suspense, never to " +
	"another customer."
