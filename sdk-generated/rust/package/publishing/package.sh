#!/bin/sh
# Formats what was generated, checks the rest, builds the programs that tests run, and puts the crate into ../dist.
set -eu
if rustfmt --version > /dev/null 2>&1; then
  rustfmt --edition 2024 src/calls.rs src/models.rs src/words.rs conformance/by_name.rs
  cargo fmt --check
fi
sh cargo.sh build --examples
sh cargo.sh package --no-verify --allow-dirty
mkdir -p ../dist
cp target/package/agwp-@VERSION@.crate ../dist
