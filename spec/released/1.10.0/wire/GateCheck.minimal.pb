
name ☃	a-Z.0_9:x (p