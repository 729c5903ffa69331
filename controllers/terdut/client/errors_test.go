package client

import (
	"crypto/x509"
	"errors"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

func TestCertificateAdviceFitsTheCause(t *testing.T) {
	g := NewWithT(t)
	for text, cause := range map[string]error{
		"expired":           x509.CertificateInvalidError{Reason: x509.Expired},
		"host name":         x509.HostnameError{},
		"unknown authority": x509.UnknownAuthorityError{},
	} {
		explained, _ := errors.AsType[*status.Error](Explain(errors.Join(terdutapi.ErrCertificate, cause), "list teams"))
		g.Expect(explained.Message).To(ContainSubstring(text))
		g.Expect(strings.Contains(explained.Message, "caSecretRef")).To(Equal(text == "unknown authority"), text)
	}
}
