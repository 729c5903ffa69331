// Package logging writes the operator's log. It wraps the layers that all controllers share (the Event recorder, the HTTP
// transports and the reconcile call), so that a controller needs no log statements of its own.
//
// The default level has every Event, and every change on a terdut-server or in Git. A settled cluster logs nothing at
// that level. The debug level adds every write to the Kubernetes API and one line per reconcile. Neither level may
// contain a secret, so the log never has the headers, the query or the body of a request.
package logging

import (
	"math"

	"github.com/go-logr/logr"
	uberzap "go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
)

// debug is the verbosity that --zap-log-level=debug turns on.
const debug = 1

// watchStarted is the message that controller-runtime logs for each of the operator's many watches at startup.
const watchStarted = "Starting EventSource"

// New returns the operator's logger. It differs from controller-runtime's logger in two ways: it never samples, and
// it lists the watches only at the debug level.
func New(options zap.Options) logr.Logger {
	level := options.Level
	if level == nil {
		level = zapcore.InfoLevel
		if options.Development {
			level = zapcore.DebugLevel
		}
	}
	// controller-runtime keeps only about 100 lines with the same message per second, which would drop Events. It turns
	// sampling off only for very verbose levels, so it is given the most verbose one, and levelFilter applies the real level.
	options.Level = zapcore.Level(math.MinInt8)
	filter := uberzap.WrapCore(func(core zapcore.Core) zapcore.Core {
		return levelFilter{Core: core, level: level}
	})
	return zap.New(zap.UseFlagOptions(&options), zap.RawZapOpts(filter))
}

// levelFilter drops the entries below a level.
type levelFilter struct {
	zapcore.Core
	level zapcore.LevelEnabler
}

// Enabled implements zapcore.Core.
func (f levelFilter) Enabled(level zapcore.Level) bool { return f.level.Enabled(level) }

// With implements zapcore.Core.
func (f levelFilter) With(fields []zapcore.Field) zapcore.Core {
	return levelFilter{Core: f.Core.With(fields), level: f.level}
}

// Check implements zapcore.Core.
func (f levelFilter) Check(entry zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if entry.Message == watchStarted {
		entry.Level = zapcore.DebugLevel
	}
	if !f.Enabled(entry.Level) {
		return checked
	}
	return f.Core.Check(entry, checked)
}
