tests: [job.*, access.QueuePatternsTest, attestation.*, audit.AuditEventsTest, lease.LeaseAuditTest, lease.integration.*, queue.QueueTest]
