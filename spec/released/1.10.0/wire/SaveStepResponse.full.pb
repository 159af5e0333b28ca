
ƒ
name â˜ƒÿÿÿÿ4{"text":"Ã¼nÃ¯ â˜ƒ","number":1.5,"deep":[true,null]}"children â˜ƒ"children â˜ƒ(0ÿÿÿÿ:
holder â˜ƒB µºØÀ©Ó: