package client

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

func TestAdviceFitsTheCall(t *testing.T) {
	for name, c := range map[string]struct {
		method string
		status int
		sent   specContent
		want   string
	}{
		"a name is taken":       {"PUT", 409, nameOfSpec, "^NameConflict: .*Choose another name"},
		"a conflict of values":  {"PUT", 409, valuesOfSpec, "^UnexpectedAnswer: .*Correct the problem on the server.*check-server"},
		"a refused deletion":    {"DELETE", 400, nothingOfSpec, "^UnexpectedAnswer: .*Correct the problem on the server.*check-server"},
		"a refused value":       {"PUT", 400, valuesOfSpec, "^Invalid: .*in the spec or on the server.*check-server"},
		"no value of the spec":  {"POST", 422, nothingOfSpec, "^Invalid: cannot do it because the server rejected the request. The server may expect.*check-server"},
		"a failed reading back": {"GET", 400, valuesOfSpec, "^UnexpectedAnswer: .*Check that this is a recent terdut-server.*check-server"},
	} {
		err := Explain(sending(c.sent, &terdutapi.Error{Method: c.method, Status: c.status}), "do it")
		NewWithT(t).Expect(err).To(MatchError(MatchRegexp(c.want)), name)
	}
}
