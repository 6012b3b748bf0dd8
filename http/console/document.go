package console

// DocumentEnd is the form field in which whoever verifies an identity enters the expiry date of the identity document.
var DocumentEnd = Field{
	Name: "documentExpiresOn", Label: "Expiry date of the document", Hint: "The identity verification expires after this day. Leave it empty if the document does not expire.",
	Type: "date", Optional: true,
}
