
	a-Z.0_9:xÿÿÿÿa-Z_0-9"page_token â˜ƒ