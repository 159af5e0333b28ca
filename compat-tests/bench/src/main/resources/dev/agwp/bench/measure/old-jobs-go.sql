update queue set retain_succeeded = 60 where name = 'old'
