
schedule ☃cron ☃time_zone ☃"
	a-Z.0_9:x(0