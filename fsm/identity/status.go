package identity

import (
	"fmt"
	"iter"

	"coffer/fsm"
	"coffer/store"
)

// Status is how an enrolled user stands.
type Status string

// A user is pending until Activate, then active or suspended. A ban is for ever.
const (
	UserPending   Status = "pending"
	UserActive    Status = "active"
	UserSuspended Status = "suspended"
	UserBanned    Status = "banned"
)

// StatusChanged tells other domains in the same batch how an enrolled user stands now.
var StatusChanged = fsm.NewHook[User]("identity.status_changed")

// statusCount counts the enrolled users of a tenant in one status.
type statusCount struct {
	Tenant string `cbor:"1,keyasint"`
	Status Status `cbor:"2,keyasint"`
	Users  int64  `cbor:"3,keyasint"`
}

type statusKey = store.Pair[store.Text, store.Text]

func statusOf(tenant string, s Status) statusKey {
	return store.PairOf(store.Text(tenant), store.Text(s))
}

var (
	statusCounts  = store.NewTable("identity.status_counts", func(c *statusCount) statusKey { return statusOf(c.Tenant, c.Status) })
	usersByStatus = store.AddIndex(users, "status", func(u *User) (store.Pair[statusKey, store.Newest], bool) {
		return store.PairOf(statusOf(u.Tenant, u.Status), store.Newest(u.CreatedAt)), u.enrolled()
	})
)

// UsersIn returns a page of a tenant's users in a status, newest first, and counts them
// all. Without a status it is of everybody.
func UsersIn(r store.Reader, tenant string, s Status, skip, limit int) (page []User, total int64) {
	all, _ := censuses.Get(r, store.Text(tenant))
	rows, total := Users(r, tenant, nil), all.Active
	if s != "" {
		some, _ := statusCounts.Get(r, statusOf(tenant, s))
		rows, total = usersByStatus.Scan(r, statusOf(tenant, s), nil), some.Users
	}
	for _, u := range rows {
		if len(page) == limit || int64(skip) >= total {
			break
		}
		if skip--; skip < 0 {
			page = append(page, u)
		}
	}
	return page, total
}

func countStatus(ctx *fsm.Context, u *User, delta int64) {
	c, _ := statusCounts.Get(ctx, statusOf(u.Tenant, u.Status))
	statusCounts.Put(ctx, statusCount{Tenant: u.Tenant, Status: u.Status, Users: c.Users + delta})
}

// follows is the status that suspension and activation lead to.
func (u *User) follows() Status {
	switch {
	case !u.enrolled() || u.Status == UserBanned:
		return u.Status
	case u.SuspendedAt != 0:
		return UserSuspended
	case u.ActivatedAt != 0:
		return UserActive
	}
	return UserPending
}

// save stores a user in a status, and tells of a new one.
func (u *User) save(ctx *fsm.Context, s Status) error {
	if s == u.Status {
		users.Put(ctx, *u)
		return nil
	}
	countStatus(ctx, u, -1)
	u.Status, u.UpdatedAt = s, ctx.Now
	countStatus(ctx, u, 1)
	users.Put(ctx, *u)
	return StatusChanged.Fire(ctx, *u)
}

// Activate notes that an enrolled user has been identified. It lifts no suspension and
// no ban, and means nothing for other users.
func Activate(ctx *fsm.Context, tenant string, user store.ID) error {
	u, ok := Active(ctx, tenant, user)
	if !ok || !u.enrolled() || u.ActivatedAt != 0 {
		return nil
	}
	u.ActivatedAt = ctx.Now
	return u.save(ctx, u.follows())
}

// Deactivate undoes Activate for a user whose identity is withdrawn: the user is pending again.
func Deactivate(ctx *fsm.Context, tenant string, user store.ID) error {
	u, ok := Active(ctx, tenant, user)
	if !ok || u.ActivatedAt == 0 {
		return nil
	}
	u.ActivatedAt = 0
	return u.save(ctx, u.follows())
}

// StatusChange is the input of ChangeStatus.
type StatusChange struct {
	User   store.ID `cbor:"1,keyasint"`
	Status Status   `cbor:"2,keyasint"`
	Reason string   `cbor:"3,keyasint"` // encrypted
}

// ErrStatusChange answers a status that cannot follow the present one, which it names.
var ErrStatusChange = fsm.Reject(fsm.Conflict, "status_change_not_possible")

// ChangeStatus suspends, reinstates or bans an enrolled user, by order of an operator. It
// is no way around identification.
var ChangeStatus = fsm.Command[StatusChange, User]{
	Name: "identity.change_status/1", Rejects: fsm.Rejections{ErrNoUser, ErrStatusChange},
	Words: fsm.Words{Act: "set the status of {user:User} to {words:Status}", Group: "customers"},
}

func changeStatus(ctx *fsm.Context, c StatusChange) (User, error) {
	u, _ := users.Get(ctx, c.User)
	switch {
	case !u.enrolled() || !Operates(ctx, ctx.Actor, u.Tenant):
		return User{}, ErrNoUser
	case c.Status == u.Status:
		return u, nil
	case c.Status == UserBanned:
		if err := u.save(ctx, UserBanned); err != nil {
			return User{}, err
		}
	case c.Status == UserPending || u.Status == UserPending || u.Status == UserBanned:
		return User{}, ErrStatusChange.With(fsm.Text("status", string(u.Status)))
	}
	Audit(ctx, MoneyTrail, u.ID, "user_"+string(c.Status), fsm.Text("reason", c.Reason))
	now, err := SetSuspended(ctx, u, c.Status != UserActive)
	return now.User, err
}

func statusesCounted(v *store.View) error {
	counted := map[statusKey]int64{}
	for _, u := range usersByStatus.Scan(v, store.All{}, nil) {
		if u.Status != u.follows() || u.Status == UserBanned && u.SuspendedAt == 0 {
			return fmt.Errorf("user %s is %s, activated at %d, suspended at %d", u.ID, u.Status, u.ActivatedAt, u.SuspendedAt)
		}
		counted[statusOf(u.Tenant, u.Status)]++
	}
	for _, c := range statusCounts.Scan(v, store.All{}, nil) {
		if have := counted[statusOf(c.Tenant, c.Status)]; have != c.Users {
			return fmt.Errorf("%+v are counted, %d are there", c, have)
		}
		delete(counted, statusOf(c.Tenant, c.Status))
	}
	if len(counted) > 0 {
		return fmt.Errorf("nobody counts the users of %d statuses", len(counted))
	}
	return nil
}

// PendingUsers iterates over a tenant's enrolled users who are not identified, or no longer are.
func PendingUsers(r store.Reader, tenant string) iter.Seq2[store.Cursor, User] {
	return usersByStatus.Scan(r, statusOf(tenant, UserPending), nil)
}
