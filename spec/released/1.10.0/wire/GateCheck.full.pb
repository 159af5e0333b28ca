
name â˜ƒ	a-Z.0_9:x	after â˜ƒ	after â˜ƒ (
2details â˜ƒ:
job_id â˜ƒ@ÿÿÿÿJclaimed_by â˜ƒR µºØÀ©Ó:Z µºØÀ©Ó:b µºØÀ©Ó:hÿÿÿÿÿÿÿÿpz

job_id â˜ƒÿÿÿÿ
reason â˜ƒz

job_id â˜ƒÿÿÿÿ
reason â˜ƒ‚reused_from â˜ƒŠproblem â˜ƒ’Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08šattestation_key_id â˜ƒ¢Dÿÿÿÿÿÿÿÿÿÿÿÿ"
name â˜ƒmessage â˜ƒ"
name â˜ƒmessage â˜ƒ