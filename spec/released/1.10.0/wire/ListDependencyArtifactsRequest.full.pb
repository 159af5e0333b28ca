
	a-Z.0_9:xÿÿÿÿpage_token â˜ƒ