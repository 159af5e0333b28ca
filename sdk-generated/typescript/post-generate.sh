#!/bin/sh
# Compiles dist/, which is committed so that installing the package runs no script.
set -eu
npm ci --ignore-scripts --no-audit --no-fund
node_modules/.bin/tsc -p tsconfig.json
rm -r node_modules
