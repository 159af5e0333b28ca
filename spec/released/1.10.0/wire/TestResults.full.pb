ÿÿÿÿÿÿÿÿÿÿÿÿ"
name â˜ƒmessage â˜ƒ"
name â˜ƒmessage â˜ƒ