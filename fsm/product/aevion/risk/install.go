package risk

import (
	"strconv"

	"coffer/fsm"
	"coffer/store"
)

// Installed is a model in force.
type Installed struct {
	Model Model      `cbor:"1,keyasint"`
	At    store.Time `cbor:"2,keyasint"`
}

// judge returns nil if no model is installed.
func (i *Installed) judge(in *Inputs) *Verdict {
	if i == nil {
		return nil
	}
	return new(i.Model.Judge(in))
}

func (i *Installed) is(id string) bool { return i != nil && i.Model.ID == id }

// Models are those of one currency. Each may be nil.
type Models struct {
	Currency string     `cbor:"1,keyasint"`
	Deciding *Installed `cbor:"2,keyasint,omitempty"`
	Shadow   *Installed `cbor:"3,keyasint,omitempty"` // Its scores are recorded, and decide nothing.
}

var installed = store.NewTable("risk.models", func(m *Models) store.Text { return store.Text(m.Currency) }).Since(Since)

// ModelsOf returns the models of a currency.
func ModelsOf(r store.Reader, currency string) Models {
	m, _ := installed.Get(r, store.Text(currency))
	m.Currency = currency
	return m
}

// AllModels returns the models of every currency that has one, in the order of the currencies.
func AllModels(r store.Reader) (all []Models) {
	for _, m := range installed.Scan(r, store.All{}, nil) {
		all = append(all, m)
	}
	return all
}

// Rejections of models.
var (
	ErrBadModel = fsm.Reject(fsm.Invalid, "risk_model_invalid")
	ErrDecides  = fsm.Reject(fsm.Conflict, "risk_model_decides")
	ErrNoModel  = fsm.Reject(fsm.NotFound, "risk_model_not_found")
)

// Installation is the input of Install.
type Installation struct {
	Model  Model `cbor:"1,keyasint"`
	Shadow bool  `cbor:"2,keyasint,omitempty"`
}

// Install lets a model score the charges of its currency, in place of the one that had its role. A shadow model that
// is installed to decide stops being the shadow. It takes two operators under dual control.
var Install = fsm.Command[Installation, fsm.Nothing]{
	Name: "risk.install/1", Since: Since, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrBadModel, ErrDecides},
	Words: fsm.Words{
		RequestTitle: "New risk model",
		Act:          "let the risk model {Model.ID} decide on card charges in {Model.Currency}",
		Group:        "settings",
		Variant:      fsm.VariantOf(func(in Installation) string { return strconv.FormatBool(in.Shadow) }),
		Variants: map[string]fsm.Words{
			"true": {Act: "try the risk model {Model.ID} on card charges in {Model.Currency}, without effect"},
		},
	},
}

func install(ctx *fsm.Context, in Installation) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	err := in.Model.Check()
	if err != nil {
		return fsm.Nothing{}, ErrBadModel.With(fsm.Text("reason", err.Error()))
	}
	models := ModelsOf(ctx, in.Model.Currency)
	decides := models.Deciding.is(in.Model.ID)
	isShadow := models.Shadow.is(in.Model.ID)
	switch {
	case decides && in.Shadow:
		return fsm.Nothing{}, ErrDecides
	case decides, isShadow && in.Shadow:
		return fsm.Nothing{}, nil
	}
	err = Install.Agreed(ctx, in)
	if err != nil {
		return fsm.Nothing{}, err
	}
	role := &models.Deciding
	if in.Shadow {
		role = &models.Shadow
	}
	if isShadow {
		models.Shadow = nil
	}
	*role = &Installed{Model: in.Model, At: ctx.Now}
	installed.Put(ctx, models)
	return fsm.Nothing{}, nil
}

// Removal is the input of Remove.
type Removal struct {
	Currency   string `cbor:"1,keyasint,omitempty"` // empty for all
	OnlyShadow bool   `cbor:"2,keyasint,omitempty"`
}

// Remove takes models away, so that the fixed rules decide again. It takes two operators under dual control, unless
// none of them decides.
var Remove = fsm.Command[Removal, fsm.Nothing]{
	Name: "risk.remove/1", Since: Since, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoModel},
	Words: fsm.Words{
		RequestTitle: "Removal of risk models",
		Act:          "remove risk models",
		Group:        "settings",
		Variant:      fsm.VariantOf(func(in Removal) string { return strconv.FormatBool(in.OnlyShadow) }),
		Variants: map[string]fsm.Words{
			"true": {Act: "remove risk models that decide nothing"},
		},
	},
}

func remove(ctx *fsm.Context, in Removal) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	affected, weakens := in.affects(ctx)
	if len(affected) == 0 {
		return fsm.Nothing{}, ErrNoModel
	}
	if weakens {
		err := Remove.Agreed(ctx, in)
		if err != nil {
			return fsm.Nothing{}, err
		}
	}
	for _, models := range affected {
		if in.OnlyShadow && models.Deciding != nil {
			models.Shadow = nil
			installed.Put(ctx, models)
		} else {
			installed.Delete(ctx, store.Text(models.Currency))
		}
	}
	return fsm.Nothing{}, nil
}

// affects returns the rows from which a model is removed, and whether one of those models decides.
func (in Removal) affects(r store.Reader) (affected []Models, weakens bool) {
	for _, models := range AllModels(r) {
		isMeant := in.Currency == "" || in.Currency == models.Currency
		losesDeciding := !in.OnlyShadow && models.Deciding != nil
		if isMeant && (losesDeciding || models.Shadow != nil) {
			affected = append(affected, models)
			weakens = weakens || losesDeciding
		}
	}
	return affected, weakens
}

// Show is what a second person sees of it.
func (m *Models) Show() fsm.Object {
	return fsm.Object{Kind: "risk models in", ID: m.Currency, Fields: []fsm.Field{
		{Name: "deciding", Value: m.Deciding.id()},
		{Name: "shadow", Value: m.Shadow.id()},
	}}
}

func (i *Installed) id() string {
	if i == nil {
		return ""
	}
	return i.Model.ID
}
