
url â˜ƒ
secret â˜ƒ	a-Z.0_9:x"	kinds â˜ƒ(0ÿÿÿÿÿÿÿ