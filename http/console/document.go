package console

// DocumentEnd is the form field in which whoever verifies an identity enters the expiry date of the identity document.
var DocumentEnd = Field{
	Name: "documentExpiresOn", Label: "Last day of the document", Hint: "The verification ends after that day. Leave it empty if the document has no end.",
	Type: "date", Optional: true,
}
