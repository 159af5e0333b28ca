
cron â˜ƒtime_zone â˜ƒÃ
	a-Z.0_9:x4{"text":"Ã¼nÃ¯ â˜ƒ","number":1.5,"deep":[true,null]}ÿÿÿÿ" µºØÀ©Ó:(À„=2unique_key â˜ƒ:Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08Bconcurrency_key â˜ƒJ700-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01Ra-Z_0-9Ra-Z_0-9X€£`€£ja-Z_0-9ra-Z_0-9za-Z_0-9za-Z_0-9€ˆd (