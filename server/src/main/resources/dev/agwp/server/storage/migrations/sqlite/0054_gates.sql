-- Gates are stored only by createGate.
drop trigger gate_labelled;
