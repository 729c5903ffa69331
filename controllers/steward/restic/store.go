package restic

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Store is what an ObjectStore says about its bucket.
type Store struct {
	DestinationPath string                    `json:"destinationPath"`
	EndpointURL     string                    `json:"endpointURL"`
	EndpointCA      *corev1.SecretKeySelector `json:"endpointCA"`
	S3Credentials   struct {
		AccessKeyID     *corev1.SecretKeySelector `json:"accessKeyId"`
		SecretAccessKey *corev1.SecretKeySelector `json:"secretAccessKey"`
		SessionToken    *corev1.SecretKeySelector `json:"sessionToken"`
		Region          *corev1.SecretKeySelector `json:"region"`
	} `json:"s3Credentials"`
}

// Address returns a folder of the store as restic names it.
func (s Store) Address(repository string) string {
	endpoint := strings.TrimRight(cmp.Or(s.EndpointURL, "https://s3.amazonaws.com"), "/")
	folder := strings.Trim(strings.TrimPrefix(s.DestinationPath, "s3://"), "/")
	return fmt.Sprintf("s3:%s/%s/%s", endpoint, folder, repository)
}

// IsOnS3 reports whether the scripts can use the store.
func (s Store) IsOnS3() bool { return strings.HasPrefix(s.DestinationPath, "s3://") }
