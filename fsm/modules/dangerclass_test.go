package modules_test

// danger is what a command of the command line, or a scope, can do.
type danger string

const (
	credits  danger = "credit money"
	releases danger = "let money leave"
	weakens  danger = "weaken a check"
)

// guarded is a dangerous command of the command line.
type guarded struct {
	can   danger
	waits string // the command of the state machine that waits for a second operator
}

// Each command of the command line is in one of these three lists.

// takesTwo are those that one operator cannot carry out under dual control, whenever they have their danger.
var takesTwo = map[string]guarded{
	"alarm disarm":             {weakens, "system.disarm_alarm"},
	"archive move":             {weakens, "archive.permit"},
	"audit begin-origin":       {weakens, "checkpoint.begin_origin"},
	"audit erase":              {weakens, "seal.erase_openings"},
	"audit rotate-keys":        {weakens, "checkpoint.rotate_keys"},
	"audit rotate-salt":        {weakens, "seal.rotate_salt"},
	"cluster add":              {weakens, "system.add_members"},
	"cluster demote":           {weakens, "system.let_demote"},
	"token create":             {weakens, "system.create_token"},
	"cluster promote":          {weakens, "system.let_vote"},
	"cluster remove":           {weakens, "system.remove_member"},
	"ledger create":            {credits, "book.create"},
	"ledger import":            {credits, "book.begin_import"},
	"ledger key create":        {credits, "book.issue_key"},
	"payment ach":              {releases, "payment.set_ach"},
	"payment address":          {releases, "payment.supply_address"},
	"payment approve":          {releases, "book.approve_payout"},
	"payment bind":             {releases, "book.bind"},
	"payment dismiss":          {releases, "payment.end_unmatched"},
	"payment import":           {credits, "payment.allow_file"},
	"payment link accept":      {credits, "link.accept"},
	"payment link dismiss":     {weakens, "link.dismiss"},
	"payment link resend":      {releases, "link.resend"},
	"payment link set":         {credits, "link.set"},
	"payment link start":       {releases, "link.start"},
	"payment approve-restored": {releases, "payment.decide_revived"},
	"payment reference":        {credits, "payment.enter_reference"},
	"payment reopen":           {credits, "payment.reopen_line"},
	"payment requeue":          {releases, "payment.requeue_batch"},
	"payment resume":           {releases, "payment.resume_exports"},
	"payment retire":           {releases, "book.retire_bank_account"},
	"payment unbind":           {releases, "book.unbind"},
	"risk install":             {weakens, "risk.install"},
	"risk remove":              {weakens, "risk.remove"},
	"screening case decide":    {releases, "screening.decide"},
	"screening import":         {weakens, "screening.switch"},
	"screening rules set":      {weakens, "screening.set_rules"},
	"settings reset":           {weakens, "settings.update"},
	"settings set":             {weakens, "settings.update"},
	"user grant":               {releases, "identity.grant_role"},
	"user invite":              {releases, "identity.invite"},
	"user reset-mfa":           {weakens, "identity.reset_factor"},
	"user reset-password":      {releases, "identity.offer_reset"},
	"user resume":              {releases, "identity.resume_user"},
	"user verify":              {credits, "identity.verify_email"},
}

// onFiles are those that change the files of a node and not the cluster, so that no approval can hold them back.
// The manual says how to keep them from one person.
var onFiles = []string{
	"backup restore", "backup follow", "cert authority drop", "cert authority trust", "cert authority use", "dev", "init", "join", "keys destroy", "recover", "repair", "serve",
}

