package archiver

import "context"

// AlarmStep returns what Watch repeats.
func (s *Service) AlarmStep() func(context.Context) { return (&reporter{Service: s}).step }
