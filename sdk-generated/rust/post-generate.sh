#!/bin/sh
# Formats the generated sources.
exec rustfmt --edition 2024 src/calls.rs src/models.rs src/words.rs conformance/by_name.rs
