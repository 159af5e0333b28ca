-- The server's statement that completes jobs counts them itself, and negates their claim_position to say so. No other statement that finishes a job
-- changes that column, so the trigger still counts the writes of older servers and of operators.
create or replace trigger job_ended after update of state on job for each row
  when (new.state in ('succeeded', 'dead', 'cancelled') and old.state <> new.state
        and coalesce(new.claim_position <> -coalesce(old.claim_position, 1), true)) execute function count_ended_job();
