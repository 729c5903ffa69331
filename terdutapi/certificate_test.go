package terdutapi_test

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

func TestCertificateErrorsNameTheirCause(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	roots := x509.NewCertPool()
	roots.AddCert(server.Certificate())
	afterExpiry := func() time.Time { return server.Certificate().NotAfter.Add(time.Hour) }

	for text, c := range map[string]struct {
		config *tls.Config
		cause  any
	}{
		"expired":           {&tls.Config{RootCAs: roots, Time: afterExpiry}, &x509.CertificateInvalidError{}},
		"host name":         {&tls.Config{RootCAs: roots, ServerName: "other.invalid"}, &x509.HostnameError{}},
		"unknown authority": {&tls.Config{RootCAs: x509.NewCertPool()}, &x509.UnknownAuthorityError{}},
	} {
		t.Run(text, func(t *testing.T) {
			g := NewWithT(t)
			httpClient := &http.Client{Transport: &http.Transport{TLSClientConfig: c.config}}
			api := client(t, server.URL, terdutapi.WithAPIKey("canary"), terdutapi.WithHTTPClient(httpClient))
			err := api.SendAlerts(t.Context(), "canary", terdutapi.AlertmanagerWebhook{})
			g.Expect(err).To(MatchError(terdutapi.ErrCertificate))
			g.Expect(err).To(MatchError(And(ContainSubstring(text), Not(ContainSubstring("canary")))))
			g.Expect(errors.As(err, c.cause)).To(BeTrue())
		})
	}
}
