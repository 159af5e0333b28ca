#!/usr/bin/env node
// Separate from dist, whose files start with a generated header and are not executable.
import { main } from '../dist/command/main.js';

await main(process.argv.slice(2));
