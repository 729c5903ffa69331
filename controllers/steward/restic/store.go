package restic

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Store contains the location and the credentials of a bucket, as configured in an ObjectStore of the barman-cloud
// plugin.
type Store struct {
	// DestinationPath is the URL of the bucket and a path within it, such as s3://bucket/path.
	DestinationPath string `json:"destinationPath"`
	// EndpointURL is the address of the S3 API. It is empty for Amazon S3.
	EndpointURL string `json:"endpointURL"`
	// EndpointCA selects the CA bundle that verifies the endpoint's certificate.
	EndpointCA    *corev1.SecretKeySelector `json:"endpointCA"`
	S3Credentials struct {
		AccessKeyID     *corev1.SecretKeySelector `json:"accessKeyId"`
		SecretAccessKey *corev1.SecretKeySelector `json:"secretAccessKey"`
		SessionToken    *corev1.SecretKeySelector `json:"sessionToken"`
		Region          *corev1.SecretKeySelector `json:"region"`
	} `json:"s3Credentials"`
}

// Address returns the location of a repository within the bucket, in restic's format "s3:endpoint/bucket/path".
func (s Store) Address(repository string) string {
	endpoint := strings.TrimRight(cmp.Or(s.EndpointURL, "https://s3.amazonaws.com"), "/")
	folder := strings.Trim(strings.TrimPrefix(s.DestinationPath, "s3://"), "/")
	return fmt.Sprintf("s3:%s/%s/%s", endpoint, folder, repository)
}

// IsOnS3 reports whether the bucket is accessed through the S3 API, the only kind of storage that the scripts support.
func (s Store) IsOnS3() bool { return strings.HasPrefix(s.DestinationPath, "s3://") }
