package modules_test

// Each command is in one of these four lists, which say what it does with the money of somebody whom screening stops.

// happenedOutside are the commands that book it all the same, and why. The case notes the entry.
var happenedOutside = map[string]string{
	"clearing.clear":          "the card's network has paid the merchant",
	"clearing.decide_dispute": "the network has decided against a credit that was given for the time being",
	"custody.attend_due":      "the sandbox plays the chain for what was signed",
	"custody.ingest":          "a chain has carried what was signed, or has lost a deposit",
	"hotwallet.observe":       "a chain has carried what was signed",
	"payment.clear_line":      "the bank has debited the account",
	"payment.credit":          "a statement has the debit or the recall",
	"payment.import":          "the bank has paid",
	"payment.record_lines":    "a statement has the debit or the recall",
	"payment.take_back":       "the provider has taken the money back",
}

// staysHere are those that only lower what is available, and why.
var staysHere = map[string]string{
	"funds.flag": "staff put money on hold, and none leaves",
}

// obeysStops lists, by domain, those that take money, but not theirs.
var obeysStops = map[string]string{
	"book":       "adjust_hold approve_payout book_line capture_hold import_step order_payout place_hold post post_batch reverse undo_line",
	"card":       "charge refund",
	"clearing":   "authorize",
	"custody":    "request sign",
	"donation":   "donate open_pool refund",
	"escrow":     "fund release resolve",
	"exchange":   "execute",
	"funds":      "enter reconcile request_payout resolve",
	"hotwallet":  "sign",
	"identity":   "grant_role",
	"link":       "make_batch",
	"member":     "change_status",
	"payment":    "approve_payout book_by_hand export order_payout pay_unclaimed play_sandbox request_payout settle_payout",
	"settlement": "deposit reverse",
	"transfer":   "decide_entry send",
	"treasury":   "decide pay",
	"unclaimed":  "give_back pay",
	"wallet":     "charge issue_refunds pay_request refund_charge transfer transfer_many withdraw",
}

// takesNothing lists, by domain, those that take nobody's money.
var takesNothing = map[string]string{
	"access":   "claim_account grant replace_key revoke",
	"account":  "close_days open update",
	"approval": "approve approve_danger ask_for expire prepare_alone reject reject_danger renew withdraw",
	"archive":  "add_file keep permit release",
	"book": "allow_key annotate_account annotate_transaction ask_screening begin_import bind cancel_payout change_account close_period create define_currency " +
		"define_currency_in give_reference hash_balances issue_key open_account put_party reject_payout release_hold remove_virtual_account " +
		"retire_bank_account revoke_key set_virtual_account unbind",
	"card":       "dismiss_report issue renew report revoke",
	"checkpoint": "begin_origin cosign publish rotate_keys",
	"clearing":   "decide expire open_dispute refund reverse set_controls set_limit set_security",
	"clerk":      "do end_import", // The commands that do runs have their own lines.
	"client":     "change_app claim_nonce create_app create_credential delete_credential found_app log_in refresh replace_credential reset_app use_key_pair",
	"compliance": "add_report decide_kyc export_report save_transfer submit_kyc view_kyc",
	"content":    "move roll_back save send_trial",
	"custody":    "allocate roll_back",
	"donation":   "approve_campaign close_campaign disburse pause_pool reject_campaign resume_pool start_campaign",
	"escrow":     "add_evidence cancel create delete_evidence expire open_dispute reject_dispute",
	"exchange":   "record_rates",
	"file":       "add_chunk begin_upload sweep",
	"funds":      "enter_own",
	"governance": "close decide open propose vote",
	"holder":     "decide delete hand_in register state_address state_personal update view_file",
	"hotwallet":  "expire note pin rewind",
	"identity": "add_partner allow_key allow_key_use replace_own_key apply change_status confirm_factor create_key create_tenant delete_account destroy_data_keys enrol " +
		"invite issue_partner_key judge_user offer_factor offer_reset open_account prove_address record_failure redeem_otp register remove_factor rename " +
		"replace_password request_letter request_otp reset_by_otp reset_factor resume_user revoke_key revoke_others revoke_partner_key " +
		"revoke_role revoke_session rewrap_data_keys set_password start_session start_verified suspend_partner suspend_user " +
		"use_key_version verify_email",
	"issuing": "activate apply_conversion attend_due block change_account close decide_conversion decline_report enrol file_report issue " +
		"make_link produce renew replace resume reveal reveal_batch review_report set_pin toggle_freeze track_delivery " +
		"track_manufacturing use_link",
	"kyc":    "add_documents decide decide_submission expire open submit",
	"ledger": "append_external expire_hold index_lines record_scan set_calendar",
	"link": "recheck accept begin_sending begin_upload cancel_upload confirm dismiss finish_sending halt record_attempt record_backlog record_import record_silence resend retry_upload run set " +
		"note_copy start stop write_out",
	"member": "appoint confirm_email disable_factor end_session end_sessions enrol_factor finish_login log_in refresh register remove_factor " +
		"reset_password show_code",
	"webhook": "hand_over record remove resend",
	"outbox": "add_endpoint change_endpoint change_subscription dispatch dispatch_postponed forget mail_news prefer read_notice read_notices " +
		"record_attempts record_mails remove_endpoint resend resend_letter revoke_subscription set_target subscribe test",
	"payment": "allow_file supply_address book_provider close_refund confirm end_unmatched expire_checkouts fail_left_out give_reference leave_out open_checkout " +
		"record_verdicts reject_payout reopen_line resume_exports decide_revived enter_reference settle_sandbox set_ach record_ach_answers attach_returns " +
		"requeue_batch note_rewrite",
	"platform":   "raise_epoch reload_policy reload_texts",
	"reputation": "claim_streak close_days ingest",
	"risk":       "install remove",
	"screening":  "add_chunk decide file_report record_alerts record_checks set_rules switch",
	"seal":       "close_period erase_openings rotate_salt",
	"settings":   "record_configuration update",
	"sso":        "sign_in sign_out",
	"system": "admit announce assert begin_epoch begin_ledger begin_term create_token disarm_alarm fill_indexes finalize_upgrade found " +
		"add_members let_demote revoke_token end_plan let_vote plan_members raise_alarm record_action remove_member restate_alarm",
	"ticket":   "comment create link note",
	"transfer": "add_contact fund_sandbox remove_contact report_entry",
	"treasury": "cancel configure create provision rotate speed_up sweep",
	"wallet":   "cancel_request close create_key deposit expire_request freeze open open_account request unfreeze update",
}
