// The fields of the contract that the dashboard reads, and the dashboard's own shared types. Used only by the type checker.

export type Child = Node | string | number | boolean | null | undefined | Child[];
export type Parameters = Record<string, string | undefined>;
export type Status = 'passed' | 'failed' | 'dead' | 'running' | 'waiting' | 'retrying' | 'skipped' | 'cancelled';

export interface Page {
  title: string;
  content: Child;
  /** Shown above the title. */
  parent?: Child;
  /** Shown beside the title. */
  status?: Child;
  actions?: Child;
  /** Turns off the live refresh. */
  isStill?: boolean;
  /** An address to open instead of this page. */
  redirect?: string;
}

export interface Job {
  job_id: string;
  queue: string;
  state: string;
  priority: number;
  attempts: number;
  max_attempts: number;
  run_at: string;
  created_at: string;
  updated_at: string;
  after?: string[];
  attempts_used: number;
  attestation_digest?: string;
  attestation_key_id?: string;
  claimed_at?: string;
  claimed_by?: string;
  concurrency_key?: string;
  sequence_key?: string;
  halt_on_failure?: boolean;
  halts_sequence?: boolean;
  superseded_by?: string;
  request_id?: string;
  dead_letter_of?: string;
  finished_at?: string;
  labels?: string[];
  last_error?: { reason: string; message?: string; at?: string };
  lease_expires_at?: string;
  log_url?: string;
  name?: string;
  on_dependency_failure?: string;
  outcome?: string;
  parent_id?: string;
  payload?: object;
  progress?: number;
  rerun_of?: string;
  result?: object;
  status_message?: string;
  subject?: string;
  subject_digest?: string;
  summary?: string;
  timeout_seconds?: number;
  traceparent?: string;
  type?: string;
  unique_key?: string;
  waiting_for?: string;
  waiting_step?: string;
  scheduled_for?: string;
}

export interface Tests {
  total: number;
  failed: number;
  failures?: { name: string; message: string }[];
}

export interface Step {
  name: string;
  revision: number;
  attempts: number;
  holder: string;
  saved_at: string;
  value?: object;
  children?: string[];
  wake_at?: string;
  signal?: string;
  signalled_by?: string;
}

export interface Signal {
  name: string;
  principal: string;
  sent_at: string;
}

export interface Artifact {
  job_id: string;
  name: string;
  size: number;
  digest: string;
  kind: string;
}

export interface Gate {
  gate_id: string;
  commit: string;
  created_at: string;
  decision: string;
  summary: string;
  check_count: number;
  passed_count: number;
  reused_count: number;
  repository?: string;
  branch?: string;
  subject_line?: string;
  author?: string;
  checks?: GateCheck[];
}

export interface GateCheck {
  name: string;
  queue: string;
  optional: boolean;
  status: string;
  flaky: boolean;
  after?: string[];
  details?: string;
  job_id?: string;
  attempts?: number;
  claimed_by?: string;
  enqueued_at?: string;
  started_at?: string;
  finished_at?: string;
  duration_milliseconds?: number;
  earlier_failures?: { job_id: string; attempt: number; reason: string }[];
  reused_from?: string;
  problem?: string;
  attestation_digest?: string;
  attestation_key_id?: string;
  tests?: { total: number; failed: number; failures?: { name: string; message: string }[] };
}

export interface Queue {
  queue: string;
  paused: boolean;
  depth: Record<'queued' | 'claimed' | 'passed' | 'failed' | 'dead' | 'cancelled', number>;
  oldest_claimable_age_seconds?: number;
  oldest_ready_age_seconds?: number;
  demand: number;
  halted_sequences?: number;
  dead_letter_queue?: string;
  contract_revision?: number;
}

export interface Worker {
  principal: string;
  worker: string;
  queues: string[];
  last_seen_at: string;
  claims: number;
}

export interface AuditEvent {
  seq: number;
  kind: string;
  at: string;
  job_id?: string;
  principal?: string;
  worker?: string;
  attempts?: number;
  outcome?: string;
  reason?: string;
  detail?: string;
  request_id?: string;
}

export interface QueueInterval {
  passed: number;
  failed: number;
  dead: number;
  backlog: number;
  total_duration_milliseconds: number;
  max_duration_milliseconds: number;
}
