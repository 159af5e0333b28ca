
 3c5a0e7b9d214f68a1b2c3d4e5f60718(1f0c9a7e5b3d2c4a6e8f0a1b2c3d4e5f60718293repository ☃"
branch ☃*subject_line ☃2
author ☃8B�
a-Z_0-9	a-Z.0_9:xa-Z_0-9a-Z_0-9 *4{"text":"ünï ☃","number":1.5,"deep":[true,null]}2Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a088BGsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08Ja-Z_0-9Ra-Z_0-9B�
a-Z_0-9	a-Z.0_9:xa-Z_0-9a-Z_0-9 *4{"text":"ünï ☃","number":1.5,"deep":[true,null]}2Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a088BGsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08Ja-Z_0-9Ra-Z_0-9