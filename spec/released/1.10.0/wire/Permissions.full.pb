
principal ☃
scopes ☃
scopes ☃	a-Z.0_9:x	a-Z.0_9:x