// Package logging writes the operator's log. It wraps the layers that all controllers share (the Event recorder, the
// HTTP transports and the reconcile call), so that controllers do not need their own log statements.
//
// The default level logs every Event, and every change that the operator makes on a terdut-server or a Git server.
// Nothing is logged at that level while the cluster is in a steady state. The debug level adds every write to the
// Kubernetes API and one line per reconcile. Secrets must not appear at either level, so the headers, query and body of
// a request are never logged.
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

// New returns the operator's logger. It differs from controller-runtime's logger in two ways. It never drops repeated
// messages through sampling, and it logs the start of each watch only at the debug level.
func New(options zap.Options) logr.Logger {
	level := options.Level
	if level == nil {
		level = zapcore.InfoLevel
		if options.Development {
			level = zapcore.DebugLevel
		}
	}
	// controller-runtime samples the log down to about 100 lines per second with the same message, which would drop
	// Events. It only disables sampling at very verbose levels. So pass it the most verbose level, and apply the
	// configured level in levelFilter instead.
	options.Level = zapcore.Level(math.MinInt8)
	filter := uberzap.WrapCore(func(core zapcore.Core) zapcore.Core {
		return levelFilter{Core: core, level: level}
	})
	return zap.New(zap.UseFlagOptions(&options), zap.RawZapOpts(filter))
}

// levelFilter is a zapcore.Core that drops the log entries below the configured level.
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
