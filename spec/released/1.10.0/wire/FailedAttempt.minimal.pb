

job_id â˜ƒÿÿÿÿ
reason â˜ƒ