// takesOne lists, by the reason why one operator is enough, those that have no danger.
var takesOne = map[string][]string{
	"it only reads": {
		"alarm list", "approval list", "approval show", "archive list", "audit export", "audit list", "audit policy", "backup create", "backup inspect", "backup key",
		"backup salvage", "backup status", "backup verify", "books balance-sheet", "books income-statement", "books journal", "books periods", "books proof",
		"books safeguarding", "books statement", "books trial-balance", "check", "cluster members", "cluster status", "config check", "keys list",
		"client", "ledger export", "ledger key list", "ledger list", "ledger webhook list", "payment accounts", "payment left-out", "payment link show", "payment link status", "payment statements", "payment waiting", "report", "roles",
		"risk export", "risk score", "risk status", "risk train",
		"screening backtest", "screening case list", "screening case show", "screening check", "screening customers", "screening files", "screening proof",
		"screening status", "completion", "settings get", "settings list", "status", "token list", "user list", "user show", "verify balance", "verify consistency", "verify node",
		"verify receipt", "verify screening", "verify snapshot", "version", "witness request", "witness status",
	},
	"it only forbids, seals or ends something": {
		"approval reject", "approval withdraw", "audit seal", "books close", "ledger key revoke", "payment link stop", "token revoke", "user revoke", "user suspend",
		"ledger webhook remove",
	},
	"it sends only what one operator may read, and moves no money": {"ledger webhook hand-over"},

	"it sends only what was approved, and checks its stops": {"payment export", "payment link run"},
	"it gives a customer back money that cannot have left":  {"payment fail", "payment reject"},
	"it records a fact that moves no money":                 {"ledger currency", "screening case filed", "witness accept"},
	"it is the second operator's own, or raises an alarm":   {"approval alone", "approval approve", "approval renew"},
	"it keeps the cluster running, and changes no rule": {
		"backup init", "cert renew", "cluster finalize-upgrade", "cluster transfer", "compact", "keys rotate", "upgrade",
	},
	"it makes a key that counts only once it is put in use": {"audit make-keys", "cert authority new", "keys add", "keys save", "keys wrap", "setup"},
	"it is a client, with the rights of any other": {
		"bench", "smoke", "watch", "witness checkpoint", "witness cosign", "witness follow", "witness init", "witness serve",
	},
}

// scopeDangers has each scope of a ledger's key. A key with a dangerous one takes two operators.
var scopeDangers = map[string]danger{"read": "", "close": "", "write": credits, "bank": credits, "payout": releases, "screening": weakens}

// harmlessSettings are those that one operator may change under dual control.
const harmlessSettings = `AEVION_COMPAT AEVION_RATE_CSV AEVION_RATE_EVENTS AEVION_RATE_MONEY AEVION_RATE_PUBLIC AEVION_RATE_READ AEVION_RATE_WRITE
	COFFER_CHAIN_POLL COFFER_CHAIN_STUCK_AFTER COFFER_HOST_MYPAYVERSE COFFER_HOST_VIRTUOZ COFFER_SEAL_EVERY
	COFFER_STRICT_REQUESTS COFFER_SURFACES COFFER_TIMEZONE CORS_ALLOWED_ORIGINS MYPAYVERSE_RATE_LIMIT_PER_MIN MYPAYVERSE_SYNC_WAIT
	QASH_HOLDER_ADDRESS QASH_RATE_LIMIT_PER_MIN QCHAINGOV_VOTING_DAYS QMASKCARD_OFF_HOURS QPAYNET_CURRENCIES QPAYNET_HIDE_COUNTERPARTY_BALANCE
	QPAYNET_HOLDER_ADDRESS QPAYNET_RATE_TIERS QPAYNET_WEBHOOK_RETRY VAULTSPAY_BINS VAULTSPAY_HOLDER_ADDRESS VAULTSPAY_MAX_CARDS_PER_USER
	VAULTSPAY_RATE_LIMIT_NO_TOKEN VAULTSPAY_RATE_LIMIT_RPM VAULTSPAY_TIMEZONE VIRTUOZ_DOCS_ENABLED VIRTUOZ_HOLDER_ADDRESS VIRTUOZ_OPENING_BALANCE
	VIRTUOZ_RATE_MONEY VIRTUOZ_RATE_READ VIRTUOZ_RATE_WRITE VIRTUOZ_SUSPENSE ZTIDE_PUBLIC_SCORES ZTIDE_RANKS
	VIRTUOZ_FILING_DAYS VIRTUOZ_VASP`
