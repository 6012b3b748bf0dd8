// Package simulate lets a year pass at a bank, to find the faults where features meet. A real node runs in
// production mode on the test clock, and is used only through its public routes and operators' commands.
//
// A year is a story: a list of steps that follows from a seed alone. A step names what it acts on by a
// customer's name or by a position, such as the third newest payout, and does nothing if there is none. So
// any part of a story is a story too, and one that fails shrinks by leaving steps out.
//
// The judge uses the simulated bank's records and those of records_test.go, which share no code with the
// product.
//
// # Running it
//
// make test-system runs six weeks of the first seed, one week of the busy firm, a month of the firm that changes a bank, and
// ten days of the measurement. make simulate takes these variables:
//
//	SEED, COUNT  the first seed, and how many years run; both default to 1
//	DAYS         the length of a year; default 365
//	US           1 opens only the ledger and VirtuOZ, both at a bank in the US, and gives every year restores
//	BUSY         1 plays the years of the busy firm
//	BANKS        1 plays the years of the firm that changes a bank
//	HABITS       1 measures how many lines need a person; DAYS is then 60, and US=1 leaves Europe out
//	SHRINK       seconds for shrinking a story that fails; default 300
//	WAIT         seconds after which the node's own work counts as stuck; default 60
//	STORY        a file with a story, which is played instead of any seed
//	KEEP         a new directory for the files of that story, or of each year that fails; its events.log says what
//	             banks and staff have done
//
// A year has about 1,200 steps. Most years take half a minute to a minute of processor time, and a few take five. A year
// also waits for the node, so two or three runs for each core use a machine best.
//
// A node asks the kernel which operator has connected. So only a root process without a login, as in a container, can be two
// people. For any other user, the steps of dual control, screening and refused files do nothing, and the run says so.
//
// # What happens
//
// Each seed opens about half of the six APIs, each with four customers. MyPayVerse has a blockchain in memory. Each other API
// has an account at a simulated bank, whose files an operator or a bank connection carries. Half of the years begin with
// the data of an earlier release. Only that of 0.6 is served for a while before the upgrade is finalized.
//
//   - Customers deposit, pay, hold, borrow, fund escrow, order payouts and cancel them. They use, block and renew cards,
//     dispute payments, leave, and have their data erased. Some of the ledger's payouts name a person or a business as their
//     payer. A bank that replaces trace numbers gets no WEB credits.
//   - The bank writes camt or MT940, gives notices, and reorders, repeats and corrects files. It debits sums, cuts ids, loses
//     batches, and rejects and returns payouts, also after accepting them. It questions names, states a return under two dates,
//     takes charges, and recalls credits in full or in part. It rejects with MS03, and debits and credits a rejected payout before
//     or after its report. Half of the banks state each banking day and no other, and the story then skips their days of rest.
//   - A third of the ledgers and of the VirtuOZ sites have their bank in the US. That bank reads NACHA files with code of its
//     own, and refuses a repeated trace number or modifier. It writes BAI2, returns and notifications of change, and may replace
//     trace numbers, drop ids or sum returns. It gives no notices and corrects no statement.
//   - The seed gives such a bank its habits for the whole year. It may prescribe the headers, and send files of rejects. It debits
//     each payout, batch, file or day, gross or net of returns, at once or on the effective day. Its type codes and texts differ
//     too, and other companies debit the account under the code 451.
//   - A bank refuses a whole file, by mail or with a reject for each entry. Two operators requeue its payouts, at once or with
//     their next work on the queue. They import a CSV of outcomes if the file may have been sent twice.
//   - The blockchain replaces blocks, and its RPC node goes away.
//   - A sanctions list names customers and payees, and officers decide the cases. Operators suspend customers.
//   - Staff work off the queue as the manual says, in the console or with a key, and sometimes credit the wrong customer. They
//     enter outcomes ahead of the statement, and book lines without looking.
//   - A single person or a weak key tries to make money, and customers reach for recalled money.
//   - Months are closed, exported as tables and archived. The data key and the HMAC key rotate. The archive and the offsite
//     store go away, and the node crashes.
//   - The receiver of the ledger's webhook is down for weeks, refuses one type of event, or fails after it has stored an event.
//   - The site is restored from a file or from the offsite store, and staff follow docs/operate/disaster-recovery.md. Batches may
//     leave before staff have cancelled their payouts again.
//
// Each seed leaves some features out, and makes others more frequent. A run ends with the pairs of features that have met on one
// payout, credit, payment, card or hold.
//
// A year has one node, so the leader never changes: make faults covers that. A year has no instant payouts, no Stripe, no crypto
// custody at VirtuOZ and no webhooks of the payment APIs.
//
// # What must hold
//
//  1. The bank pays each payout at most once, and never one that was given back. No customer pays for one twice, or gets it
//     back twice.
//  2. Each deposit reaches the customer whom its payer meant, once, or it is visibly unmatched.
//  3. Nothing leaves for a customer, a payee or a card that is stopped. Recalled money does not leave.
//  4. No single operator, and no key beyond its scope, moves money.
//  5. Bank and books agree, or an alarm is up. Once the outside is calm and staff have followed the manual, nothing is stuck and
//     every alarm has ended. No payout is settled before its debit, and safeguarding has the bank's balance on a day of rest.
//  6. Closed months never change, and proofs give the balances of the closing. Erased text is gone from the state, the archive
//     and the export, and the export verifies. The exported tables of every ledger add up to its trial balance.
//  7. When the bank is wound up, every balance leaves once, or names the case that holds it.
//  8. Each consumer of the feed agrees with the ledger, or has been told why not.
//
// A response that the manual does not foresee fails a year too. The sixth rule uses the auditor's own commands. It leaves out
// Raft's log and the archive's superseded files, in which erased text stays for a while.
//
// # The busy firm
//
// The usual years have a few lines a day, so they cannot meet a limit of volume. A busy year has only the ledger, with 200 lines
// on each working day, in four statements or in one BAI2 file. Its four customers pay five round amounts, with the same texts. The
// application posts some payments before their statement, and their payers quote the invoice, the deposit reference or nothing.
//
// The treasurers accept a ticked match without a look. Otherwise they ask the payer, choose a suggested transaction of that
// customer, and book the line if there is none. A few of the usual steps come between the days, but no restore, crash, offsite
// store, rotation of keys, screening or corrected statement.
//
// # The firm that changes a bank
//
// With BANKS=1, a year has only the ledger, and the bank accounts main and second at two banks in Europe. Each bank has its own
// habits, and half of them have a bank connection. In half of the years, one account holds the firm's own money. The step at
// chooses the bank at which the usual steps happen, so each bank's files come at their own pace.
//
// In the middle of the year, operators bind the account third, make it the default, move the money of main or second over, and
// retire that account. They try the retirement too early too. The old bank then writes a statement only for late bookings.
//
//   - Customers pay in at every bank, with the same deposit reference or to a virtual account number. Some payers give a number
//     and a reference that disagree. The program orders payouts with and without bankAccount.
//   - The firm moves money between its accounts, which takes up to three days. The program posts half of these transfers
//     beforehand. The statements name the other account, quote the program's reference, do both, or do neither.
//   - At least one restore goes back across a stage of the change, and others come at any time. Operators bind again what was lost,
//     resume with the files of all banks, and retire the old account again. The program posts its transfers again, with their dates.
//     It orders its lost payouts before the binding, before the resumption, or before or after the statements. It then names the
//     same bank account, none, or the default.
//
// The first rule counts the payments of all banks together, and the fifth holds for each bank account. These rules are added:
//
//   - A payout leaves from the bank account that it names or from the default, and never from a retired one. A retirement is refused
//     exactly if the account is the default or has a payout under way. No account exports between a restore and its resumption.
//   - Each transfer is booked once. One that the statements describe needs no person, unless its amount leaves a doubt. Neither does
//     a deposit that names its customer.
//   - Safeguarding has no shortfall while the banks hold enough for customers, and never counts on more than they hold. To measure
//     that, the program owes a large prize for a moment. The judge allows for debits that the books cannot know yet, and counts an
//     overdrawn account as empty. It allows a shortfall while a line waits for staff whose transfer no statement describes.
//
// The run ends with counts of what has happened, such as lost payouts that were ordered again under another default. These years have
// one currency, no bank in the US, no data of an earlier release and no wind-up, and the archive never goes away.
//
// # The measurement
//
// With HABITS=1, each seed deals all habits out to seven firms in the US and eight in Europe. Their banks make no mistake. Customers
// pay five round amounts, and some firms send files of one sum every day. About half of the firms have dual control. Odd seeds use
// the ledger API, and even seeds the others. Staff approve payouts and ask the bank about a payout in doubt, but clear no line.
//
// A line needs a person if it waits at the end, or has waited for five days, after which payout_overdue calls one. The run prints
// for each habit how many lines for deposits, payouts and returns need a person. It fails unless there are none, apart from those
// of one ambiguous kind: a sum that has neither the id of its file nor a type code of ACH, and so could be any other debit.
//
// Each firm's first file has a sum of its own. If the very first files are equal and one follows on each day, a debit may be that of
// today's file, or that of tomorrow's at a bank that debits at once and has lost the first. A person then has to match the first debit.
//
// # The consumers
//
// Three consumers rebuild the accounts and holds of the ledger, each from one source alone. The step consume lets one of them
// catch up, and compares its copy with /accounts and /holds. A consumer may be behind only while the story keeps its receiver
// broken or the archive away.
//
//   - The consumer of webhooks drops the events that ledger.restored calls lost. While it is behind, the webhook must show
//     queued events, a retry and a last error. While it refuses one type of event, the others must still arrive.
//   - The consumer of /events gets history_diverged after a restore, and goes back to lastEventId.
//   - The consumer of Parquet tables begins a new directory after a restore, because the export refuses the old one.
//
// The last two learn from archive_unavailable that they are behind. At the end of the year and of the wind-up, all three copies
// must be right. The first two must then also have exactly the events that the ledger lists.
//
// # The wind-up
//
// Once a year has been judged, the bank ends its business. The seed draws a fate for each customer, as in
// "wind-up qash bob is-banned with-a-payout". A story winds up only the APIs that such a step names.
//
//  1. AEVION gets a partly disbursed campaign with a matching pool, and a virtual card's charge that lacks a wallet. VirtuOZ
//     gets a funded contract. At VaultsPay, a holder who leaves empties the account first, and then gets a refund.
//  2. Customers leave, or are banned, blocked or suspended, and some of Qash's partners are suspended. Some customers have a
//     pending payout, a freeze, a card hold or a screening case.
//  3. Two clerks do what the console's queue of unclaimed money offers. A ledger's accounts, MyPayVerse's tokens and the own
//     account of VaultsPay's app leave by ordinary payouts.
//  4. Each bank pays its files and returns one payout, which must be paid again.
//  5. The cases end, staff split the contract, and the other partners are suspended. The rest is paid out.
//
// After the fourth step and the fifth, the judge reads the trial balances, so it notices money that the queue lacks. Each
// liability must be zero, a debt, or exactly the amount of a case that the story has made. The console must then name a freeze, a
// hold or screening for that account. The bank must have paid all else that was owed, and only an open screening case may raise an
// alarm. In the end each person's payouts match the records, and coffer verify passes.
//
// The wind-up leaves out balances that an earlier release has left, USDC at Qash, and suspended apps at VaultsPay.
//
// # When a year fails
//
// The run prints the seed, the step, the rule and the shrunk story. A seed always gives the same steps, though not the same timing
// of the node's own work. A case may open one step sooner or later, so a failure may need several tries to come again.
//
// In a story, shop is the ledger of the ledger API, and the other APIs have their own names. A number is an amount in minor
// units, some days, or a position that counts back from the newest object. A story with an unknown step gets a list of all steps
// and their arguments. Save a story in testdata to make it a test. If staff did what the manual says and were wrong, correct the
// manual and the staff's code together.
//
// # What it catches
//
// To measure that, we took one fix at a time out of the product, and ran seeds from 1 on until one failed for that reason. Seeds
// that lack the steps to reach the fix were left out. A seed's story changes with each new kind of step, so these numbers show
// only how rare a fault is.
//
//	without this fix                                                                 first seed that fails
//	A party on sanctions hold cannot draw its loan.                                  1
//	A payout that the bank never debits raises an alarm.                             1
//	One operator cannot import a bank file under dual control.                       2
//	A charge with a payout's id is not taken for a second payment.                   2
//	A key with the scope bank books no more than its line.                           4
//	A release by an officer covers only its own subject.                             5
//	A statement is imported without the archive, whatever id a payer has chosen.     13
//	A bank connection screens a batch again before it sends it.                      21
//	A block or a report stops every issue of a card's number.                        37
//	Safeguarding pairs a payout with its own line, not with a dismissed repeat.      46
//
// No seed noticed that safeguarding must pair a closed sum with payouts that a CSV of outcomes has settled, because the simulated
// staff split such a sum instead. The stories in testdata do not change. Among them are a payout that is charged or refunded
// twice, recalled money that is spent, a rejection after an acceptance, and a payout that a restore revives.
//
// # Adding a step
//
// Add a row to operations_test.go, and a method of world, of tenant or of one API. A new row changes the story of every seed, but
// none in testdata.
//
//   - The method must do nothing if its object does not exist, so that stories can shrink.
//   - List the refusals that the manual foresees. Any other ends the story.
//   - Put what the node acknowledges into acknowledged, which a restore takes back.
//   - Wrap a request in request if its sender would repeat it after a restore.
//
// These are the main files, without their ending _test.go:
//
//	operations                            every kind of step, with its feature, weight and arguments
//	tenant                                what each API must be able to do; each has a file, and the ledger API's is shop
//	usbank                                what differs at a bank in the US
//	habits                                the habits that a bank keeps, and their judges
//	measure, plainfirm                    the measurement, and the stories of its firms
//	busy*                                 the busy firm
//	banks*, cover                         the firm that changes a bank, and the judge of its safeguarding
//	owntransfers, virtualaccounts         its transfers between own accounts, and its virtual account numbers
//	lateapproval                          approvers who take days, while applications and the bank go on
//	refusals, payers                      files that the bank refuses, and payouts on behalf of somebody
//	staff, clerk*                         the manual's remedies for alarms and unmatched lines
//	records, judge, history               what is known outside the node, and the rules
//	consumers, receiver, polling, tables  the judge of the consumers, and the three consumers
//	windup*                               the wind-up, with its fates, payouts and judge
package simulate
