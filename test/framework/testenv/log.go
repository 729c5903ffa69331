package testenv

import (
	"bytes"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/go-logr/logr"
	"github.com/onsi/gomega"
	"go.uber.org/zap/zapcore"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
)

// logBuffer is an in-memory log buffer. It is safe for concurrent use.
type logBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (t *logBuffer) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.b.Write(p)
}

// about returns the log lines that contain at least one of the given words, with stack traces removed. If no words are
// given, it returns the whole log.
func (t *logBuffer) about(words ...string) []byte {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(words) == 0 {
		return bytes.Clone(t.b.Bytes())
	}
	var out []byte
	for line := range bytes.Lines(t.b.Bytes()) {
		if slices.ContainsFunc(words, func(word string) bool { return bytes.Contains(line, []byte(word)) }) {
			line, _, _ = bytes.Cut(line, []byte(`,"stacktrace"`))
			out = append(append(out, bytes.TrimSpace(line)...), '\n')
		}
	}
	return out
}

// logged collects the output of all loggers that Logger has created.
var logged = &logBuffer{}

// Logger returns the operator's logger, set to the debug level. It writes to out, and also keeps a copy in memory that
// is searched for leaked secrets at the end of the suite.
func Logger(out io.Writer) logr.Logger {
	return logging.New(zap.Options{DestWriter: io.MultiWriter(out, logged), Level: zapcore.DebugLevel})
}

// Logged returns the lines of the operator's log that contain at least one of the given words.
func Logged(words ...string) []string {
	return slices.Collect(strings.Lines(string(logged.about(words...))))
}

// LoggedErrors returns the error-level lines of the operator's log that contain at least one of the given words.
func LoggedErrors(words ...string) (lines []string) {
	for line := range bytes.Lines(logged.about(words...)) {
		if bytes.Contains(line, []byte(`"level":"error"`)) {
			lines = append(lines, string(line))
		}
	}
	return lines
}

// HaveLine returns a Gomega matcher for a list of log lines. It succeeds if one line has the given level and message,
// and also contains all of the given substrings.
func HaveLine(level, message string, parts ...string) gomega.OmegaMatcher {
	var matchers []gomega.OmegaMatcher
	for _, part := range append(parts, `"level":"`+level+`"`, `"msg":"`+message+`"`) {
		matchers = append(matchers, gomega.ContainSubstring(part))
	}
	return gomega.ContainElement(gomega.And(matchers...))
}
