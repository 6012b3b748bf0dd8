package banklink

import (
	"cmp"
	"context"
	"slices"

	"coffer/fsm/payment/link"
	"coffer/http/api/personal"
	"coffer/store"
)

// publish commits the files that wait, if they differ from the state. A file that was read stays
// listed until it is judged anew, even if this node has no copy. The others stay until the attempt is complete.
func (f *fetcher) publish(ctx context.Context, complete bool) error {
	var listed []link.File
	files := slices.Clone(f.waiting)
	err := f.view(ctx, func(v *store.View) error {
		listed = inClear(f.Personal.In(v), link.Waiting(v, f.ref.Tenant))
		files = slices.DeleteFunc(files, func(w link.File) bool { return link.StatusOf(v, w.Tenant, w.SHA256).IsFinal() })
		return nil
	})
	if err != nil {
		return err
	}
	for _, old := range listed {
		stays := !complete && !slices.ContainsFunc(files, func(w link.File) bool { return w.Name == old.Name })
		if old.SHA256 != "" {
			stays = !f.judged[old.SHA256]
		}
		if stays {
			files = append(files, old)
		}
	}
	// Held files come first, because only a listed one can be accepted.
	slices.SortFunc(files, func(a, b link.File) int {
		return cmp.Or(cmp.Compare(a.Status, b.Status), cmp.Compare(a.Name, b.Name), cmp.Compare(a.SHA256, b.SHA256))
	})
	files = slices.Compact(files)
	files = files[:min(len(files), link.MaxWaiting)]
	if slices.Equal(files, listed) {
		return nil
	}
	for i := range files {
		files[i], err = f.sealed(ctx, files[i])
		if err != nil {
			return err
		}
	}
	_, err = submit(ctx, f.Engine, link.RecordBacklog, link.Backlog{Link: f.ref, Files: files})
	return err
}

// sealed encrypts the texts of a file, which may name people.
func (w *worker) sealed(ctx context.Context, f link.File) (link.File, error) {
	key, err := w.Personal.Of(ctx, "")
	if err != nil {
		return link.File{}, err
	}
	f.Name = key.Seal(f.Name)
	f.Reason = key.Seal(f.Reason)
	f.Preview = key.Seal(f.Preview)
	return f, nil
}

// inClear decrypts the texts of files in place.
func inClear(people *personal.Reader, files []link.File) []link.File {
	for i, f := range files {
		files[i].Name = people.Text(f.Name)
		files[i].Reason = people.Text(f.Reason)
		files[i].Preview = people.Text(f.Preview)
	}
	return files
}
