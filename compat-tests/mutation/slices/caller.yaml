tests:
  - access.*
  - lease.LeaseAccessTest
