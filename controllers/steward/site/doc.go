// Package site defines the site settings, which are the options that a platform team configures once for all
// Applications in a cluster. It also defines and validates the command-line flags for these settings.
package site
