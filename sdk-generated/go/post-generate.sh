#!/bin/sh
# Formats the generated sources.
exec gofmt -w .
