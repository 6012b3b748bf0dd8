import { FintechClient } from "coffer-aevion";

const client = new FintechClient({ baseUrl: process.env.URL });
const user = client.withToken(process.env.TOKEN); // The token comes from client.auth.login.

// 1. Ask each module whether it is up.
for (const name of ["qpaynet", "qmaskcard", "veilnetxLedger", "ztide", "qchaingov", "qgood"]) {
  console.log(name, (await client[name].health()).status);
}
// 2. List the charity campaigns.
console.log("campaigns", (await client.qgood.listCampaigns()).total);
// 3. Read the head of the hash chain.
console.log("height", (await user.veilnetxLedger.chainHead()).height);
// 4. See who has the best reputation. A private ledger, as in production, shows that only to staff.
try {
  console.log("leaders", (await user.ztide.leaderboard(10)).leaderboard.length);
} catch (error) {
  if (error.code !== "ledger_private") throw error;
  console.log("leaders are private");
}
// 5. List the open votes.
console.log("proposals", (await client.qchaingov.listProposals({ status: "active" })).total);
// 6. Count your own virtual cards.
console.log("masks", (await user.qmaskcard.stats()).total_masks);
