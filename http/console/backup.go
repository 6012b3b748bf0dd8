package console

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/dustin/go-humanize"

	"coffer/http/admin"
	"coffer/http/api"
)

// backupState is the backup under way, whoever has asked for it, and the last one.
func (v *Visit) backupState(jobs Jobs) (blocks []Block) {
	switch jobs.Backup.Step {
	case "copy":
		blocks = append(blocks, jobs.Backup.progress("Step 1 of 2, copying", humanize.IBytes))
	case "send":
		blocks = append(blocks, jobs.Backup.progress("Step 2 of 2, sending", humanize.IBytes))
	}
	blocks = append(blocks, v.offsite(jobs.Offsite), v.backupSchedule(jobs.Schedule))
	if jobs.BackupAt == 0 {
		return append(blocks, Paragraph("This node has not completed a backup file since it started."))
	}
	return append(blocks, Paragraph(Text("Last completed backup of this node: %v, %v.", v.When(jobs.BackupAt), byteSize(jobs.BackupBytes))))
}

func (v *Visit) backupSchedule(s BackupSchedule) Block {
	switch {
	case s.Next == 0:
		return Paragraph(Text("This node makes no scheduled backups. To schedule them, start the node with %v.", Mono("--backup-dir")))
	case s.Failed:
		return Notice{LookAt, "The scheduled backup has failed", Text("See this node’s log for the cause. Next attempt: %v.", v.When(s.Next))}
	case s.Kept == 0:
		return Paragraph("A scheduled backup is due.")
	}
	return Paragraph(Text("Scheduled backups: %v kept. Newest: %v. Next: %v.", Count(s.Kept, "verified backup", "verified backups"), v.When(s.Newest), v.When(s.Next)))
}

func backupAsk() Ask {
	return Ask{
		Open: "Download a backup…", Button: "Download the full backup", To: Path("backup"),
		Question: "The backup contains every account and payment, and the password hashes. Personal data in it stays encrypted. The download begins after the node has copied its data.",
		Fields: []Field{recordedReason, {
			Name: "recipient", Label: "Encrypt to", Hint: "Your own public key. Run “coffer backup key FILE” on your machine, and paste the line that it prints. Only that FILE opens the backup.",
		}},
	}
}

func (c *Console) downloadBackup(v *Visit) (api.Responder, error) {
	return ResponderFunc(func(w http.ResponseWriter) error {
		file := admin.NewBackupWriter(w, 0)
		err := c.sendBackup(v, w, file)
		switch {
		case err == nil:
			return file.Extend()
		case file.Begun: // the connection is cut, so that no browser takes a part for the whole
			return errors.Join(err, http.NewResponseController(w).SetWriteDeadline(time.Unix(1, 0)))
		}
		w.Header().Del("Content-Disposition")
		return errors.Join(file.Extend(), v.NotDone("No backup was made", Path("ledger"), err).Respond(v.Call, w))
	}), nil
}

func (c *Console) sendBackup(v *Visit, w http.ResponseWriter, file *admin.BackupWriter) error {
	by, err := v.requester()
	if err != nil {
		return err
	}
	// The copy before the first byte may take longer than any answer.
	if err := http.NewResponseController(w).SetWriteDeadline(time.Time{}); err != nil {
		return err
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Content-Disposition", "attachment; filename="+v.Call.Time().UTC().Format("20060102T150405Z")+".coffer")
	return c.Node.Backup(v.Request.Context(), by, file, strings.Fields(v.Request.PostFormValue("recipient")))
}
