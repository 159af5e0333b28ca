
 3c5a0e7b9d214f68a1b2c3d4e5f60718(1f0c9a7e5b3d2c4a6e8f0a1b2c3d4e5f60718293repository â˜ƒ"
branch â˜ƒ*subject_line â˜ƒ2
author â˜ƒ8B µºØÀ©Ó:J µºØÀ©Ó:PZsummary â˜ƒ`ÿÿÿÿhÿÿÿÿpÿÿÿÿxÿÿÿÿ‚›
name â˜ƒ	a-Z.0_9:x	after â˜ƒ	after â˜ƒ (
2details â˜ƒ:
job_id â˜ƒ@ÿÿÿÿJclaimed_by â˜ƒR µºØÀ©Ó:Z µºØÀ©Ó:b µºØÀ©Ó:hÿÿÿÿÿÿÿÿpz

job_id â˜ƒÿÿÿÿ
reason â˜ƒz

job_id â˜ƒÿÿÿÿ
reason â˜ƒ‚reused_from â˜ƒŠproblem â˜ƒ’Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08šattestation_key_id â˜ƒ¢Dÿÿÿÿÿÿÿÿÿÿÿÿ"
name â˜ƒmessage â˜ƒ"
name â˜ƒmessage â˜ƒ‚›
name â˜ƒ	a-Z.0_9:x	after â˜ƒ	after â˜ƒ (
2details â˜ƒ:
job_id â˜ƒ@ÿÿÿÿJclaimed_by â˜ƒR µºØÀ©Ó:Z µºØÀ©Ó:b µºØÀ©Ó:hÿÿÿÿÿÿÿÿpz

job_id â˜ƒÿÿÿÿ
reason â˜ƒz

job_id â˜ƒÿÿÿÿ
reason â˜ƒ‚reused_from â˜ƒŠproblem â˜ƒ’Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08šattestation_key_id â˜ƒ¢Dÿÿÿÿÿÿÿÿÿÿÿÿ"
name â˜ƒmessage â˜ƒ"
name â˜ƒmessage â˜ƒ