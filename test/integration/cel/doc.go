// Package cel tests what the API server does with the custom resources alone, without a controller: validation
// rules, bounds and defaults, and the manifests of config/.
package cel
