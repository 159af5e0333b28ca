
webhook â˜ƒurl â˜ƒ	a-Z.0_9:x"	kinds â˜ƒ(0ÿÿÿÿÿÿÿÿ8ÿÿÿÿBlast_error â˜ƒJ µºØÀ©Ó: