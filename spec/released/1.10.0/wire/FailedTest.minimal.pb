
name ☃message ☃