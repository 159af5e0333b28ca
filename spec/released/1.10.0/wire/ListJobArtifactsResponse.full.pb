
{

job_id â˜ƒjob_name â˜ƒname â˜ƒ ÿÿÿÿÿÿÿÿ*Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a0808
{

job_id â˜ƒjob_name â˜ƒname â˜ƒ ÿÿÿÿÿÿÿÿ*Gsha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a0808next_page_token â˜ƒ