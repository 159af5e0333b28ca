-- Null: the body is as it came. Only servers with --compress write anything else (ADR-0047).
alter table attestation add column encoding text;
