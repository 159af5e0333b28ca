
	a-Z.0_9:xÿÿÿÿname â˜ƒ €€€€€ *+{"_type":"https://in-toto.io/Statement/v1"}08BGsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08