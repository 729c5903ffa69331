#!/usr/bin/env bash
# Prints the packages that have tests with the tag integration, or that run the programs of test/programs:
#
#   with-programs.sh PATTERN...
#
# make test and make simulations run all other packages in full.
set -euo pipefail
module=$(go list -m)
test_files='{{.ImportPath}} {{.TestGoFiles}} {{.XTestGoFiles}}'

short=$(go list -f "$test_files" ./...)
tagged=$(go list -tags=integration -f "$test_files" ./... | grep -vxF "$short" | cut -d' ' -f1)
with_programs=$(go list -test -f '{{.ImportPath}} {{join .Deps " "}} ' ./... | grep -F " $module/test/programs " |
	cut -d' ' -f1 | sed -n 's/\.test$//p')

go list -tags=integration "$@" | grep -xF -e "$tagged" -e "$with_programs"
