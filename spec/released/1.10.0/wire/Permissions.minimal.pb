
principal ☃
scopes ☃	a-Z.0_9:x