package node

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"errors"
	"os"

	"k8s.io/client-go/util/cert"
	"k8s.io/client-go/util/keyutil"
)

// WriteCertificate generates a self-signed certificate for a DNS name, writes the certificate and its private key to
// files, and returns their paths. The certificate is valid for both server and client authentication, and serves as its
// own CA.
func WriteCertificate(name string) (certificateFile, keyFile string, err error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return "", "", err
	}
	certificate, err := cert.NewSelfSignedCACert(cert.Config{CommonName: name}, key)
	if err != nil {
		return "", "", err
	}
	certificatePEM, err := cert.EncodeCertificates(certificate)
	keyPEM, keyErr := keyutil.MarshalPrivateKeyToPEM(key)
	certificateFile, keyFile = "/run/"+name+".crt", "/run/"+name+".key"
	return certificateFile, keyFile, errors.Join(err, keyErr,
		os.WriteFile(certificateFile, certificatePEM, 0o600), os.WriteFile(keyFile, keyPEM, 0o600))
}
