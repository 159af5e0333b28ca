
	a-Z.0_9:x4{"text":"Ã¼nÃ¯ â˜ƒ","number":1.5,"deep":[true,null]}€€€€øÿÿÿÿ ÿÿÿÿ*unique_key â˜ƒ2Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08:concurrency_key â˜ƒB
labels â˜ƒB
labels â˜ƒHÿÿÿÿPÿÿÿÿZnon_retryable_reasons â˜ƒ`ÿÿÿÿhÿÿÿÿrsubject â˜ƒzsequence_key â˜ƒ€Štype â˜ƒ