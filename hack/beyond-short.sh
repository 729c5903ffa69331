#!/usr/bin/env bash
# Prints the packages in which make test-all runs more than make test: beyond-short.sh PATTERN...
# They have tests with the tag integration, take larger samples in test/sim, or run the programs of test/programs.
set -euo pipefail
module=$(go list -m)
test_files='{{.ImportPath}} {{.TestGoFiles}} {{.XTestGoFiles}}'

short=$(go list -f "$test_files" ./...)
tagged=$(go list -tags=integration -f "$test_files" ./... | grep -vxF "$short" | cut -d' ' -f1)
sampled=$(go list ./test/sim/...)
with_programs=$(go list -test -f '{{.ImportPath}} {{join .Deps " "}} ' ./... | grep -F " $module/test/programs " |
	cut -d' ' -f1 | sed -n 's/\.test$//p')

go list -tags=integration "$@" | grep -xF -e "$tagged" -e "$sampled" -e "$with_programs"
