tests: [audit.*, cli.AuditCommandsTest, retention.ArchiveTest, retention.CompressionTest]
