package qpaynet

import (
	"fmt"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/service/notice"
	"coffer/store"
)

func (a *Area) notificationRoutes() []api.Route {
	return []api.Route{
		api.Get("/notifications", a.notifications, api.Spec{
			Summary: "List notifications, newest first", Auth: api.Bearer, Codes: []string{api.CodeInvalidCursor},
			Description: "A call examines at most 5,000 notifications, so a page may be short and still carry nextCursor.",
		}),
		api.Get("/notifications/unread-count", a.unreadCount, api.Spec{Summary: "Count unread notifications", Auth: api.Bearer}),
		api.Post("/notifications/{id}/read", a.readNotification, api.Spec{
			Summary: "Mark a notification as read", Auth: api.Bearer, Rejections: outbox.ReadNotice.Rejects, NotFound: outbox.ErrRead,
			Unknown: api.IgnoreUnknown,
		}),
		api.Post("/notifications/read-all", a.readNotifications, api.Spec{Summary: "Mark all notifications as read", Auth: api.Bearer, Unknown: api.IgnoreUnknown}),
		api.Get("/notifications/preferences", a.preferences, api.Spec{Summary: "How the caller hears of things", Auth: api.Bearer}),
		api.Patch("/notifications/preferences", a.prefer, api.Spec{
			Summary: "Choose how to hear of things", Description: "A muted kind makes neither a notification nor a mail.", Auth: api.Bearer,
			Unknown: api.IgnoreUnknown,
		}),
	}
}

type notificationView struct {
	ID    string `json:"id"`
	Kind  string `json:"kind"`
	Title string `json:"title"`
	Body  string `json:"body"`
	RefID string `json:"refId"`
	wire.AmountSum
	ReadAt    api.Time `json:"readAt" nullable:"true"`
	CreatedAt api.Time `json:"createdAt"`
}

const notificationPrefix = "ntf_"

// notificationOf shows a notice. Its id is its number, so that no index is kept for it.
func notificationOf(number uint64, n *outbox.Notice, readAt store.Time) notificationView {
	view := notificationView{
		ID: fmt.Sprintf("%s%016x", notificationPrefix, number), Kind: n.Kind, RefID: n.Ref, ReadAt: api.Time(readAt), CreatedAt: api.Time(n.At),
	}
	if n.Currency != "" {
		view.AmountSum = wire.AmountSum(wire.In(n.Currency, n.Amount))
	}
	view.Title, view.Body = notice.Text(n)
	return view
}

type notificationsRequest struct {
	wire.Page
	Unread bool `query:"unread" doc:"Only unread ones"`
}

type notificationsResponse struct {
	Notifications []notificationView `json:"notifications"`
	Next          api.Cursor         `json:"nextCursor,omitzero"`
}

// mostNotices is how many notices one call looks at.
const mostNotices = 5000

func (a *Area) notifications(c *api.Call, in notificationsRequest) (notificationsResponse, error) {
	out := notificationsResponse{Notifications: []notificationView{}}
	behind, err := in.Behind()
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		own, examined, last := outbox.InboxOf(v, user(c)), 0, uint64(0)
		for number, n := range outbox.Notices(v, own.User, behind) {
			if in.Unread && number <= own.Read {
				break // all from here on are read
			}
			if len(out.Notifications) == in.Limit || examined == mostNotices {
				out.Next = wire.CursorBehind(last)
				break
			}
			examined, last = examined+1, number
			readAt := own.ReadAt(v, number)
			if !n.MailOnly && (!in.Unread || readAt == 0) {
				out.Notifications = append(out.Notifications, notificationOf(number, &n, readAt))
			}
		}
		c.Examined(examined)
		return nil
	})
	return out, err
}

type unreadResponse struct {
	Unread int64 `json:"unread"`
}

func (a *Area) unreadCount(c *api.Call, _ api.Empty) (out unreadResponse, err error) {
	err = c.Read(func(v *store.View) error {
		out.Unread = outbox.InboxOf(v, user(c)).Unread
		return nil
	})
	return out, err
}

type notificationRequest struct {
	ID string `path:"id" validate:"id"`
}

func (a *Area) readNotification(c *api.Call, in notificationRequest) (okResponse, error) {
	digits, _ := strings.CutPrefix(in.ID, notificationPrefix)
	number, err := strconv.ParseUint(digits, 16, 64)
	if err != nil {
		return okResponse{}, outbox.ErrRead // an id of something else
	}
	_, err = outbox.ReadNotice.Submit(c, a.Proposer, outbox.Reading{Number: number})
	return okResponse{OK: true}, err
}

type allReadResponse struct {
	OK      bool  `json:"ok"`
	Updated int64 `json:"updated"`
}

func (a *Area) readNotifications(c *api.Call, _ api.Empty) (allReadResponse, error) {
	done, err := outbox.ReadNotices.Submit(c, a.Proposer, fsm.Nothing{})
	return allReadResponse{OK: true, Updated: done.Count}, err
}
