
G
principal â˜ƒ	a-Z.0_9:x	a-Z.0_9:x	a-Z.0_9:x" µºØÀ©Ó:(ÿÿÿÿÿÿÿÿ
G
principal â˜ƒ	a-Z.0_9:x	a-Z.0_9:x	a-Z.0_9:x" µºØÀ©Ó:(ÿÿÿÿÿÿÿÿnext_page_token â˜ƒ