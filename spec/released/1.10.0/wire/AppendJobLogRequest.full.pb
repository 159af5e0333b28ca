
	a-Z.0_9:xÿÿÿÿ€€€€€€€"+{"_type":"https://in-toto.io/Statement/v1"}