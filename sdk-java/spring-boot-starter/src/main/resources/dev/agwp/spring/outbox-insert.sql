insert into agwp_outbox (request) values (?)
