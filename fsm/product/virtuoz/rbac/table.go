package rbac

// What everybody does with what is their own. Domains decide whose an object is.
var (
	HearEvents = read("events.hear", "follow the event stream", Customer, Support, Editor, Compliance, Operator)

	UseWallet     = read("wallet.use", "see one's balances", Customer)
	ReadActivity  = read("wallet.read", "read activity and payouts", Customer, Support, Compliance, Operator)
	RequestPayout = write("payout.request", "ask for a payout", Customer).stepUp(Customer)
	SubmitKYC     = write("kyc.submit", "hand in identity documents", Customer)

	UseEscrow      = write("escrow.use", "create, list, fund, release, cancel and dispute one's contracts", Customer)
	ReadEscrow     = read("escrow.read", "read a contract, its history and evidence", Customer, Support, Compliance, Operator)
	HandleEvidence = write("evidence.handle", "add and delete evidence", Customer, Compliance)
	DecideDispute  = write("dispute.decide", "resolve or reject a dispute; parties only give in", Customer, Compliance).stepUp(Compliance)
)

// What only staff do.
var (
	ListEscrows = read("escrow.list", "list the contracts of all customers", Support, Compliance, Operator)

	ReadUsers   = read("users.read", "find and read users", Support, Compliance, Operator)
	SetStatus   = write("users.status", "suspend and resume customers", Compliance, Operator).stepUp(Compliance, Operator)
	ResetMFA    = write("users.mfa_reset", "reset the second factor of a customer", Compliance).stepUp(Compliance)
	ManageUsers = write("users.manage", "give roles, close and erase accounts, act on staff accounts", Admin).stepUp(Admin)

	ReadKYC         = read("kyc.read", "read KYC cases and their files", Compliance)
	DecideKYC       = write("kyc.decide", "decide KYC cases", Compliance)
	ReadCompliance  = read("compliance.read", "read reports and Travel Rule transfers", Compliance)
	WriteCompliance = write("compliance.write", "write reports and Travel Rule transfers", Compliance)

	ReadTransactions     = read("transactions.read", "read transactions", Compliance, Operator)
	EnterTransaction     = write("transactions.enter", "make manual entries", Operator).stepUp(Operator)
	FlagTransaction      = write("transactions.flag", "flag and hold transactions", Compliance, Operator)
	ResolveTransaction   = write("transactions.resolve", "decide pending and flagged transactions", Compliance, Operator).stepUp(Compliance, Operator)
	ReconcileTransaction = write("transactions.reconcile", "match transactions with the bank's lines", Operator)

	ExportEvents    = read("events.export", "export the events of an object", Compliance)
	ReplayEvents    = write("events.replay", "compare an object with its events", Operator)
	OperatePlatform = write("platform.operate", "raise the epoch of roles, compute paths of files", Operator)
)

// Published texts. Compliance approves the legal ones, operators the others.
var (
	ReadContent    = read("content.read", "read all versions of texts", Editor, Compliance, Operator)
	EditContent    = write("content.edit", "draft and submit help articles, mails and landing pages", Editor, Operator)
	PublishContent = write("content.publish", "approve, publish, archive and roll back help articles, mails and landing pages", Operator)
	EditLegal      = write("legal.edit", "draft and submit legal texts", Editor, Compliance)
	PublishLegal   = write("legal.publish", "approve, publish, archive and roll back legal texts", Compliance)
	AskWorkflow    = write("content.workflow", "ask which editorial steps are possible", Editor, Compliance, Operator)
	PreviewMail    = write("content.preview", "preview mails and send tests of them", Editor, Operator)
	Translate      = write("content.translate", "look translated messages up", Support, Editor, Compliance, Operator, Auditor)
)

// The helpdesk. Everybody may ask for help.
var (
	UseHelpdesk = write("tickets.use", "open, read and answer one's own tickets", Customer, Support, Editor, Compliance, Operator, Auditor)
	WorkTickets = write("tickets.work", "answer, note and link the tickets of others", Support, Compliance, Operator)
	ComputeSLA  = write("tickets.sla", "compute due dates", Support, Operator)
)

// Crypto custody. What the chains say is reported by the machine, which has no role.
var (
	AllocateAddress    = write("address.allocate", "get a deposit address", Customer, Operator)
	RequestWithdrawal  = write("withdrawal.request", "ask for a withdrawal", Customer).stepUp(Customer)
	ReadWithdrawals    = read("withdrawal.read", "read withdrawals", Customer, Support, Compliance, Operator)
	SignWithdrawal     = write("withdrawal.sign", "approve withdrawals", Compliance, Operator).stepUp(Compliance, Operator)
	RollBackWithdrawal = write("withdrawal.rollback", "take a withdrawal back", Customer, Compliance, Operator).stepUp(Compliance, Operator)
)
