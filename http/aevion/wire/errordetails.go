package wire

// errorDetails describes, for the OpenAPI document, the members that only some errors have.
type errorDetails struct {
	Cause             string   `json:"cause,omitzero" doc:"credit_recalled if funds are short because money is withheld for a recall"`
	Allowed           []string `json:"allowed,omitzero" doc:"The values or parameters that would be accepted"`
	Required          any      `json:"required,omitzero" either:"string integer" doc:"The scope that the key lacks, or the amount that is needed"`
	Granted           string   `json:"granted,omitzero" doc:"The scopes of the key, with spaces between them"`
	CurrentStatus     string   `json:"currentStatus,omitzero" doc:"The status that forbids the change"`
	Max               int64    `json:"max,omitzero" doc:"The limit that is reached"`
	Version           int64    `json:"version,omitzero" doc:"With upgrade_not_finalized"`
	RetryAfterSeconds int64    `json:"retryAfterSeconds,omitzero"`
	Index             int64    `json:"index,omitzero" doc:"Of the item at fault, from 0"`
	MaxBytes          int64    `json:"maxBytes,omitzero"`
	MaxDriftSeconds   int64    `json:"maxDriftSeconds,omitzero"`
	Missing           string   `json:"missing,omitzero" doc:"With rail_unavailable: what the operator has not set"`
	NextAvailableAt   string   `json:"nextAvailableAt,omitzero" doc:"With streak_cooldown"`
	OwnerID           string   `json:"ownerId,omitzero" doc:"With iin_already_verified"`
	Provider          string   `json:"provider,omitzero" doc:"With tx_type_not_refundable"`
	WalletID          string   `json:"walletId,omitzero" doc:"With wallet_exists"`
	KYCStatus         string   `json:"kycStatus,omitzero" doc:"With kyc_required"`
	Status            string   `json:"status,omitzero"`

	ID          string `json:"id,omitzero" doc:"Of the declined charge"`
	MaskID      string `json:"maskId,omitzero" doc:"Of the declined charge"`
	AmountCents int64  `json:"amountCents,omitzero" doc:"Of the declined charge"`
	RiskScore   int64  `json:"riskScore,omitzero" doc:"Of the declined charge"`

	Currency         string `json:"currency,omitzero"`
	CampaignCurrency string `json:"campaignCurrency,omitzero" doc:"With currency_mismatch"`
	ChargeCurrency   string `json:"chargeCurrency,omitzero" doc:"With currency_mismatch"`
	FromCurrency     string `json:"fromCurrency,omitzero" doc:"With currency_mismatch"`
	ToCurrency       string `json:"toCurrency,omitzero" doc:"With currency_mismatch"`
	WalletCurrency   string `json:"walletCurrency,omitzero" doc:"With currency_mismatch"`

	BalanceKzt         int64 `json:"balanceKzt,omitzero"`
	BalanceCents       int64 `json:"balanceCents,omitzero"`
	RequiredKzt        int64 `json:"requiredKzt,omitzero"`
	RequiredCents      int64 `json:"requiredCents,omitzero"`
	CapKzt             int64 `json:"capKzt,omitzero"`
	MaxKzt             int64 `json:"maxKzt,omitzero"`
	MonthlyOutgoingKzt int64 `json:"monthlyOutgoingKzt,omitzero"`
	ThresholdKzt       int64 `json:"thresholdKzt,omitzero"`
	UsedKzt            int64 `json:"usedKzt,omitzero"`
}
