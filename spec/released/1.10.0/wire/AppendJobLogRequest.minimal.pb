
	a-Z.0_9:x€€€€€€€"+{"_type":"https://in-toto.io/Statement/v1"}