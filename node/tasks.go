package node

import "coffer/node/task"

// tasks lists all work of the leader. A task that calls others must also be in callingTasks.
func (n *Node) tasks() []task.Task {
	all := []task.Task{task.Expiry(), task.Requests(), task.Votes(), task.Cards(), task.Erasure(), task.Approvals(), task.Assertion(), task.ChainScan(n.salts), task.Seals(), task.Days(), n.keys.RewrapDataKeys(),
		task.Files(), task.Cases(), task.Escrows(), task.Withdrawals(), task.Issuing(), task.Authorizations(), task.Sandbox(), task.Settlements(), task.Rates(n.egress), task.Alerts(n.alertsEgress(), n.alerts)}
	all = append(all, n.keys.PublishCheckpoints(), task.Indexes(n.logger), task.Lines(), task.Calendar(), task.Closings(), task.SafeguardingWith(n.raiser))
	all = append(all, task.Screening(n.screener), task.Rescreening(n.screener), task.Monitoring())
	all = append(all, n.webhooks()...)
	all = append(all, n.chains()...)
	all = append(all, n.cosignatures(), n.bankLinks())
	all = append(all, n.stripeTasks()...)
	if n.config.Mail != nil {
		all = append(all, task.Mail(n.office.Deliver))
	}
	if !n.mailIsOff() {
		all = append(all, task.News(n.newsPause()))
	}
	if n.config.Terminal != nil {
		all = append(all, n.printMails())
	}
	if n.port != nil {
		all = append(all, n.members.RecordMembers(), n.members.PromotePlanned())
	}
	if n.config.Finalize {
		all = append(all, n.members.FinalizeWhenAllCan())
	}
	return n.withinGate(all)
}
