#!/bin/sh
# Builds the programs that tests run, and puts the crate into ../dist.
set -eu
sh cargo.sh build --examples
sh cargo.sh package --no-verify --allow-dirty
mkdir -p ../dist
cp "target/package/agwp-$AGWP_VERSION.crate" ../dist
