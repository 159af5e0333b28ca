

	value â˜ƒÿÿÿÿÿÿÿÿ

	value â˜ƒÿÿÿÿÿÿÿÿnext_page_token â˜ƒ