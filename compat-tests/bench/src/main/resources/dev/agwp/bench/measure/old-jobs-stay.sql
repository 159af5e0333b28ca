update queue set retain_succeeded = null where name = 'old'
