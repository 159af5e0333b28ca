tests: [access.*, lease.LeaseAccessTest]
