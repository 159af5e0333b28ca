-- Gates are stored only by createGate.
drop trigger gate_labelled on job_label;
drop function note_gate();
