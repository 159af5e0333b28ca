-- An empty line ends a statement.
-- Each three characters of a text, in small letters as has_text of SearchMapper.xml has them. The number of a block of jobs stands before them: an
-- index of this kind knows no order within a key.
create function job_trigrams(told text, block bigint) returns text[] language plpgsql immutable strict as $$
declare
  letters text[] = string_to_array(replace(lower(told), lower('I'), 'i'), null);
begin
  return array(select block::text || a || b || c from unnest(letters, letters[2:], letters[3:]) as three (a, b, c) where c is not null);
end
$$;

-- The jobs that may have a text, block by block from the newest, until there are enough.
create function jobs_with_text(wanted text, from_seq bigint, before_seq bigint, enough bigint) returns setof bigint
language plpgsql stable set enable_bitmapscan = on as $$
declare
  of_block bigint;
begin
  for block in reverse least(before_seq, (select coalesce(max(seq), 0) from job)) / 20000
                    .. greatest(from_seq, (select min(seq) from job)) / 20000 loop
    return query
      select seq
        from job
       where coalesce(summary, error_reason, error_message) is not null
         and job_trigrams(coalesce(summary, '') || ' ' || coalesce(error_reason, '') || ' ' || coalesce(error_message, ''), seq / 20000)
          @> job_trigrams(wanted, block)
         and seq + 0 < before_seq;
    get diagnostics of_block = row_count;
    enough = enough - of_block;
    exit when enough <= 0;
  end loop;
end
$$;

-- On expressions that only a search names: no other statement is planned with these indexes, and a search with no other (ADR-0052).
create index concurrently job_by_worker on job ((substr(claimed_by, length(rtrim(claimed_by, replace(claimed_by, '|', ''))) + 1)), (seq + 0))
 where substr(claimed_by, length(rtrim(claimed_by, replace(claimed_by, '|', ''))) + 1) is not null;

create index concurrently job_by_outcome on job ((outcome || ''), (seq + 0)) where outcome || '' is not null;

create index concurrently job_by_reason on job ((error_reason || ''), (seq + 0)) where error_reason || '' is not null;

-- What is pending is read for each block.
create index concurrently job_text on job
 using gin (job_trigrams(coalesce(summary, '') || ' ' || coalesce(error_reason, '') || ' ' || coalesce(error_message, ''), seq / 20000))
  with (gin_pending_list_limit = 64)
 where coalesce(summary, error_reason, error_message) is not null;
