apiVersion: v2
name: agwp
description: Replicas of the AGWP job-claim server on an existing PostgreSQL database, with optional workers
type: application
# Of the chart alone. Which server runs is said by the value image.
version: 2.0.0
