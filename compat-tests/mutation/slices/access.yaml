tests: [access.*, cli.TokenCommandTest, http.connection.TlsTest]
