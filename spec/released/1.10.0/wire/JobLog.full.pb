

job_id â˜ƒÿÿÿÿÿÿÿÿÿÿÿÿ"+{"_type":"https://in-toto.io/Statement/v1"}(ÿÿÿÿÿÿÿÿ0ÿÿÿÿÿÿÿÿ8B&

reason â˜ƒmessage â˜ƒ µºØÀ©Ó: