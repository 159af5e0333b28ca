
ÿ

job_id â˜ƒ	a-Z.0_9:x"4{"text":"Ã¼nÃ¯ â˜ƒ","number":1.5,"deep":[true,null]}(€€€€øÿÿÿÿ0ÿÿÿÿ8ÿÿÿÿBclaimed_by â˜ƒJ µºØÀ©Ó:R µºØÀ©Ó:Z µºØÀ©Ó:b µºØÀ©Ó:j µºØÀ©Ó:pzsummary â˜ƒ‚4{"text":"Ã¼nÃ¯ â˜ƒ","number":1.5,"deep":[true,null]}Š&

reason â˜ƒmessage â˜ƒ µºØÀ©Ó:ÿÿÿÿšstatus_message â˜ƒ¢unique_key â˜ƒªGsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08²Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08ºhttps://ci.example/log/1ÂW

job_id â˜ƒ	a-Z.0_9:x(€€€€øÿÿÿÿ0ÿÿÿÿ8ÿÿÿÿR µºØÀ©Ó:Z µºØÀ©Ó:b µºØÀ©Ó:Êattestation_key_id â˜ƒÒconcurrency_key â˜ƒØâ700-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01ê µºØÀ©Ó:ò
labels â˜ƒò
labels â˜ƒøÿÿÿÿ€ÿÿÿÿŠnon_retryable_reasons â˜ƒ’dead_letter_of â˜ƒšname â˜ƒ¢	after â˜ƒ¢	after â˜ƒ¨°ÿÿÿÿ¸ÿÿÿÿÂrerun_of â˜ƒÈÿÿÿÿÒsubject â˜ƒÚ	a-Z.0_9:xâsequence_key â˜ƒèğÿÿÿÿÿÿÿÿøÿÿÿÿ‚superseded_by â˜ƒŠ µºØÀ©Ó:ÿÿÿÿšparent_id â˜ƒ¢type â˜ƒ
ÿ

job_id â˜ƒ	a-Z.0_9:x"4{"text":"Ã¼nÃ¯ â˜ƒ","number":1.5,"deep":[true,null]}(€€€€øÿÿÿÿ0ÿÿÿÿ8ÿÿÿÿBclaimed_by â˜ƒJ µºØÀ©Ó:R µºØÀ©Ó:Z µºØÀ©Ó:b µºØÀ©Ó:j µºØÀ©Ó:pzsummary â˜ƒ‚4{"text":"Ã¼nÃ¯ â˜ƒ","number":1.5,"deep":[true,null]}Š&

reason â˜ƒmessage â˜ƒ µºØÀ©Ó:ÿÿÿÿšstatus_message â˜ƒ¢unique_key â˜ƒªGsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08²Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08ºhttps://ci.example/log/1ÂW

job_id â˜ƒ	a-Z.0_9:x(€€€€øÿÿÿÿ0ÿÿÿÿ8ÿÿÿÿR µºØÀ©Ó:Z µºØÀ©Ó:b µºØÀ©Ó:Êattestation_key_id â˜ƒÒconcurrency_key â˜ƒØâ700-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01ê µºØÀ©Ó:ò
labels â˜ƒò
labels â˜ƒøÿÿÿÿ€ÿÿÿÿŠnon_retryable_reasons â˜ƒ’dead_letter_of â˜ƒšname â˜ƒ¢	after â˜ƒ¢	after â˜ƒ¨°ÿÿÿÿ¸ÿÿÿÿÂrerun_of â˜ƒÈÿÿÿÿÒsubject â˜ƒÚ	a-Z.0_9:xâsequence_key â˜ƒèğÿÿÿÿÿÿÿÿøÿÿÿÿ‚superseded_by â˜ƒŠ µºØÀ©Ó:ÿÿÿÿšparent_id â˜ƒ¢type â˜ƒnext_page_token â˜ƒ